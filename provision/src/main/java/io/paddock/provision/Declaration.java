package io.paddock.provision;

import io.paddock.provision.text.Json;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.common.PathUtils;

/**
 * Where a source belongs, as its directive {@code $source} states. A field that it leaves out is empty.
 *
 * @param name the owner's name
 * @param root the absolute path of its subtree
 * @param profile one of the user's profiles
 * @param record the absolute path of its marker, outside the subtree
 */
public record Declaration(String name, String root, String profile, String record) {
    /** The source declares nothing. */
    public static final Declaration NONE = new Declaration("", "", "");

    private static final String DIRECTIVE = "$source";
    private static final List<String> FIELDS = List.of("name", "root", "profile", "record");
    private static final Pattern IN_LINES = Pattern.compile("(?m)^\\$source[:.]");
    private static final Pattern IN_JSON = Pattern.compile("\"\\$source\"\\s*:");

    /** Creates a declaration that leaves the marker in its usual place. */
    public Declaration(String name, String root, String profile) {
        this(name, root, profile, "");
    }

    /** Returns whether a key at the top of a source is a part of the declaration. */
    static boolean isKey(String key) {
        return key.equals(DIRECTIVE) || key.startsWith(DIRECTIVE + ".");
    }

    /** Returns whether the text of an export has a declaration. */
    static boolean isIn(String text) {
        return (text.startsWith("{") ? IN_JSON : IN_LINES).matcher(text).find();
    }

    /** Returns this declaration with the fields that the top of a later file or document overrides. */
    Declaration under(SourceNode top, Map<String, String> environment) {
        SourceNode given = SourceNode.parent(top.where());
        top.children().forEach((key, value) -> {
            if (key.equals(DIRECTIVE)) {
                if (value.children().isEmpty()) {
                    throw SourceNode.failure(
                            value.where(), "$source needs a name, a root or a profile, as in $source.root");
                }
                value.children().forEach(given::add);
            } else if (isKey(key)) {
                given.add(key.substring(DIRECTIVE.length() + 1), value);
            }
        });
        Map<String, String> fields = new HashMap<>();
        given.children().forEach((field, value) -> fields.put(field, text(field, value, environment)));
        return new Declaration(
                fields.getOrDefault("name", name),
                fields.getOrDefault("root", root),
                fields.getOrDefault("profile", profile),
                fields.getOrDefault("record", record));
    }

    private static String text(String field, SourceNode value, Map<String, String> environment) {
        String where = value.where();
        if (!FIELDS.contains(field)) {
            throw SourceNode.failure(
                    where,
                    "$source has only name, root, profile and record, not '" + field
                            + "'; servers and credentials belong in the profile");
        }
        String text = Variables.replace(environment, value.text(), where, (variable, isMissing) -> {
            if (isMissing) {
                throw SourceNode.failure(where, "the environment variable " + variable + " is empty");
            }
        });
        if (text.isBlank() || (field.equals("name") && text.equals(Scope.NO_OWNER))) {
            throw SourceNode.failure(where, "the " + field + " in $source must be a string that names one");
        }
        if (field.equals("root") || field.equals("record")) {
            try {
                PathUtils.validatePath(text);
            } catch (IllegalArgumentException e) {
                throw SourceNode.failure(where, "the " + field + " in $source is invalid: " + e.getMessage());
            }
        }
        return text;
    }

    /** Returns whether the source declares anything. */
    public boolean isPresent() {
        return !equals(NONE);
    }

    /** Returns the directive for an export in JSON, or nothing. */
    Map<String, Json> directive() {
        Map<String, Json> values = new LinkedHashMap<>();
        fields().forEach((field, text) -> values.put(field, Json.string(text)));
        return isPresent() ? Map.of(DIRECTIVE, Json.object(values)) : Map.of();
    }

    /** Returns the lines for YAML. */
    String yaml() {
        StringBuilder lines = new StringBuilder(isPresent() ? DIRECTIVE + ":\n" : "");
        fields().forEach((field, text) -> lines.append("  " + field + ": " + Json.string(text) + "\n"));
        return lines.toString();
    }

    /** Returns the lines for properties. */
    String properties() {
        StringBuilder lines = new StringBuilder();
        fields().forEach((field, text) ->
                lines.append(DIRECTIVE + "." + field + "=" + PropertiesText.escape(text, false) + "\n"));
        return lines.toString();
    }

    /**
     * Returns where to write this declaration, and its lines.
     *
     * @param format that of the file, or nothing for a directory
     */
    public String advice(String file, Optional<SourceFormat> format) {
        String flow = fields().entrySet().stream()
                .map(field -> field.getKey() + ": " + Json.string(field.getValue()))
                .collect(Collectors.joining(", ", DIRECTIVE + ": {", "}"));
        String json = Json.object(directive()).toString();
        if (format.isEmpty()) {
            return "write this to " + Path.of(file).resolve(DirectorySource.DIRECTIVES) + ", or add its field:\n"
                    + json;
        }
        return switch (format.get()) {
            case YAML -> "add this to " + file + ":\n" + flow;
            case JSON -> "add this to " + file + ":\n" + json.substring(1, json.length() - 1) + ",";
            case PROPERTIES, ENV -> "add this to " + file + ":\n" + properties().strip();
            case ZKUI, ZK_SHELL -> "write this to an overlay in YAML:\n" + flow;
        };
    }

    private Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("name", name);
        fields.put("root", root);
        fields.put("profile", profile);
        fields.put("record", record);
        fields.values().removeIf(String::isEmpty);
        fields.replaceAll((field, text) -> Export.escapeVariables(text));
        return fields;
    }
}
