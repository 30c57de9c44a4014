package io.paddock.provision;

import io.paddock.provision.file.OwnerOnlyFiles;
import io.paddock.provision.file.TargetDirectory;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Exports a subtree to a directory, see {@link DirectorySource}. A znode whose name or path is too long for a file
 * system has its data among the directives, as do its descendants.
 */
public final class DirectoryExport {
    private static final int NAME_BYTES_MAX = 255;

    /** Leaves room for the path of the directory within 1024 bytes, the lowest limit of common systems. */
    private static final int PATH_BYTES_MAX = 700;

    private final Path top;
    private final List<String> directives = new ArrayList<>(List.of("\"$exact\": true"));

    private DirectoryExport(Path top, Declaration declaration) {
        this.top = top;
        declaration.directive().forEach((name, value) -> directives.add(field(name, value)));
    }

    /** Writes to a directory that does not exist, is empty, or contains an earlier export, which is replaced. */
    public static void write(Path directory, String root, Collection<FetchedZnode> znodes, Markers markers) {
        write(directory, root, znodes, markers, Declaration.NONE);
    }

    /** Writes the same with a declaration. */
    public static void write(
            Path directory, String root, Collection<FetchedZnode> znodes, Markers markers, Declaration declaration) {
        Export.Node tree = Export.tree(root, znodes, markers);
        try {
            TargetDirectory.write(
                    directory, DirectorySource.DIRECTIVES, empty -> new DirectoryExport(empty, declaration).all(tree));
        } catch (IOException e) {
            throw ShellFailure.refused("Cannot write the export to " + directory + ": " + FileFailures.reason(e));
        }
    }

    private void all(Export.Node tree) throws IOException {
        directory(top, tree);
        String text = "{\n  " + String.join(",\n  ", directives) + "\n}\n";
        OwnerOnlyFiles.create(top.resolve(DirectorySource.DIRECTIVES), text.getBytes(StandardCharsets.UTF_8));
    }

    private void directory(Path directory, Export.Node node) throws IOException {
        Content content = node.znode().content();
        if (!content.isNull()) {
            OwnerOnlyFiles.create(directory.resolve(DirectorySource.DATA), content.bytesOrNull());
        }
        directive(node, true);
        for (Export.Node child : node.children()) {
            String name = DirectorySource.fileName(child.name());
            Path file = directory.resolve(name);
            boolean isTooLong = name.length() > NAME_BYTES_MAX
                    || file.toString().length() - top.toString().length() > PATH_BYTES_MAX;
            Content data = child.znode().content();
            if (isTooLong || (child.children().isEmpty() && data.isNull())) {
                withoutFiles(child);
            } else if (child.children().isEmpty()) {
                OwnerOnlyFiles.create(file, data.bytesOrNull());
                directive(child, true);
            } else {
                OwnerOnlyFiles.createDirectory(file);
                directory(file, child);
            }
        }
    }

    private void withoutFiles(Export.Node node) {
        directive(node, false);
        node.children().forEach(this::withoutFiles);
    }

    private void directive(Export.Node node, boolean hasFile) {
        List<String> fields = new ArrayList<>();
        if (!node.isOpen()) {
            fields.add(field("$acl", Json.string(node.acl())));
        }
        node.directives().forEach((name, value) -> fields.add(field(name, value)));
        Content content = node.znode().content();
        if (!hasFile && !content.isNull()) {
            fields.add(content.printable()
                    .map(text -> field("$data", Json.string(text)))
                    .orElseGet(() -> field("$base64", Json.string(content.base64()))));
        }
        if (!hasFile || !fields.isEmpty()) {
            directives.add(Json.string("/" + node.path()) + ": {" + String.join(", ", fields) + "}");
        }
    }

    private static String field(String name, Json value) {
        return Json.string(name) + ": " + value;
    }
}
