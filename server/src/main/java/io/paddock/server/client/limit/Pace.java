package io.paddock.server.client.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.TimeUnit;

/** Spaces the requests of all clients under one limit evenly. Thread-safe. */
public final class Pace {
    /** The longest wait. So a changed limit applies to every connection within this time, without waking it. */
    public static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** A request counts once more for each so many bytes, so that large values and transactions are slowed too. */
    private static final int REQUEST_BYTES = 4096;

    /** Unused time that clients may make up for, because timers are late. */
    private static final long CREDIT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final ClientLimit limit;

    @GuardedBy("this")
    private long nextNanos;

    Pace(ClientLimit limit, long nowNanos) {
        this.limit = limit;
        this.nextNanos = nowNanos;
    }

    /** Returns the limit. */
    public ClientLimit limit() {
        return limit;
    }

    /** Counts a request, and returns how long it must wait. */
    public synchronized long reserve(int bytes, long nowNanos) {
        if (limit.isBlock()) {
            return WAIT_NANOS_MAX;
        }
        long waitNanos = Math.max(-CREDIT_NANOS, Math.min(WAIT_NANOS_MAX, nextNanos - nowNanos));
        nextNanos = nowNanos + waitNanos + TimeUnit.SECONDS.toNanos(1L + bytes / REQUEST_BYTES) / limit.rate();
        return Math.max(0, waitNanos);
    }

    /** Counts a request that cannot wait. Returns false instead if the next second is used up. */
    public synchronized boolean admit(int bytes, long nowNanos) {
        return nextNanos - nowNanos < WAIT_NANOS_MAX && reserve(bytes, nowNanos) < WAIT_NANOS_MAX;
    }
}
