package io.paddock.server.ensemble.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.command.Setback;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time that the leader writes into log entries. Znodes get their times from it. Thread-safe.
 *
 * <p>If the log's time is ahead of the clock, it goes back to it. That needs a gap of more than
 * a tick, and a clock that another server confirms. Otherwise the log's time runs 10 % slower than real time until they meet,
 * because replicas would let it stand.
 *
 * <p>If the log's time is behind, it follows the clock at once.
 */
final class LogClock {

    private static final Logger LOG = LoggerFactory.getLogger(LogClock.class);
    /** While the log is ahead, one part in this many of real time is left out. */
    private static final int SLOWDOWN = 10;

    private final LongSupplier clockMs;
    private final LongSupplier nanos;
    private final long toleranceMs;
    private final BooleanSupplier isConfirmed;

    /** A moment in the log's time, and the same moment on the monotonic clock. */
    @GuardedBy("this")
    private long baseMs;

    @GuardedBy("this")
    private long baseNanos;

    /**
     * Creates a clock that is not running.
     *
     * @param clockMs the ensemble's wall clock, in ms since 1970
     * @param nanos a monotonic clock, such as {@link System#nanoTime}
     * @param toleranceMs smaller jumps are ignored
     * @param isConfirmed see {@link ServerClocks#isConfirmed}
     */
    LogClock(LongSupplier clockMs, LongSupplier nanos, long toleranceMs, BooleanSupplier isConfirmed) {
        this.isConfirmed = isConfirmed;
        this.clockMs = clockMs;
        this.nanos = nanos;
        this.toleranceMs = toleranceMs;
    }

    /**
     * Called when this server becomes the leader.
     *
     * @param lastMs the latest time in the log
     */
    synchronized void lead(long lastMs) {
        ClockPair read = ClockPair.read(clockMs, nanos);
        long clock = read.clockMs();
        baseMs = Math.max(lastMs, clock);
        baseNanos = read.nanos();
        if (lastMs - clock > toleranceMs && !mayGoBack(lastMs - clock)) {
            LOG.warn(
                    "the time in the log is {} s ahead of the clock, because an earlier leader's clock was"
                            + " ahead. New znodes get future times until the gap closes, at 6 minutes per hour. Check the"
                            + " clocks of all servers",
                    TimeUnit.MILLISECONDS.toSeconds(lastMs - clock));
        }
    }

    /** Returns the time for the next entry. */
    synchronized long nowMs() {
        ClockPair read = ClockPair.read(clockMs, nanos);
        long now = read.nanos();
        long elapsedMs = TimeUnit.NANOSECONDS.toMillis(now - baseNanos);
        long clock = read.clockMs();
        long slowMs = baseMs + elapsedMs - elapsedMs / SLOWDOWN;
        if (clock < slowMs) {
            if (!mayGoBack(slowMs - clock)) {
                return slowMs;
            }
            LOG.warn(
                    "the time in the log goes back by {} s to that of the clock; znodes keep the times that they have"
                            + ". Check the clocks of all servers",
                    TimeUnit.MILLISECONDS.toSeconds(slowMs - clock));
        }
        long leapMs = clock - baseMs - elapsedMs;
        if (leapMs > toleranceMs) {
            LOG.warn(
                    "the clock jumped {} s ahead; TTL znodes do not expire early because of this",
                    TimeUnit.MILLISECONDS.toSeconds(leapMs));
        }
        baseMs = clock;
        baseNanos = now;
        return clock;
    }

    private boolean mayGoBack(long gapMs) {
        return gapMs > Math.max(toleranceMs, Setback.IGNORED_MS) && isConfirmed.getAsBoolean();
    }
}
