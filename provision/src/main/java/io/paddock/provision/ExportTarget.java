package io.paddock.provision;

import io.paddock.provision.file.InputFiles;
import io.paddock.shell.outcome.ShellFailure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps an export from replacing a file whose contents it cannot give back. */
public final class ExportTarget {
    private ExportTarget() {}

    /** Fails if the file is a rollback file, a saved plan, or a source that is no earlier export. */
    public static void check(Path file, Markers markers) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return;
        }
        String text = new String(InputFiles.readBytes(file), StandardCharsets.ISO_8859_1);
        boolean isExport = text.startsWith("# paddock export") || text.contains("\"$exact\"");
        boolean isSource = text.contains("$secret")
                || Declaration.isIn(text)
                || (!text.isBlank()
                        && (markers.hasSource(String.valueOf(file.getFileName()))
                                || markers.hasSource(
                                        file.toAbsolutePath().normalize().toString())));
        if (text.startsWith("{\"format\":1}\n") || OwnFiles.isOne(text) || (isSource && !isExport)) {
            throw ShellFailure.refused(
                    file + " is a source, a saved plan or a rollback file, and not an earlier export;"
                            + " choose another name, or replace it with --force");
        }
    }

    /** Fails if a file or a directory has a declaration, for an export that would drop it. */
    public static void requireUndeclared(Path target) {
        Path file = Files.isDirectory(target) ? target.resolve(DirectorySource.DIRECTIVES) : target;
        if (Files.isRegularFile(file)
                && Files.isReadable(file)
                && Declaration.isIn(new String(InputFiles.readBytes(file), StandardCharsets.ISO_8859_1))) {
            throw ShellFailure.refused(target
                    + " is a declared source; add --declare to write a declaration again, or drop it with --force");
        }
    }
}
