package io.paddock.server.ensemble.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.command.Setback;
import java.util.function.Supplier;

/**
 * Adds up the forward jumps of this server's own clock, each of which may have been a suspension of its machine. The log
 * shows a smaller jump if the ensemble's time goes back at the same moment. Thread-safe.
 */
final class Suspensions {
    private final Supplier<ClockPair> clock;

    /** The clock minus the monotonic clock, at the last look. */
    @GuardedBy("this")
    private long offsetMs;

    @GuardedBy("this")
    private long openMs;

    Suspensions(Supplier<ClockPair> clock) {
        this.clock = clock;
        this.offsetMs = offsetOf(clock.get());
    }

    private static long offsetOf(ClockPair now) {
        return now.clockMs() - now.monotonicMs();
    }

    /** Looks at the clock, and returns the sum of the jumps that are not settled. */
    synchronized long look() {
        long beforeMs = offsetMs;
        offsetMs = offsetOf(clock.get());
        if (offsetMs - beforeMs > Setback.IGNORED_MS) {
            openMs += offsetMs - beforeMs;
        }
        return openMs;
    }

    /** Forgets a result of {@link #look}, because the log has it, or the other servers' clocks have disproved it. */
    synchronized void settle(long ms) {
        openMs -= ms;
    }
}
