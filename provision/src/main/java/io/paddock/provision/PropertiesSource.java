package io.paddock.provision;

import io.paddock.provision.file.PropertiesFile;
import io.paddock.provision.file.PropertiesFile.Property;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads Java properties. A key is a path, {@code db/host}; with or without a slash before it; dots are part of a name. A directive follows a dollar sign,
 * {@code db/host$acl}; a dollar sign in a name is doubled. The root's own data has the key {@code /}.
 */
final class PropertiesSource {
    private static final Pattern SECTION = Pattern.compile("\\[[^]=]+]\\s*([;#].*)?");
    private static final Pattern EXPORT = Pattern.compile("export\\s+\\w+=");

    private PropertiesSource() {}

    /**
     * Parses a text.
     *
     * @param file the name of the file, for messages
     * @param isLiteral whether a dollar sign may be a part of a name, see {@link Directives#isOne}
     */
    static SourceNode parse(String file, String text, boolean isLiteral) {
        SourceNode root = SourceNode.parent(file);
        Map<String, Property> seen = new HashMap<>();
        for (Property property : PropertiesFile.parse(file, text)) {
            refuseOtherFormat(property);
            Property first = seen.putIfAbsent(property.key(), property);
            if (first != null) {
                throw SourceNode.failure(
                        property.where(), "'" + property.key() + "' appears twice; the first is at " + first.where());
            }
            add(root, property, isLiteral);
        }
        return root;
    }

    private static void refuseOtherFormat(Property property) {
        if (SECTION.matcher(property.line()).matches()) {
            throw SourceNode.failure(
                    property.where(),
                    "this is an INI section, and properties have none; write each key as section/key,"
                            + " or add = if it is the name of a znode");
        }
        if (EXPORT.matcher(property.line()).lookingAt()) {
            throw SourceNode.failure(
                    property.where(), "properties take 'export' for a name; read a .env file with --format env");
        }
    }

    private static void add(SourceNode root, Property property, boolean isLiteral) {
        String key = property.key();
        int dollar = directiveAt(key, isLiteral);
        String typed = dollar < 0 ? key : key.substring(0, dollar);
        String path = typed.startsWith("/") ? typed.substring(1) : typed;
        SourceNode node = path.isEmpty() ? root : descendant(root, path, property.where());
        String directive = dollar < 0 ? "$data" : key.substring(dollar);
        if (directive.equals("$null")) {
            if (!property.value().isBlank() && !property.value().equals("true")) {
                throw SourceNode.failure(property.where(), "$null takes no value");
            }
            node.add("$data", SourceNode.nothing(property.where()));
        } else {
            node.add(directive, SourceNode.text(property.value(), property.where()));
        }
    }

    private static SourceNode descendant(SourceNode root, String path, String where) {
        String[] names = path.split("/", -1);
        if (names.length > SourceNode.LEVELS_MAX) {
            throw SourceNode.tooDeep(where);
        }
        SourceNode node = root;
        for (String name : names) {
            if (name.isEmpty()) {
                throw SourceNode.failure(where, "an empty name in the path '" + path + "'");
            }
            node = child(node, name.replace("$$", "$"), where);
        }
        return node;
    }

    private static SourceNode child(SourceNode parent, String name, String where) {
        String key = name.startsWith("$") ? "$" + name : name;
        return parent.children().computeIfAbsent(key, absent -> SourceNode.parent(where));
    }

    private static int directiveAt(String key, boolean isLiteral) {
        for (int at = 0; at < key.length(); at++) {
            if (key.charAt(at) == '$') {
                boolean isDoubled = at + 1 < key.length() && key.charAt(at + 1) == '$';
                if (isDoubled) {
                    at++;
                } else if (Directives.isOne(key.substring(at), isLiteral)) {
                    return at;
                }
            }
        }
        return -1;
    }
}
