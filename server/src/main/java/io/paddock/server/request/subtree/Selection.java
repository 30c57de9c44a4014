package io.paddock.server.request.subtree;

import io.paddock.path.ZnodePath;
import java.util.Set;

/**
 * The part of a subtree that a client wants.
 *
 * @param root a legal path
 * @param depthMax 0 for the root alone, 1 for the root and its children, and so on
 * @param details what is wanted besides paths, stats and kinds
 * @param afterName leaves out the children of the root up to this name, in the order of UTF-8 bytes. It is empty unless
 *     {@code depthMax} is 1
 */
public record Selection(String root, int depthMax, Set<Detail> details, String afterName) {

    /** The depth of a whole subtree. */
    public static final int ANY_DEPTH = Integer.MAX_VALUE;

    /** The parts of a znode that may be long. */
    public enum Detail {
        DATA,
        ACL
    }

    public Selection {
        details = Set.copyOf(details);
        if (!ZnodePath.isLegal(root)
                || depthMax < 0
                || afterName.contains("/")
                || (depthMax != 1 && !afterName.isEmpty())) {
            throw new IllegalArgumentException(
                    "expected a subtree but got " + root + " to the depth " + depthMax + " after '" + afterName + "'");
        }
    }

    /** Selects a znode and all its descendants. */
    public static Selection all(String root, Detail... details) {
        return toDepth(root, ANY_DEPTH, details);
    }

    /** Selects a znode and its descendants down to a depth. */
    public static Selection toDepth(String root, int depthMax, Detail... details) {
        return new Selection(root, depthMax, Set.of(details), "");
    }

    /** Selects a znode and its children after a name, which may be empty and need not exist. */
    public static Selection children(String parent, String afterName, Detail... details) {
        return new Selection(parent, 1, Set.of(details), afterName);
    }
}
