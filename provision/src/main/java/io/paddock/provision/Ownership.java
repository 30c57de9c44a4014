package io.paddock.provision;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.ZnodePaths;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The part of a subtree that its source may prune, as the marker states it.
 *
 * @param kind how much of the subtree
 * @param children for {@link Kind#CHILDREN}, the names of the root's children that the source has created
 */
public record Ownership(Kind kind, List<String> children) {
    static final Ownership UNSTATED = new Ownership(Kind.UNSTATED, List.of());
    static final Ownership ALL = new Ownership(Kind.ALL, List.of());
    static final Ownership NOTHING = new Ownership(Kind.CHILDREN, List.of());

    /** The marker must fit into a request. The source needs {@code --adopt} to prune children beyond this. */
    private static final int NAME_CHARS_MAX = 32_000;

    private static final String FIELD = "owns";

    /** How much of a subtree a source owns. */
    public enum Kind {
        /** The whole subtree, unless its root is {@code /}: earlier shells recorded that for a forgotten root. */
        UNSTATED,
        /** The whole tree, at a root of {@code /} that the user has named. */
        ALL,
        /** Only the listed children and their descendants. The others belong to strangers. */
        CHILDREN
    }

    /** Copies the list. */
    public Ownership {
        children = List.copyOf(children);
    }

    /** Returns the ownership of a whole subtree. */
    static Ownership whole(String root) {
        return root.equals("/") ? ALL : UNSTATED;
    }

    /** Reads the field of a marker. An unknown value gives no right to prune. */
    static Ownership read(SourceNode marker) {
        SourceNode owns = marker.children().get(FIELD);
        if (owns == null) {
            return UNSTATED;
        }
        return owns.text().equals("all") ? ALL : ofChildren(owns);
    }

    static Ownership ofChildren(SourceNode names) {
        return new Ownership(
                Kind.CHILDREN, names.list().stream().map(SourceNode::text).toList());
    }

    /** Returns the name of the root's child that contains a path below the root. */
    static String childOf(String root, String path) {
        String relative = ZnodePaths.relative(root, path);
        int slash = relative.indexOf('/');
        return slash < 0 ? relative : relative.substring(0, slash);
    }

    Json addedTo(Json marker) {
        return switch (kind) {
            case UNSTATED -> marker;
            case ALL -> marker.and(FIELD, Json.string("all"));
            case CHILDREN -> marker.and(FIELD, Json.strings(children));
        };
    }

    /** Returns whether the source owns only the listed children. */
    public boolean isPartial() {
        return kind == Kind.CHILDREN;
    }

    /** Returns the ownership without the listed children that fail a test. */
    Ownership retaining(Predicate<String> isKept) {
        return new Ownership(kind, children.stream().filter(isKept).toList());
    }

    /** Returns the ownership after the source has made these changes. */
    Ownership after(String root, List<PlanStep> changes) {
        if (!isPartial()) {
            return this;
        }
        Set<String> names = new TreeSet<>(children);
        int chars = children.stream().mapToInt(String::length).sum();
        for (PlanStep change : changes) {
            if (change.path().equals(root) || !ZnodePaths.parent(change.path()).equals(root)) {
                continue;
            }
            String name = ZnodePaths.name(change.path());
            if (change.kind() == PlanStep.Kind.DELETE) {
                names.remove(name);
            } else if (change.kind() == PlanStep.Kind.CREATE && chars + name.length() <= NAME_CHARS_MAX) {
                names.add(name);
                chars += name.length();
            }
        }
        return new Ownership(kind, List.copyOf(names));
    }
}
