package io.paddock.server.client.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Spaces the requests of all clients under one limit evenly. Thread-safe. */
public final class Pace {
    /** The longest wait. So a changed limit applies to every connection within this time, without waking it. */
    public static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** A request counts once more for each so many bytes, so that large values and transactions are slowed too. */
    private static final int REQUEST_BYTES = 4096;

    /** Unused time that clients may make up for, because timers are late. */
    private static final long CREDIT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Clients are at the limit if they use this share of it. They lose some turns to their own pauses. */
    private static final double FULL_SHARE = 0.8;

    private final ClientLimit limit;
    private final LongConsumer whenFull;

    /** The time that the requests since {@link #countedSinceNanos} have taken from the limit. */
    @GuardedBy("this")
    private long usedNanos;

    @GuardedBy("this")
    private long countedSinceNanos;

    @GuardedBy("this")
    private long nextNanos;

    Pace(ClientLimit limit, long nowNanos) {
        this(limit, nowNanos, _ -> {});
    }

    /** @param whenFull gets the time after each second in which the clients were at the limit, and must not block */
    Pace(ClientLimit limit, long nowNanos, LongConsumer whenFull) {
        this.limit = limit;
        this.whenFull = whenFull;
        this.countedSinceNanos = nowNanos;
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
        long costNanos = TimeUnit.SECONDS.toNanos(1L + bytes / REQUEST_BYTES) / limit.rate();
        nextNanos = nowNanos + waitNanos + costNanos;
        count(costNanos, nowNanos);
        return Math.max(0, waitNanos);
    }

    @GuardedBy("this")
    private void count(long costNanos, long nowNanos) {
        long passedNanos = nowNanos - countedSinceNanos;
        if (passedNanos >= TimeUnit.SECONDS.toNanos(1)) {
            if (usedNanos >= FULL_SHARE * passedNanos) {
                whenFull.accept(nowNanos);
            }
            usedNanos = 0;
            countedSinceNanos = nowNanos;
        }
        usedNanos += costNanos;
    }

    /** Counts a request that cannot wait. Returns false instead if the next second is used up. */
    public synchronized boolean admit(int bytes, long nowNanos) {
        return nextNanos - nowNanos < WAIT_NANOS_MAX && reserve(bytes, nowNanos) < WAIT_NANOS_MAX;
    }
}
