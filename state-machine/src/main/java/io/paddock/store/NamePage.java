package io.paddock.store;

import java.util.List;
import java.util.Optional;

/**
 * Some children of a znode, sorted by name.
 *
 * @param children all that follow a certain name, up to {@code end}. There may be none, even if others follow after that
 * @param end the name after which the next page begins, or nothing if no others follow
 */
public record NamePage(List<Child> children, Optional<String> end) {
    /** Once the names of a page are this long together, it ends early. */
    public static final int CHARS_ENOUGH = 1 << 20;

    /** Copies the children. */
    public NamePage {
        children = List.copyOf(children);
    }

    /** Returns the total length of the names. */
    public static long charsOf(List<Child> children) {
        return children.stream().mapToLong(child -> child.name().length()).sum();
    }

    /** The name of a child, and whether it has children itself. */
    public record Child(String name, boolean isParent) {}
}
