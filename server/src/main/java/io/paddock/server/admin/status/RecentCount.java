package io.paddock.server.admin.status;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Tells from periodic readings of a counter whether its event has occurred lately. Thread-safe. */
final class RecentCount {
    private final LongSupplier counter;
    private final long withinNanos;

    @GuardedBy("this")
    private long last;

    @GuardedBy("this")
    private OptionalLong risenNanos = OptionalLong.empty();

    RecentCount(LongSupplier counter, Duration within) {
        this.counter = counter;
        this.withinNanos = within.toNanos();
    }

    /** Reads the counter, which an operator may have reset since the last reading. */
    synchronized boolean hasRisen(long nowNanos) {
        long count = counter.getAsLong();
        if (count != last && count > 0) {
            risenNanos = OptionalLong.of(nowNanos);
        }
        last = count;
        return risenNanos.isPresent() && nowNanos - risenNanos.getAsLong() < withinNanos;
    }
}
