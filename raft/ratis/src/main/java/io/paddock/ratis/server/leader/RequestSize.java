package io.paddock.ratis.server.leader;

import io.paddock.ratis.util.DataQueue;

/**
 * Keeps append requests small, so that a follower on a slow link flushes and applies entries as they arrive, and a broken
 * connection loses little. Ratis has one limit for both the largest entry and the largest request.
 */
final class RequestSize {
    /** Two seconds at 1 Mbit/s. Several requests are in flight, so a fast link stays busy. */
    private static final int FULL_BYTES = 256 << 10;

    private RequestSize() {}

    /** Adds an entry to a request if it fits. Returns whether the appender should offer another one. */
    static <E> boolean offerUntilFull(DataQueue<E> request, E entry) {
        return request.offer(entry) && request.getNumBytes() < FULL_BYTES;
    }
}
