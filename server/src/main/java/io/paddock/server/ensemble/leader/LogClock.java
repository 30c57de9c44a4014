package io.paddock.server.ensemble.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time that the leader writes into log entries. The times and ages of znodes depend on it. Thread-safe.
 *
 * <p>All replicas use the latest time in the log as the current time. So if a leader's clock was ahead, time would
 * stop under the next leaders. To avoid this, the log's time always advances: while it is ahead of the clock, it
 * runs 10 % slower than real time. Only the leader decides this, so it works with replicas of every release.
 *
 * <p>If the log's time is behind, it follows the clock at once. Such a jump does not make any znode older for {@link
 * #ageMs}.
 */
public final class LogClock {

    private static final Logger LOG = LoggerFactory.getLogger(LogClock.class);
    /** While the log is ahead, one part in this many of real time is left out. */
    private static final int SLOWDOWN = 10;

    private static final int LEAPS_MAX = 16;

    private final LongSupplier clockMs;
    private final LongSupplier nanos;
    private final long toleranceMs;

    /** A moment in the log's time, and the same moment on the monotonic clock. */
    @GuardedBy("this")
    private long baseMs;

    @GuardedBy("this")
    private long baseNanos;

    @GuardedBy("this")
    private final Deque<Leap> leaps = new ArrayDeque<>();

    /** A jump of the clock to {@code toMs} that skipped {@code byMs}. */
    private record Leap(long toMs, long byMs) {}

    /**
     * Creates a clock that is not running.
     *
     * @param clockMs the ensemble's wall clock, in ms since 1970
     * @param nanos a monotonic clock, such as {@link System#nanoTime}
     * @param toleranceMs smaller jumps are ignored
     */
    public LogClock(LongSupplier clockMs, LongSupplier nanos, long toleranceMs) {
        this.clockMs = clockMs;
        this.nanos = nanos;
        this.toleranceMs = toleranceMs;
    }

    /**
     * Called when this server becomes the leader.
     *
     * @param lastMs the latest time in the log
     */
    public synchronized void lead(long lastMs) {
        long clock = clockMs.getAsLong();
        baseMs = Math.max(lastMs, clock);
        baseNanos = nanos.getAsLong();
        if (lastMs - clock > toleranceMs) {
            LOG.warn(
                    "the time in the log is {} s ahead of the clock, because an earlier leader's clock was"
                            + " ahead. New znodes get future times until the gap closes, at 6 minutes per hour. Check the"
                            + " clocks of all servers",
                    TimeUnit.MILLISECONDS.toSeconds(lastMs - clock));
        }
    }

    /** Returns the time for the next entry. */
    public synchronized long nowMs() {
        long now = nanos.getAsLong();
        long elapsedMs = TimeUnit.NANOSECONDS.toMillis(now - baseNanos);
        long clock = clockMs.getAsLong();
        long slowMs = baseMs + elapsedMs - elapsedMs / SLOWDOWN;
        if (clock < slowMs) {
            return slowMs;
        }
        long leapMs = clock - baseMs - elapsedMs;
        if (leapMs > toleranceMs) {
            LOG.warn(
                    "the clock jumped {} s ahead; TTL znodes do not expire early because of this",
                    TimeUnit.MILLISECONDS.toSeconds(leapMs));
            remember(new Leap(clock, leapMs));
        }
        baseMs = clock;
        baseNanos = now;
        return clock;
    }

    @GuardedBy("this")
    private void remember(Leap leap) {
        leaps.addLast(leap);
        if (leaps.size() > LEAPS_MAX) {
            Leap oldest = leaps.removeFirst();
            Leap next = leaps.removeFirst();
            leaps.addFirst(new Leap(next.toMs(), oldest.byMs() + next.byMs()));
        }
    }

    /**
     * Returns how long ago a moment in the log's time was. Leaves out the jumps that this server has noticed as the
     * leader.
     */
    public synchronized long ageMs(long momentMs) {
        long ageMs = nowMs() - momentMs;
        for (Leap leap : leaps) {
            if (momentMs < leap.toMs()) {
                ageMs -= leap.byMs();
            }
        }
        return ageMs;
    }
}
