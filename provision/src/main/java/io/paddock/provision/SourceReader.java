package io.paddock.provision;

import io.paddock.provision.file.InputFiles;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads sources of every format, with their bases and overlays. Used by one thread. */
public final class SourceReader {
    private final Map<String, String> environment;
    private final Supplier<byte[]> standardInput;
    private final Substitution substitution;
    private final Consumer<String> warnings;
    private Declaration declaration = Declaration.NONE;

    /** The file or directory that has declared the present name. */
    private Optional<Path> namedIn = Optional.empty();

    private boolean hasNameOfBase;

    /** Where {@code ${NAME}} stands for a variable. */
    public enum Substitution {
        /** All text is stored as it is. */
        NOWHERE,
        /** In YAML, JSON and properties; the files of a directory are taken byte by byte. */
        IN_FILES,
        /** Also in the files of a directory. */
        EVERYWHERE
    }

    /**
     * How to read the first source.
     *
     * @param format empty to go by its name and content
     * @param documents the numbers of the YAML documents, of which later ones override earlier ones; empty for the only one
     */
    public record Selection(Optional<SourceFormat> format, List<Integer> documents) {
        static final Selection USUAL = new Selection(Optional.empty(), List.of());
    }

    /** @param standardInput what the source {@code -} is */
    public SourceReader(Map<String, String> environment, Supplier<byte[]> standardInput, Substitution substitution) {
        this(environment, standardInput, substitution, warning -> {});
    }

    /** Creates a reader that reports probable mistakes to {@code warnings}. */
    public SourceReader(
            Map<String, String> environment,
            Supplier<byte[]> standardInput,
            Substitution substitution,
            Consumer<String> warnings) {
        this.warnings = warnings;
        this.environment = environment;
        this.standardInput = standardInput;
        this.substitution = substitution;
    }

    /**
     * Reads a source with its overlays, of which the last takes precedence. A failure contains the file, the line and
     * the column.
     */
    public DesiredTree read(String source, List<String> overlays) {
        return read(source, Selection.USUAL, overlays);
    }

    /** Like {@link #read(String, List)}, with the user's choices. */
    public DesiredTree read(String source, Selection selection, List<String> overlays) {
        declaration = Declaration.NONE;
        namedIn = Optional.empty();
        DesiredTree tree = layer(DesiredTree.empty(), source, selection, List.of());
        hasNameOfBase = namedIn.filter(file -> !file.equals(Path.of(source))).isPresent();
        for (String overlay : overlays) {
            tree = layer(tree, overlay, Selection.USUAL, List.of());
        }
        if (tree.isUnstated() && declaration.isPresent()) {
            // A file that is cut off after its declaration must not prune everything.
            warnings.accept(source + ": it has only a declaration; add an overlay with {} if it is to be empty");
            return DesiredTree.over(
                    tree, SourceNode.nothing(source), new DesiredTree.Reading(environment, false, Path.of("")));
        }
        return tree;
    }

    /** Returns what the source that was read last declares, together with its bases and overlays. */
    public Declaration declaration() {
        return declaration;
    }

    /** Returns whether the source that was read last has its name from its {@code $base}, like an overlay. */
    public boolean hasNameOfBase() {
        return hasNameOfBase;
    }

    /** Returns whether a source is standard input or a pipe without a name, so that it can be read only once. */
    public static boolean isStream(String source) {
        return source.equals("-") || (isDescriptor(source) && !Files.isRegularFile(Path.of(source)));
    }

    /** Returns whether a path names an open file of the process, which differs from call to call. */
    public static boolean isDescriptor(String source) {
        return source.matches("/dev/stdin|(?:/dev|/proc/[^/]+)/fd/\\d+");
    }

    private DesiredTree over(DesiredTree below, Path file, SourceNode top, DesiredTree.Reading reading) {
        if (!Declaration.NONE.under(top, environment).name().isEmpty()) {
            namedIn = Optional.of(file);
        }
        declaration = declaration.under(top, environment);
        Set<String> keys = top.children().keySet();
        boolean isOnlyDeclaration = keys.stream().anyMatch(Declaration::isKey)
                && keys.stream().allMatch(key -> Declaration.isKey(key) || key.equals("$base"));
        return isOnlyDeclaration ? below : DesiredTree.over(below, top, reading);
    }

    private DesiredTree layer(DesiredTree below, String source, Selection selection, List<Path> openedBy) {
        Path file = Path.of(source);
        if (source.equals("-")) {
            String text = decode("standard input", standardInput.get(), selection);
            return layerOfText(below, file, text, selection, openedBy);
        }
        Path real = isStream(source) ? file : realPath(file);
        List<Path> opened = new ArrayList<>(openedBy);
        opened.add(real);
        if (openedBy.contains(real)) {
            throw ShellFailure.usage("The overlays form a cycle: "
                    + String.join(" over ", opened.stream().map(Path::toString).toList()));
        }
        if (Files.isDirectory(file)) {
            if (!selection.equals(Selection.USUAL)) {
                throw ShellFailure.usage(file + " is a directory; --format and --document are for files");
            }
            return over(
                    below,
                    file,
                    DirectorySource.read(file, warnings),
                    new DesiredTree.Reading(environment, substitution == Substitution.EVERYWHERE, file));
        }
        if (source.toLowerCase(Locale.ROOT).endsWith(".snapshot")) {
            throw ShellFailure.usage(
                    file
                            + " is a backup: restore it with 'snapshot restore', or turn it into a source with 'export --from'");
        }
        return layerOfText(below, file, decode(source, InputFiles.readBytes(file), selection), selection, opened);
    }

