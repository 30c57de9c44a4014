package io.paddock.provision;

import io.paddock.provision.text.Json;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How the lists of a source are stored, as its directive {@code $lists} states.
 *
 * @param form what a list becomes
 * @param separator the string between joined elements; empty for the other forms
 */
record ListFormat(Form form, String separator) {
    static final ListFormat CHILDREN = new ListFormat(Form.CHILDREN, "");

    private static final Pattern ELEMENT = Pattern.compile("\\[\\d+]");

    private static final Pattern JSON_LITERAL =
            Pattern.compile("true|false|-?(?:0|[1-9]\\d*)(?:\\.\\d+)?(?:[eE][-+]?\\d+)?");

    private static final Pattern BOOLEAN = Pattern.compile("True|TRUE|False|FALSE");
    private static final Pattern DECIMAL =
            Pattern.compile("(?:\\+|(-))?(?=\\.?\\d)(0|[1-9]\\d*)?(\\.\\d*)?([eE][-+]?\\d+)?");
    private static final Pattern HEXADECIMAL = Pattern.compile("0x\\p{XDigit}+");

    /** What a list becomes. */
    enum Form {
        CHILDREN,
        JSON,
        JOINED
    }

    /**
     * Returns the name of the child for an element. Without the brackets, Spring would take the number for a part of the
     * key in a map of lists.
     */
    static String element(int index) {
        return "[" + index + "]";
    }

    static boolean isElement(String name) {
        return ELEMENT.matcher(name).matches();
    }

    /** Reads the value of the directive. */
    static ListFormat of(SourceNode directive) {
        if (directive.text().equals("json")) {
            return new ListFormat(Form.JSON, "");
        }
        if (directive.text().equals("children")) {
            return CHILDREN;
        }
        SourceNode separator = directive.children().get("join");
        if (separator == null
                || separator.text().isEmpty()
                || directive.children().size() > 1) {
            throw SourceNode.failure(
                    directive.where(), "$lists must be json, children, or a separator such as {join: \",\"}");
        }
        return new ListFormat(Form.JOINED, separator.text());
    }

    /**
     * Returns the data for a list that is stored in one znode.
     *
     * @param strings returns the text of an element, with its variables replaced
     */
    String text(SourceNode list, Function<SourceNode, String> strings, boolean isLiteral) {
        if (form == Form.JSON) {
            return json(list, strings, isLiteral);
        }
        StringJoiner joined = new StringJoiner(separator);
        for (SourceNode element : list.list()) {
            if (element.kind() != SourceNode.Kind.TEXT) {
                throw SourceNode.failure(element.where(), "only strings can be joined; use $lists: children or json");
            }
            String text = strings.apply(element);
            if (text.contains(separator)) {
                throw SourceNode.failure(
                        element.where(), "this element contains the separator; choose another, or $lists: json");
            }
            joined.add(text);
        }
        return joined.toString();
    }

    private static String json(SourceNode node, Function<SourceNode, String> strings, boolean isLiteral) {
        return switch (node.kind()) {
            case NOTHING -> "null";
            case TEXT, BYTES ->
                literal(node).orElseGet(() -> Json.string(strings.apply(node)).toString());
            case LIST -> {
                StringJoiner elements = new StringJoiner(",", "[", "]");
                for (SourceNode element : node.list()) {
                    elements.add(json(element, strings, isLiteral));
                }
                yield elements.toString();
            }
            case CHILDREN -> {
                StringJoiner fields = new StringJoiner(",", "{", "}");
                for (Map.Entry<String, SourceNode> field : node.children().entrySet()) {
                    fields.add(Json.string(name(field.getKey(), field.getValue(), isLiteral)) + ":"
                            + json(field.getValue(), strings, isLiteral));
                }
                yield fields.toString();
            }
        };
    }

    /** Converts the spellings on which YAML 1.1 and 1.2 agree. They differ on {@code no} and {@code 010}. */
    private static Optional<String> literal(SourceNode node) {
        String text = node.text();
        if (!node.isBare()) {
            return Optional.empty();
        }
        if (JSON_LITERAL.matcher(text).matches()) {
            return Optional.of(text);
        }
        if (BOOLEAN.matcher(text).matches()) {
            return Optional.of(text.toLowerCase(Locale.ROOT));
        }
        if (HEXADECIMAL.matcher(text).matches()) {
            return Optional.of(new BigInteger(text.substring(2), 16).toString());
        }
        Matcher number = DECIMAL.matcher(text);
        if (!number.matches()) {
            return Optional.empty();
        }
        String fraction = Objects.toString(number.group(3), "");
        return Optional.of(Objects.toString(number.group(1), "")
                + Objects.toString(number.group(2), "0")
                + (fraction.equals(".") ? ".0" : fraction)
                + Objects.toString(number.group(4), ""));
    }

    private static String name(String key, SourceNode value, boolean isLiteral) {
        if (Directives.isOne(key, isLiteral)) {
            throw SourceNode.failure(
                    value.where(), "a list has no directives; write a name that begins with a dollar sign as $" + key);
        }
        return Directives.name(key);
    }
}
