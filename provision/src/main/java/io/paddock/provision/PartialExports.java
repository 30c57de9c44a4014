package io.paddock.provision;

import io.paddock.provision.file.InputFiles;
import io.paddock.provision.file.TargetDirectory;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.FileFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Rejects a directory in which a reader would see only a part of an export. Only the top of an export shows that it
 * was interrupted, and has the ACLs and the znodes without files.
 */
final class PartialExports {
    private static final String INCOMPLETE = "the export is incomplete; export again";

    private PartialExports() {}

    /** Reads the top directory of a source, unless an export changes it meanwhile or has more of it further up. */
    static SourceNode readWhole(Path directory, Supplier<SourceNode> reader) {
        try {
            Path real = directory.toRealPath();
            String before = versions(real);
            refuseLossFromAbove(real);
            SourceNode root = reader.get();
            refuseChange(directory, before, versions(real));
            return root;
        } catch (IOException e) {
            throw SourceNode.failure(directory.toString(), "cannot be read: " + FileFailures.reason(e));
        }
    }

    /** Like {@link #readWhole}, for a subdirectory of a source. */
    static SourceNode readNested(Path directory, Supplier<SourceNode> reader) {
        try {
            String before = version(directory);
            refuseLoss(directory, "/", "apply " + directory + " by itself");
            SourceNode node = reader.get();
            if (before.isEmpty() && node.children().isEmpty() && TargetDirectory.hasBegun(directory)) {
                throw SourceNode.failure(directory.toString(), INCOMPLETE);
            }
            refuseChange(directory, before, version(directory));
            return node;
        } catch (IOException e) {
            throw SourceNode.failure(directory.toString(), "cannot be read: " + FileFailures.reason(e));
        }
    }

    private static void refuseChange(Path directory, String before, String after) {
        if (!before.equals(after)) {
            throw SourceNode.failure(directory.toString(), "it changed while it was read; try again");
        }
    }

    /** Identifies the exports at and above a directory. Each export ends with a new file of directives. */
    private static String versions(Path directory) throws IOException {
        StringBuilder versions = new StringBuilder();
        for (Path above = directory; above != null; above = above.getParent()) {
            versions.append(version(above));
        }
        return versions.toString();
    }

    /** Returns an empty string if the directory is no export, and fails during an exchange of its files. */
    private static String version(Path directory) throws IOException {
        if (TargetDirectory.isUnfinished(directory)) {
            throw SourceNode.failure(directory.toString(), INCOMPLETE);
        }
        if (!hasDirectives(directory)) {
            return "";
        }
        BasicFileAttributes file =
                Files.readAttributes(directory.resolve(DirectorySource.DIRECTIVES), BasicFileAttributes.class);
        return file.fileKey() + " " + file.lastModifiedTime();
    }

    private static void refuseLossFromAbove(Path directory) {
        Path top = directory;
        while (top != null && !hasDirectives(top)) {
            top = top.getParent();
        }
        if (top != null && !top.equals(directory)) {
            String part = "/";
            for (Path name : top.relativize(directory)) {
                part = ZnodePaths.child(part, DirectorySource.znodeName(name));
            }
            refuseLoss(
                    top,
                    part,
                    "apply " + top + ", or write {} to " + directory.resolve(DirectorySource.DIRECTIVES)
                            + " to take only the files");
        }
    }

    /** Nearly every tree that was edited has sequence numbers, and the names of children replace them. */
    private static void refuseLoss(Path top, String part, String advice) {
        if (!hasDirectives(top)) {
            return;
        }
        Path file = top.resolve(DirectorySource.DIRECTIVES);
        Map<String, SourceNode> entries =
                JsonSource.parse(file.toString(), InputFiles.read(file)).children();
        if (!entries.containsKey("$exact")) {
            return;
        }
        entries.forEach((path, entry) -> {
            boolean isOfPart = path.startsWith("/") && ZnodePaths.isWithin(part, path);
            if (isOfPart && !entry.children().keySet().equals(Set.of("$sequence"))) {
                throw SourceNode.failure(entry.where(), "the source would lose this entry of an export; " + advice);
            }
        });
    }

    private static boolean hasDirectives(Path directory) {
        return Files.isRegularFile(directory.resolve(DirectorySource.DIRECTIVES));
    }
}
