package io.paddock.server.ensemble.leader;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** One moment on a wall clock and on the monotonic clock. */
record ClockPair(long clockMs, long nanos) {
    private static final long READING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    /** Reads again if the process has paused between the two clocks, because that would look like a jump. */
    static ClockPair read(LongSupplier clockMs, LongSupplier nanos) {
        while (true) {
            long before = nanos.getAsLong();
            long nowMs = clockMs.getAsLong();
            if (nanos.getAsLong() - before <= READING_NANOS_MAX) {
                return new ClockPair(nowMs, before);
            }
        }
    }

    /** Returns a reading of the monotonic clock in ms. */
    static long toMs(long nanos) {
        return Math.floorDiv(nanos, TimeUnit.MILLISECONDS.toNanos(1));
    }

    long monotonicMs() {
        return toMs(nanos);
    }
}
