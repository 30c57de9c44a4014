package io.paddock.server.client;

import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the total size of large requests in progress (ZooKeeper 3.9.5's {@code largeRequestMaxBytes}). A client that
 * exceeds the limit is disconnected. Thread-safe.
 */
public final class LargeRequests {

    private final int threshold;
    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();
    private final ServerStatistics statistics;

    /**
     * @param threshold longer requests are large; -1 if none are
     *
     * @param bytesMax the total size of large requests in progress
     * @param statistics counts the refusals
     */
    public LargeRequests(int threshold, long bytesMax, ServerStatistics statistics) {
        this.statistics = statistics;
        this.threshold = threshold;
        this.bytesMax = bytesMax;
    }

    /** Returns whether a request of this length is large. */
    boolean isLarge(int length) {
        return threshold >= 0 && length > threshold;
    }

    /** Returns whether a large request of this length is within the limit. */
    boolean hasRoom(int length) {
        return bytes.get() + length <= bytesMax;
    }

    /** Adds a large request. Returns false if it exceeds the limit. */
    boolean admit(int length) {
        if (bytes.addAndGet(length) <= bytesMax) {
            return true;
        }
        bytes.addAndGet(-length);
        statistics.count(Counter.LARGE_REQUESTS_REJECTED);
        return false;
    }

    /** Called when large requests of this total length were answered, or will not be. */
    void done(long length) {
        bytes.addAndGet(-length);
    }

    /** Counts a client that was disconnected before its request was read. */
    void refuse() {
        statistics.count(Counter.LARGE_REQUESTS_REJECTED);
    }
}
