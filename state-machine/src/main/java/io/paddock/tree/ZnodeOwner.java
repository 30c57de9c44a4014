package io.paddock.tree;

/**
 * The values of the owner field in a {@link ZnodeStat}, which are those of ZooKeeper 3.9.5: 0 for a persistent znode,
 * {@link #CONTAINER} for a container, and the session id for an ephemeral. For a TTL znode, the top byte is 0xff and
 * the lower five bytes are the TTL.
 *
 * <p>Session ids cannot collide with the other values, because their top byte is the id of a server, which is at most
 * 254.
 */
public final class ZnodeOwner {

    /** The owner of a persistent znode. */
    public static final long PERSISTENT = 0;

    /** The owner of a container. */
    public static final long CONTAINER = Long.MIN_VALUE;

    /** The maximum TTL in ms. */
    public static final long TTL_MS_MAX = (1L << 40) - 1;

    private static final int TTL_SHIFT = 56;
    private static final long TTL_MARK = 0xffL << TTL_SHIFT;

    private ZnodeOwner() {}

    /** The meanings of the owner field. */
    public enum Kind {
        PERSISTENT,
        CONTAINER,
        TTL,
        EPHEMERAL
    }

    /** Returns what {@code owner} stands for. */
    public static Kind kindOf(long owner) {
        if (owner == PERSISTENT) {
            return Kind.PERSISTENT;
        }
        if (owner == CONTAINER) {
            return Kind.CONTAINER;
        }
        return owner >>> TTL_SHIFT == 0xff ? Kind.TTL : Kind.EPHEMERAL;
    }

    /** Returns the owner field for a TTL in ms, from 1 to {@link #TTL_MS_MAX}. */
    public static long ofTtl(long ttlMs) {
        return TTL_MARK | ttlMs;
    }

    /** Returns the TTL in ms from the owner field of a TTL znode. */
    public static long ttlMs(long owner) {
        return owner & TTL_MS_MAX;
    }
}
