package io.paddock.provision;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooDefs;

/**
 * Exports a subtree as a source in a stable order. Reading it back results in a copy as {@code docs/reference/sources.md#copies}
 * defines it. Leaves out ephemerals and the owner's marker.
 */
public final class Export {
    /** The ACL that is left out. */
    static final String OPEN = AclText.OPEN;

    /** YAML and properties stay valid when they are cut off, so these comments enclose them. */
    private static final String FIRST_LINE = "# paddock export";

    private static final String LAST_LINE = "# end of export";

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
        return text(format, root, znodes, Markers.of(znodes));
    }

    /** Returns the same with the secrets that these markers list. */
    public static String text(Format format, String root, Collection<FetchedZnode> znodes, Markers markers) {
        return text(format, root, znodes, markers, Declaration.NONE);
    }

    /** Returns the same with a declaration. */
    public static String text(
            Format format, String root, Collection<FetchedZnode> znodes, Markers markers, Declaration declaration) {
        Node tree = tree(root, znodes, markers);
        return switch (format) {
            case YAML -> enclosed(declaration.yaml() + YamlText.of(tree));
            case JSON -> JsonExport.of(tree, declaration);
            case PROPERTIES -> enclosed(declaration.properties() + PropertiesText.of(tree));
        };
    }

    private static String enclosed(String lines) {
        return FIRST_LINE + "\n" + lines + LAST_LINE + "\n";
    }

    /** Fails if the text is only the beginning of an export. */
    static void refuseIncomplete(String name, String text) {
        boolean isExport = !text.isEmpty()
                && (FIRST_LINE.startsWith(text) || text.lines().limit(1).anyMatch(FIRST_LINE::equals));
        if (isExport && text.lines().noneMatch(LAST_LINE::equals)) {
            throw SourceNode.failure(
                    name, "the export is incomplete: the line '" + LAST_LINE + "' is missing; export again");
        }
    }

    /**
     * A znode with its children.
     *
     * @param directives its properties other than data and ACL, where they are not the default
     */
    record Node(String path, FetchedZnode znode, List<Node> children, Map<String, Json> directives) {
        String name() {
            return ZnodePaths.name(path);
        }

        boolean isOpen() {
            return znode.acl().equals(ZooDefs.Ids.OPEN_ACL_UNSAFE);
        }

        String acl() {
            return AclText.text(znode.acl());
        }

        /** Returns the directives with the ACL, for formats in which variables are replaced. */
        Map<String, Json> withEscapedAcl() {
            Map<String, Json> all = new LinkedHashMap<>();
            if (!isOpen()) {
                all.put("$acl", Json.string(escapeVariables(acl())));
            }
            all.putAll(directives);
            return all;
        }

        boolean isOnlyData() {
            return children.isEmpty() && isOpen() && directives.isEmpty();
        }
    }

    static Node tree(String root, Collection<FetchedZnode> znodes, Markers markers) {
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
                Node node = new Node(
                        ZnodePaths.relative(root, znode.path()), znode, new ArrayList<>(), new LinkedHashMap<>());
                nodes.put(znode.path(), node);
                if (!isRoot) {
                    nodes.get(ZnodePaths.parent(znode.path())).children().add(node);
                }
            }
        }
        // An apply creates the marker again, which uses up a number.
        String marker = ZnodePaths.child(root, Marker.NAME);
        int ofMarker = znodes.stream().anyMatch(znode -> znode.path().equals(marker)) ? 1 : 0;
        nodes.values()
                .forEach(node -> addDirectives(
                        node, node.children().size() + (node.path().isEmpty() ? ofMarker : 0), markers));
        return nodes.get(root);
    }

    private static void addDirectives(Node node, int sequenceReached, Markers markers) {
        FetchedZnode znode = node.znode();
        if (znode.kind().mode().isContainer()) {
            node.directives().put("$container", Json.bool(true));
        }
        if (znode.kind().mode().isTTL()) {
            node.directives().put("$ttl", Json.number(znode.kind().ttlMs()));
        }
        if (znode.sequence() > sequenceReached) {
            node.directives().put("$sequence", Json.number(znode.sequence()));
        }
        if (markers.isSecret(znode.path())) {
            node.directives().put("$sensitive", Json.bool(true));
        }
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
