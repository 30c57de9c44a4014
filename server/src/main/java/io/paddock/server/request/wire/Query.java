package io.paddock.server.request.wire;

import io.paddock.server.security.rules.ClientAccess;
import io.paddock.tree.ZnodeStat;

/** One read of {@link Call.Queries}. Its result is a {@link Finding}. */
public sealed interface Query {

    /** Returns the path of the znode, which may be invalid. */
    String path();

    /** Reads the stat. The watch is also set on a missing znode. */
    record Stat(String path, boolean watch) implements Query {}

    /** Reads the data and the stat, like {@link Call.GetData}. */
    record Data(String path, boolean watch, boolean isOnlyForEmpty) implements Query {
        /** Creates one as it arrives. */
        public Data(String path, boolean watch) {
            this(path, watch, false);
        }
    }

    /**
     * Lists children. Unless it {@link #needsOnlyNames}, the client must be allowed to read every child.
     *
     * @param access the grants of a client to which the access rules show only some of them
     */
    record Children(String path, boolean watch, Filter filter, boolean withStats, boolean withData, ClientAccess access)
            implements Query {
        /** Creates one as it arrives. */
        public Children(String path, boolean watch, Filter filter, boolean withStats, boolean withData) {
            this(path, watch, filter, withStats, withData, ClientAccess.UNRESTRICTED);
        }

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
