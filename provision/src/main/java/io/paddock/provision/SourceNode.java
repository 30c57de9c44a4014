package io.paddock.provision;

import io.paddock.provision.tree.Content;
import io.paddock.shell.outcome.ShellFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A parsed node of a source in any format: nothing, a text, bytes, a list, or named children.
 *
 * @param kind the kind of node
 * @param text the text; empty for other kinds
 * @param bytes the contents of a file; null content for other kinds
 * @param list the elements of a list
 * @param children the named children, including directives
 * @param where the file, and the line and column if the format has them, for messages
 * @param isBare whether the text has no quotes, so that a number or a boolean stays one in JSON
 */
record SourceNode(
        Kind kind,
        String text,
        Content bytes,
        List<SourceNode> list,
        Map<String, SourceNode> children,
        String where,
        boolean isBare) {
    /** The maximum depth of a source. The readers are recursive, and the size of their stack is unknown. */
    static final int LEVELS_MAX = 500;

    /** The kinds of nodes. */
    enum Kind {
        NOTHING,
        TEXT,
        BYTES,
        LIST,
        CHILDREN
    }

    static SourceNode nothing(String where) {
        return new SourceNode(Kind.NOTHING, "", Content.NULL, List.of(), Map.of(), where, false);
    }

    static SourceNode text(String text, String where) {
        return new SourceNode(Kind.TEXT, text, Content.NULL, List.of(), Map.of(), where, false);
    }

    static SourceNode bare(String text, String where) {
        return new SourceNode(Kind.TEXT, text, Content.NULL, List.of(), Map.of(), where, true);
    }

    static SourceNode bytes(Content bytes, String where) {
        return new SourceNode(Kind.BYTES, "", bytes, List.of(), Map.of(), where, false);
    }

    static SourceNode list(List<SourceNode> members, String where) {
        return new SourceNode(Kind.LIST, "", Content.NULL, members, Map.of(), where, false);
    }

    /** Returns a node whose children are added with {@link #add}. */
    static SourceNode parent(String where) {
        return new SourceNode(Kind.CHILDREN, "", Content.NULL, List.of(), new LinkedHashMap<>(), where, false);
    }

    /** Returns the text of a child, or an empty one if it is missing. */
    String textOf(String name) {
        SourceNode child = children.get(name);
        return child == null ? "" : child.text;
    }

    /** Returns the elements of a child that is a list, or none if it is missing. */
    List<SourceNode> listOf(String name) {
        SourceNode child = children.get(name);
        return child == null ? List.of() : child.list;
    }

    /** Returns the texts of those elements. */
    List<String> textsOf(String name) {
        return listOf(name).stream().map(SourceNode::text).toList();
    }

    /** Adds a child while the source is being read. Fails if there is one with the same name. */
    void add(String name, SourceNode child) {
        SourceNode other = children.putIfAbsent(name, child);
        if (other != null) {
            throw failure(child.where, "'" + name + "' appears twice; the first is at " + other.where);
        }
    }

    /** Returns the node for a path with a leading slash, ready for directives. Adds it and its parents if they are missing. */
    SourceNode descendant(String path, String position) {
        String[] names = path.equals("/") ? new String[0] : path.substring(1).split("/", -1);
        if (names.length > LEVELS_MAX) {
            throw tooDeep(position);
        }
        SourceNode node = this;
        for (String name : names) {
            node = node.children.compute(
                    Export.key(name), (key, child) -> child == null ? parent(position) : child.asParent());
        }
        return node;
    }

    private SourceNode asParent() {
        if (kind == Kind.CHILDREN) {
            return this;
        }
        SourceNode parent = parent(where);
        parent.add("$data", this);
        return parent;
    }

    /** Returns the failure for a source with more than {@link #LEVELS_MAX} levels. */
    static ShellFailure tooDeep(String where) {
        return failure(where, "deeper than " + LEVELS_MAX + " levels");
    }

    /** Returns a failure with the position in the source. */
    static ShellFailure failure(String where, String message) {
        return ShellFailure.usage(where + ": " + message);
    }
}
