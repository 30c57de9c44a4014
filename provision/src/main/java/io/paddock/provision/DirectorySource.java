package io.paddock.provision;

import io.paddock.provision.file.InputFiles;
import io.paddock.provision.tree.Content;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads a directory: a file is a znode with its bytes as data, a directory a znode with children. The file {@code
 * _data} holds the data of the directory it lies in. Directives and null data are in {@code .znodes.json} at the top, by
 * path. Other names that start with a dot are skipped; {@code %2E} is such a dot as part of a name. {@link OwnFiles} are
 * skipped too.
 */
final class DirectorySource {
    static final String DATA = "_data";
    static final String DIRECTIVES = ".znodes.json";

    private final List<Path> ownFiles = new ArrayList<>();

    private DirectorySource() {}

    static SourceNode read(Path directory, Consumer<String> warnings) {
        DirectorySource source = new DirectorySource();
        SourceNode root = PartialExports.readWhole(directory, () -> source.withDirectives(directory));
        if (!source.ownFiles.isEmpty()) {
            int more = source.ownFiles.size() - 1;
            warnings.accept("rollback files and saved plans are not part of a source; leaving out "
                    + source.ownFiles.get(0) + (more == 0 ? "" : " and " + more + " more"));
        }
        return root;
    }

    private SourceNode withDirectives(Path directory) {
        SourceNode root = directory(directory);
        Path directives = directory.resolve(DIRECTIVES);
        boolean isStated = false;
        if (!Files.notExists(directives, LinkOption.NOFOLLOW_LINKS)) {
            SourceNode extra = JsonSource.parse(directives.toString(), InputFiles.read(directives));
            if (extra.kind() != SourceNode.Kind.CHILDREN && extra.kind() != SourceNode.Kind.NOTHING) {
                throw SourceNode.failure(extra.where(), "expected an object with paths and their directives");
            }
            extra.children().forEach((key, node) -> merge(root, key, node));
            isStated = extra.kind() == SourceNode.Kind.CHILDREN;
        }
        if (root.children().isEmpty() && !isStated) {
            throw SourceNode.failure(
                    directory.toString(),
                    "it is empty; write {} to " + DIRECTIVES + " in it if the tree is to be empty");
        }
        return root;
    }

    /** The name of a znode as that of a file: in ASCII, so that it is the same on every machine. */
    static String fileName(String name) {
        StringBuilder escaped = new StringBuilder();
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        for (int at = 0; at < bytes.length; at++) {
            boolean isSpecialFirst = at == 0 && (bytes[at] == '.' || name.equals(DATA));
            boolean isPlain = bytes[at] >= ' ' && bytes[at] < 0x7f && bytes[at] != '%';
            if (isPlain && !isSpecialFirst) {
                escaped.append((char) bytes[at]);
            } else {
                escaped.append(String.format(Locale.ROOT, "%%%02X", bytes[at]));
            }
        }
        return escaped.toString();
    }

    private SourceNode directory(Path directory) {
        SourceNode node = SourceNode.parent(directory.toString());
        for (Path file : list(directory)) {
            String fileName = file.getFileName().toString();
            if (fileName.equals(DATA)) {
                add(node, "$data", file(file), file);
            } else if (!fileName.startsWith(".")) {
                String name = znodeName(file);
                boolean isDirectory = Files.isDirectory(file);
                refuseCycle(file, isDirectory);
                SourceNode child = isDirectory ? PartialExports.readNested(file, () -> directory(file)) : file(file);
                add(node, name.startsWith("$") ? "$" + name : name, child, file);
            }
        }
        return node;
    }

    private void add(SourceNode parent, String key, SourceNode child, Path file) {
        if (OwnFiles.isOne(child.bytes())) {
            ownFiles.add(file);
        } else {
            parent.add(key, child);
        }
    }

    private static void refuseCycle(Path file, boolean isDirectory) {
        if (isDirectory && Files.isSymbolicLink(file)) {
            try {
                boolean isAbove = file.toAbsolutePath().getParent().toRealPath().startsWith(file.toRealPath());
                if (isAbove) {
                    throw SourceNode.failure(file.toString(), "a symbolic link to a directory above it");
                }
            } catch (IOException e) {
                throw SourceNode.failure(file.toString(), "cannot be read: " + FileFailures.reason(e));
            }
        }
    }

    static String znodeName(Path file) {
        try {
            // A plus sign is one: the escapes are those of an address, not of a form.
            String name = file.getFileName().toString().replace("+", "%2B");
            return URLDecoder.decode(name, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw SourceNode.failure(file.toString(), "write a percent sign in a name as %25");
        }
    }

    private static List<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw ShellFailure.usage("Cannot read the directory " + directory + ": " + FileFailures.reason(e));
        }
    }

    private static SourceNode file(Path file) {
        if (!Files.isRegularFile(file)) {
            boolean isBrokenLink = Files.exists(file, LinkOption.NOFOLLOW_LINKS) && Files.notExists(file);
            throw SourceNode.failure(
                    file.toString(), isBrokenLink ? "a broken symbolic link" : "neither file nor directory");
        }
        return SourceNode.bytes(Content.ofNullable(InputFiles.readBytes(file)), file.toString());
    }

    private static void merge(SourceNode root, String key, SourceNode extra) {
        if (key.equals("$base")) {
            throw SourceNode.failure(extra.where(), "a directory has no $base; name the directory with --overlay");
        }
        if (!key.startsWith("/")) {
            root.add(key, extra);
            return;
        }
        if (extra.kind() != SourceNode.Kind.CHILDREN && extra.kind() != SourceNode.Kind.NOTHING) {
            throw SourceNode.failure(extra.where(), key + " needs an object of directives, such as {\"$data\": \"x\"}");
        }
        SourceNode node = root.descendant(key.replaceAll("/+(?=/)|(?<=.)/$", ""), extra.where());
        for (Map.Entry<String, SourceNode> directive : extra.children().entrySet()) {
            node.add(directive.getKey(), directive.getValue());
        }
    }
}
