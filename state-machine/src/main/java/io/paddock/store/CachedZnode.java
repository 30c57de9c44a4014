package io.paddock.store;

import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;

/**
 * The cached state of a path: whether there is a znode, and possibly its data.
 *
 * @param znode {@link Znode#ABSENT} if there is none, {@link #NO_ZNODE} if unknown
 * @param data {@link #NO_DATA} if it is not in memory
 */
record CachedZnode(Znode znode, Bytes data) {

    /** Represents data that is not in memory. Compared by identity. */
    static final Bytes NO_DATA = Bytes.of(new byte[1]);

    /** Represents a znode that may or may not exist. Compared by identity. */
    static final Znode NO_ZNODE = new Znode(Znode.ABSENT.stat(), Znode.ABSENT.acl(), -1);

    /** Nothing is known about the path. */
    static final CachedZnode UNKNOWN = new CachedZnode(NO_ZNODE, NO_DATA);

    /** The znode does not exist. */
    static final CachedZnode ABSENT = new CachedZnode(Znode.ABSENT, NO_DATA);

    static CachedZnode of(Znode znode, Bytes data) {
        return znode.exists() ? new CachedZnode(znode, data) : ABSENT;
    }

    /** Returns whether it is known if the znode exists. */
    @SuppressWarnings("ReferenceEquality") // the placeholder is a single object
    static boolean isKnown(Znode znode) {
        return znode != NO_ZNODE;
    }

    /** Returns whether the data is in memory. */
    @SuppressWarnings("ReferenceEquality") // the placeholder is a single object
    static boolean isHeld(Bytes data) {
        return data != NO_DATA;
    }

    boolean hasData() {
        return isHeld(data);
    }
}
