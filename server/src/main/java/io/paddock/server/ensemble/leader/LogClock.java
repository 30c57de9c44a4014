package io.paddock.server.ensemble.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.command.ClusterMetadata;
import io.paddock.command.ClusterMetadata.RestoreOutcome;
import io.paddock.command.Setback;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time that the leader writes into log entries. The times and ages of znodes depend on it. Thread-safe.
 *
 * <p>If the log's time is ahead of the clock, it goes back to it. That needs a gap of more than
 * a tick, and a clock that another server confirms. Otherwise the log's time runs 10 % slower than real time until they meet,
 * because replicas would let it stand.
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
    private final BooleanSupplier isConfirmed;
    private final Supplier<ClusterMetadata> metadata;

    /** A moment in the log's time, and the same moment on the monotonic clock. */
    @GuardedBy("this")
    private long baseMs;

    @GuardedBy("this")
    private long baseNanos;

    @GuardedBy("this")
    private final Deque<Leap> leaps = new ArrayDeque<>();

    /** When this server has last become the leader, set the time back, or noticed a restore. */
    @GuardedBy("this")
    private long settledNanos;

    @GuardedBy("this")
    private RestoreOutcome lastRestore = new RestoreOutcome(-1, false);

    /** A jump of the clock to {@code toMs} that skipped {@code byMs}. */
    private record Leap(long toMs, long byMs) {}

    /**
     * Creates a clock that is not running.
     *
     * @param clockMs the ensemble's wall clock, in ms since 1970
     * @param nanos a monotonic clock, such as {@link System#nanoTime}
     * @param toleranceMs smaller jumps are ignored
     * @param isConfirmed see {@link ServerClocks#isConfirmed}
     */
    public LogClock(
            LongSupplier clockMs,
            LongSupplier nanos,
            long toleranceMs,
            BooleanSupplier isConfirmed,
            Supplier<ClusterMetadata> metadata) {
        this.isConfirmed = isConfirmed;
        this.metadata = metadata;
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
        settledNanos = baseNanos;
        lastRestore = metadata.get().lastRestore();
        // Another leader has undone these.
        long latestMs = baseMs;
        leaps.removeIf(leap -> leap.toMs() > latestMs);
        if (lastMs - clock > toleranceMs && !mayGoBack(lastMs - clock)) {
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
            if (!mayGoBack(slowMs - clock)) {
                return slowMs;
            }
            LOG.warn(
                    "the time in the log goes back by {} s to that of the clock; znodes keep the times that they have",
                    TimeUnit.MILLISECONDS.toSeconds(slowMs - clock));
            undoLeaps(baseMs + elapsedMs - clock, clock);
            settledNanos = now;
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

    private boolean mayGoBack(long gapMs) {
        return gapMs > Math.max(toleranceMs, Setback.IGNORED_MS) && isConfirmed.getAsBoolean();
    }

    @GuardedBy("this")
    private void undoLeaps(long backMs, long toMs) {
        long leftMs = backMs;
        Deque<Leap> kept = new ArrayDeque<>();
        while (!leaps.isEmpty()) {
            Leap leap = leaps.removeLast();
            long undoneMs = Math.min(leftMs, leap.byMs());
            leftMs -= undoneMs;
            if (leap.byMs() - undoneMs > toleranceMs) {
                kept.addFirst(new Leap(Math.min(leap.toMs(), toMs), leap.byMs() - undoneMs));
            }
        }
        leaps.addAll(kept);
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
     * Returns how long ago a moment in the log's time was, at least. Leaves out the jumps that this server has noticed as the
     * leader, and counts from the correction for a time that a wrong clock may have written.
     */
    public synchronized long ageMs(long momentMs) {
        long nowMs = nowMs();
        ClusterMetadata known = metadata.get();
        // A backup brings the times of another clock.
        if (!known.lastRestore().equals(lastRestore)) {
            lastRestore = known.lastRestore();
            settledNanos = nanos.getAsLong();
        }
        long settledMs = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - settledNanos);
        if (momentMs > nowMs + Setback.IGNORED_MS) {
            return settledMs;
        }
        long ageMs = nowMs - afterLeaps(momentMs);
        Setback setback = known.setback();
        if (setback.repeats(momentMs) && nowMs >= setback.fromMs()) {
            return Math.min(ageMs, setback.returnedMs() == 0 ? settledMs : nowMs - afterLeaps(setback.returnedMs()));
        }
        return ageMs;
    }

    @GuardedBy("this")
    private long afterLeaps(long momentMs) {
        long shiftedMs = momentMs;
        for (Leap leap : leaps) {
            if (shiftedMs < leap.toMs()) {
                shiftedMs = Math.min(leap.toMs(), shiftedMs + leap.byMs());
            }
        }
        return shiftedMs;
    }
}
