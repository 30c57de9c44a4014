package io.paddock.shell.provision;

import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.tree.AclText;
import io.paddock.shell.tree.FetchedZnode;
import io.paddock.shell.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Exports a subtree as a source in a stable order. Reading it back results in exactly the same data, including null,
 * empty and binary data, and the same ACLs. Leaves out ephemerals and the owner's marker.
 */
public final class Export {
    /** The ACL that is left out. */
    static final String OPEN = "world:anyone:cdrwa";

    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_-]*");

    private Export() {}

    /** The file formats. */
    public enum Format {
        /** YAML. */
        YAML,
        /** JSON. */
        JSON,
        /** Java properties. */
        PROPERTIES;

        /** Returns the format with a name such as {@code yaml}. */
        public static Optional<Format> named(String name) {
            for (Format format : values()) {
                if (format.name().toLowerCase(Locale.ROOT).equals(name)) {
                    return Optional.of(format);
                }
            }
            return name.equals("yml") ? Optional.of(YAML) : Optional.empty();
        }
    }

    /** Returns the znodes below a root as text. */
    public static String text(Format format, String root, Collection<FetchedZnode> znodes) {
        Node tree = tree(root, znodes);
        return switch (format) {
            case YAML -> YamlText.of(tree);
            case JSON -> JsonExport.of(tree);
            case PROPERTIES -> PropertiesText.of(tree);
        };
    }

    /** A znode with its children. */
    record Node(String path, FetchedZnode znode, List<Node> children) {
        String name() {
            return ZnodePaths.name(path);
        }

        boolean isOpen() {
            return AclText.text(znode.acl()).equals(OPEN);
        }

        String acl() {
            return AclText.text(znode.acl());
        }
    }

    static Node tree(String root, Collection<FetchedZnode> znodes) {
        int deepest = ZnodePaths.depth(root) + SourceNode.LEVELS_MAX;
        Map<String, Node> nodes = new HashMap<>();
        for (FetchedZnode znode : znodes) {
            boolean isRoot = znode.path().equals(root);
            boolean isLeftOut = znode.isEphemeral() || (!isRoot && Marker.isWithinOne(znode.path()));
            if (!isLeftOut && ZnodePaths.depth(znode.path()) > deepest) {
                throw ShellFailure.refused("Cannot export " + root + ": it is deeper than " + SourceNode.LEVELS_MAX
                        + " levels; export a part of it, or copy it with 'cp -r' or 'mirror'");
            }
            if (!isLeftOut) {
                Node node = new Node(ZnodePaths.relative(root, znode.path()), znode, new ArrayList<>());
                nodes.put(znode.path(), node);
                if (!isRoot) {
                    nodes.get(ZnodePaths.parent(znode.path())).children().add(node);
                }
            }
        }
        return nodes.get(root);
    }

    /** Returns the key for a name, which must differ from directives. */
    static String key(String name) {
        return name.startsWith("$") ? "$" + name : name;
    }

    static boolean isPlain(String name) {
        return PLAIN_NAME.matcher(name).matches();
    }

    /** Escapes everything in a text that looks like a variable. */
    static String escapeVariables(String text) {
        return text.replace("${", "$${");
    }
}
