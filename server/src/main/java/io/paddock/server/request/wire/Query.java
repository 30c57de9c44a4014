package io.paddock.server.request.wire;

import io.paddock.tree.ZnodeStat;

/** One read of {@link Call.Queries}. Its result is a {@link Finding}. */
public sealed interface Query {

    /** Returns the path of the znode, which may be invalid. */
    String path();

    /** Reads the stat. The watch is also set on a missing znode. */
    record Stat(String path, boolean watch) implements Query {}

    /** Reads the data and the stat. */
    record Data(String path, boolean watch) implements Query {}

    /** Lists children. Unless it {@link #needsOnlyNames}, the client must be allowed to read every child. */
    record Children(String path, boolean watch, Filter filter, boolean withStats, boolean withData) implements Query {
        /** Returns whether the names of the children are enough to answer it. */
        public boolean needsOnlyNames() {
            return filter == Filter.ALL && !withStats && !withData;
        }
    }

    /** Lists the paths of at most {@code limit} descendants, breadth first, without subtrees that the client may not read. */
    record Descendants(String path, long limit) implements Query {}

    /** Replaces a query that lacks a grant. */
    record Denied(String path) implements Query {}

    /** The children that a listing contains. */
    enum Filter {
        ALL,
        /** Includes containers and TTL znodes. */
        PERSISTENT,
        EPHEMERAL;

        /** Returns whether a child with this stat is listed. */
        public boolean accepts(ZnodeStat child) {
            return this == ALL || (this == EPHEMERAL) == (child.ephemeralOwner() != 0);
        }
    }
}
