package io.paddock.server.ensemble.leader;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates session ids in ZooKeeper 3.9.5's format: the top byte is the server's id, and the rest counts up from the
 * time of the start. Thread-safe.
 */
public final class SessionIds {

    private static final int SERVER_SHIFT = 56;
    private static final int TIME_SHIFT = 24;
    private static final int SERVER_BITS = 8;
    /** Leaves 2^20 connection numbers for each ms of the incarnation. */
    private static final int CONNECTIONS_SHIFT = 20;

    private final AtomicLong next;

    /**
     * @param server 0 to 254
     *
     * @param startMs the time when this server started, in ms since 1970, which must be later than at its previous
     *     start
     */
    public SessionIds(int server, long startMs) {
        long counter = startMs << TIME_SHIFT >>> SERVER_BITS;
        next = new AtomicLong((long) server << SERVER_SHIFT | counter);
    }

    /** Returns the number after which the connections of a start count. Those of two starts never overlap. */
    public static long firstConnection(long incarnation) {
        return incarnation << CONNECTIONS_SHIFT;
    }

    /** Returns an id that was never used before. */
    public long next() {
        return next.incrementAndGet();
    }
}
