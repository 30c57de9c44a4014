package io.paddock.provision;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.FetchedZnode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * The formats in which applications read a subtree: its names and its data as strings, without the directives and escapes
 * of an {@link Export}. A subtree that a format cannot hold is an error, so no value is lost or changed.
 */
public enum PlainFormat {
    JSON,
    YAML,
    PROPERTIES,
    ENV;

    /** The key for the data of a znode that has children too. No znode can have this name. */
    private static final String OWN_DATA = ".";

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /** The variables whose values bash evaluates as arithmetic or expands, whatever their quotes are. */
    private static final Pattern EVALUATED = Pattern.compile(
            "OPTIND|S?RANDOM|HISTCMD|SECONDS|LINENO|MAILCHECK|MAILPATH|PS[0-4]|PROMPT_COMMAND|BASH(PID|_.*)");

    private static final Pattern SEPARATORS = Pattern.compile("[/.-]");
    private static final Pattern ELEMENT = Pattern.compile("/\\[(\\d+)](?=/|$)");
    private static final Pattern SPECIAL_IN_DOUBLE_QUOTES = Pattern.compile("[\\\\\"$`]");

    /** Returns the format with this word or file extension. */
    public static Optional<PlainFormat> named(String name) {
        String word = name.equals("yml") ? "yaml" : name;
        return Arrays.stream(values())
                .filter(format -> format.word().equals(word))
                .findFirst();
    }

    /** Returns the format that the name of a file shows. */
    public static Optional<PlainFormat> ofFile(String file) {
        return named(file.substring(file.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT))
                .or(() -> EnvSource.isNameOfOne(file) ? Optional.of(ENV) : Optional.empty());
    }

    /** Returns its name on the command line. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the text of a subtree, whose parents must come before their children. Equal subtrees have equal texts. */
    public String text(String root, Collection<FetchedZnode> znodes) {
        PlainNode tree = PlainNode.of(root, znodes);
        return switch (this) {
            case JSON -> json(nested(tree, true)).indented() + "\n";
            case YAML -> yaml(nested(tree, true));
            case PROPERTIES -> properties(tree.flat(PlainFormat::propertyKey));
            case ENV -> env(tree.flat(PlainFormat::variableName));
        };
    }

    /** Returns a string, a list or a map. The root is never a string, so that a reader gets a map also without children. */
    private static Object nested(PlainNode node, boolean isRoot) {
        if (node.children().isEmpty() && !isRoot) {
            return node.data();
        }
        Optional<List<PlainNode>> elements = node.elements();
        if (elements.isPresent()) {
            return elements.get().stream().map(child -> nested(child, false)).toList();
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        if (!node.data().isEmpty()) {
            fields.put(OWN_DATA, node.data());
        }
        node.children().forEach((name, child) -> fields.put(name, nested(child, false)));
        return fields;
    }

    private static Json json(Object value) {
        return switch (value) {
            case List<?> elements ->
                Json.array(elements.stream().map(PlainFormat::json).toList());
            case Map<?, ?> fields -> {
                Map<String, Json> converted = new LinkedHashMap<>();
                fields.forEach((name, field) -> converted.put(name.toString(), json(field)));
                yield Json.object(converted);
            }
            default -> Json.string(value.toString());
        };
    }

    /** It quotes every string, because the versions of YAML differ in which words are numbers and booleans. */
    private static String yaml(Object value) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setDefaultScalarStyle(DumperOptions.ScalarStyle.DOUBLE_QUOTED);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        options.setSplitLines(false);
        return new Yaml(options).dump(value);
    }

    /** As in Spring: {@code /db/hosts/[0]} becomes {@code db.hosts[0]}. */
    private static String propertyKey(String relative) {
        return ELEMENT.matcher(relative).replaceAll("[$1]").replace('/', '.');
    }

    /** The text is ASCII, so readers with any character set agree. */
    private static String properties(Map<String, PlainNode> nodes) {
        Properties properties = new Properties();
        nodes.forEach((key, node) -> properties.setProperty(key, node.data()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            properties.store(out, null);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        String withDate = out.toString(StandardCharsets.ISO_8859_1);
        return withDate.substring(withDate.indexOf('\n') + 1);
    }

    private static String variableName(String relative) {
        return SEPARATORS.matcher(ELEMENT.matcher(relative).replaceAll("_$1")).replaceAll("_");
    }

    private static String env(Map<String, PlainNode> nodes) {
        StringBuilder text = new StringBuilder();
        nodes.forEach((name, node) -> {
            if (!VARIABLE.matcher(name).matches()) {
                throw node.unfit("'" + name + "' is no name of a variable");
            }
            if (EVALUATED.matcher(name).matches()) {
                throw node.unfit("a shell would run commands in the value of " + name);
            }
            if (node.data().indexOf('\0') >= 0) {
                throw node.unfit("a variable cannot contain a zero byte");
            }
            text.append(name).append('=').append(quoted(node.data())).append('\n');
        });
        return text.toString();
    }

    /** More readers agree on single quotes than on the escapes between double ones. */
    private static String quoted(String value) {
        return value.indexOf('\'') < 0
                ? "'" + value + "'"
                : '"' + SPECIAL_IN_DOUBLE_QUOTES.matcher(value).replaceAll("\\\\$0") + '"';
    }
}