    /** Properties that are not UTF-8 are in the format's own encoding, ISO 8859-1. */
    private static String decode(String name, byte[] bytes, Selection selection) {
        boolean isProperties = selection.format().or(() -> formatOf(name)).equals(Optional.of(SourceFormat.PROPERTIES));
        return isProperties ? InputFiles.decodeProperties(name, bytes) : InputFiles.decode(name, bytes);
    }

    private DesiredTree layerOfText(DesiredTree below, Path file, String text, Selection selection, List<Path> opened) {
        String name = file.toString().equals("-") ? "standard input" : file.toString();
        if (OwnFiles.isOne(text)) {
            throw ShellFailure.usage(name + " is a rollback file or a saved plan, not a source;"
                    + " give the file itself to 'rollback' or 'apply'");
        }
        SourceFormat format = selection.format().orElseGet(() -> formatOf(file.toString(), text));
        if (format != SourceFormat.YAML && !selection.documents().isEmpty()) {
            throw ShellFailure.usage(name + ": only YAML has documents; leave out --document");
        }
        Export.refuseIncomplete(name, text);
        boolean isLiteral = substitution == Substitution.NOWHERE;
        List<SourceNode> documents = switch (format) {
            case YAML -> YamlSource.parse(name, refusingBlank(name, text), selection.documents());
            case JSON, ZK_SHELL -> List.of(JsonSource.parse(name, text));
            case PROPERTIES -> List.of(ofLines(name, text, () -> PropertiesSource.parse(name, text, isLiteral)));
            case ENV -> List.of(ofLines(name, text, () -> EnvSource.parse(name, text, substitution)));
            case ZKUI -> List.of(ofLines(name, text, () -> ZkuiSource.parse(name, text)));
        };
        // The files that a pipe names are in the working directory.
        Path place = isStream(file.toString()) ? Path.of("-") : file;
        DesiredTree tree = below;
        for (SourceNode root : documents) {
            SourceNode base = root.children().get("$base");
            if (base != null) {
                if (base.text().isBlank()) {
                    throw SourceNode.failure(base.where(), "$base must be the name of one file or directory");
                }
                tree = layer(tree, place.resolveSibling(base.text()).toString(), Selection.USUAL, opened);
            }
            boolean isOfZkShell = format == SourceFormat.ZK_SHELL || ZkShellSource.isOne(root);
            boolean isSubstituting = !isLiteral && format != SourceFormat.ZKUI && !isOfZkShell;
            if (isLiteral && root.children().containsKey("$exact") && text.contains("$${")) {
                throw ShellFailure.usage(name + " is an export, in which $${ stands for ${; leave out --literal");
            }
            SourceNode converted = isOfZkShell ? nothingIfEmpty(ZkShellSource.convert(root)) : root;
            if (converted.kind() == SourceNode.Kind.NOTHING) {
                warnings.accept(converted.where() + ": it has no content; write {} if it is to be empty");
            }
            tree = over(
                    tree,
                    file,
                    converted,
                    new DesiredTree.Reading(
                            environment,
                            isSubstituting,
                            isLiteral,
                            place.toAbsolutePath().getParent()));
        }
        return tree;
    }

    private static SourceFormat formatOf(String name, String text) {
        if (text.startsWith(ZkuiSource.HEADER)) {
            return SourceFormat.ZKUI;
        }
        return formatOf(name)
                .orElseThrow(() -> ShellFailure.usage(name
                        + ": a source must be a directory, or a .yaml, .yml, .json, .properties or .env file;"
                        + " otherwise name its --format"));
    }

    /** Returns the format that the name of a file implies. */
    public static Optional<SourceFormat> formatOf(String name) {
        if (name.equals("-") || isDescriptor(name)) {
            return Optional.of(SourceFormat.YAML);
        }
        return SourceFormat.named(name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT))
                .or(() -> Optional.of(SourceFormat.ENV).filter(any -> EnvSource.isNameOfOne(name)));
    }

    /** Formats with a line for each znode have no syntax for an empty tree, so they borrow that of YAML and JSON. */
    private static SourceNode ofLines(String name, String text, Supplier<SourceNode> parser) {
        List<String> first = refusingBlank(name, text)
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith("!"))
                .limit(2)
                .toList();
        return first.equals(List.of("{}")) ? SourceNode.parent(name) : nothingIfEmpty(parser.get());
    }

    private static SourceNode nothingIfEmpty(SourceNode root) {
        return root.children().isEmpty() ? SourceNode.nothing(root.where()) : root;
    }

    /** A failed export or pipe leaves an empty text. */
    private static String refusingBlank(String name, String text) {
        if (text.isBlank()) {
            throw ShellFailure.usage(name + ": it is empty; write {} if the tree is to be empty");
        }
        return text;
    }

    private static Path realPath(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException e) {
            throw ShellFailure.usage("Cannot read " + file + ": " + FileFailures.reason(e));
        }
    }
}
