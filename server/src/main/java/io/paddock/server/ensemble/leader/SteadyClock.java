package io.paddock.server.ensemble.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.command.ClockHistory;
import io.paddock.command.Setback;
import io.paddock.command.SteadyTime;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * This server's copy of the ensemble's {@link SteadyTime}. Thread-safe.
 *
 * <p>A monotonic clock starts anew with its machine, so the servers pass the count on. Each takes it from another one,
 * follows the leader's, and continues it when it leads. A jump between two terms thus shows like any other. A leader
 * without a count begins a new run. Only if most servers say that they lack it too, it takes the time since the last entry
 * from the wall clock. Otherwise that time does not count.
 *
 * <p>The monotonic clock of a suspended machine stands, which looks like a jump forwards. Other servers may then be ahead of
 * the leader's count, and would end TTLs early. So such a jump begins a new run too, and the count of an earlier run
 * is only an upper limit. So does a jump backwards that may hide a suspension.
 *
 * <p>Both clocks of a paused virtual machine stand, so a leader may not notice that its count has missed some time. It has
 * stayed the leader only if a quorum has stood with it, and the other servers have been without a leader meanwhile. So a server
 * that finds a leader takes the lowest count of its run, until that leader has told it its own.
 */
final class SteadyClock {
    /** The upper bits of a run are its term, so that no two leaders choose the same number. */
    private static final int TERM_SHIFT = 20;

    /** A slower answer does not tell the time well enough. */
    static final long ANSWER_MS_MAX = 1_000;

    private final LongSupplier monotonicMs;
    private final BooleanSupplier mayHaveStood;
    private final Runnable onDoubt;

    /** 0 while this server has no count. */
    @GuardedBy("this")
    private long run;

    /** The steady time minus this server's monotonic clock. */
    @GuardedBy("this")
    private long offsetMs;

    @GuardedBy("this")
    private long term;

    @GuardedBy("this")
    private boolean hasHeardMost;

    @GuardedBy("this")
    private boolean isUnconfirmed;

    /** Whether this leader has compared its count with the log. */
    @GuardedBy("this")
    private boolean isContinued;

    /** The skew of this leader's last reading. */
    @GuardedBy("this")
    private long skewMs;

    /**
     * @param mayHaveStood whether the monotonic clock may have missed some time, see {@link Suspensions}
     * @param onDoubt runs if the clock may have gone back by an amount that the steady time does not show
     */
    SteadyClock(LongSupplier monotonicMs, BooleanSupplier mayHaveStood, Runnable onDoubt) {
        this.monotonicMs = monotonicMs;
        this.mayHaveStood = mayHaveStood;
        this.onDoubt = onDoubt;
    }

    /** Returns this server's count, or {@link SteadyTime#NONE}. */
    synchronized SteadyTime now() {
        return at(monotonicMs.getAsLong());
    }

    /** Returns the same for a reading of this server's monotonic clock. */
    synchronized SteadyTime at(long readMs) {
        return run == 0 ? SteadyTime.NONE : new SteadyTime(run, readMs + offsetMs);
    }

    /** Notes that this count may be ahead of the leader's. */
    synchronized void unconfirm() {
        isUnconfirmed = true;
    }

    /** Returns whether no leader has reported its count since {@link #unconfirm}. */
    synchronized boolean isUnconfirmed() {
        return isUnconfirmed;
    }

    /**
     * Takes the count that another server has just reported. That of the leader replaces even a later run, which a
     * deposed leader can have begun.
     *
     * @param askedMs when this server sent its request, on its monotonic clock
     * @param loggedRun the run of the last applied entry
     */
    synchronized void hear(SteadyTime reported, long askedMs, boolean isFromLeader, long loggedRun) {
        long answeredMs = monotonicMs.getAsLong();
        long currentRun = Math.max(1, loggedRun);
        boolean isBetter = (isFromLeader && reported.run() >= currentRun)
                ? reported.run() != run
                : run < currentRun && reported.run() > run;
        if (isBetter) {
            run = reported.run();
            offsetMs = reported.ms() - answeredMs;
        } else if (reported.run() == run && isFromLeader) {
            offsetMs = Math.clamp(offsetMs, reported.ms() - answeredMs, reported.ms() - askedMs);
        } else if (reported.run() == run && isUnconfirmed) {
            offsetMs = Math.min(offsetMs, reported.ms() - askedMs);
        }
        isUnconfirmed &= !(isFromLeader && reported.run() == run);
    }

    /**
     * Called when this server becomes the leader.
     *
     * @param haveMostAnswered whether most servers have just reported their counts, with the previous leader if one is known
     */
    synchronized void lead(long newTerm, boolean haveMostAnswered) {
        term = newTerm;
        hasHeardMost = haveMostAnswered;
        isUnconfirmed = false;
        isContinued = false;
    }

    /**
     * Returns the steady time for the leader's next entry.
     *
     * @param timeMs the time of that entry
     * @param readMs the monotonic clock just before that time was read
     * @param lastMs the time of the last applied entry
     */
    synchronized SteadyTime next(long timeMs, long readMs, ClockHistory history, long lastMs) {
        if (!isContinued) {
            continueLog(timeMs, readMs, history, lastMs);
        }
        long steadyMs = readMs + offsetMs;
        long jumpMs = timeMs - steadyMs - skewMs;
        if (jumpMs > Setback.IGNORED_MS || (jumpMs < -Setback.IGNORED_MS && mayHaveStood.getAsBoolean())) {
            beginRun(history);
        }
        skewMs = timeMs - steadyMs;
        return new SteadyTime(run, steadyMs);
    }

    @GuardedBy("this")
    private void continueLog(long timeMs, long readMs, ClockHistory history, long lastMs) {
        long steadyMs = readMs + offsetMs;
        if (run == 0 || run < history.run()) {
            long guessedMs = timeMs - history.skewMs();
            if (run > 0 && steadyMs - guessedMs > Setback.IGNORED_MS) {
                onDoubt.run();
            }
            if (run > 0) {
                steadyMs = Math.min(steadyMs, guessedMs);
            } else {
                steadyMs = (hasHeardMost || !history.isKnown()) ? guessedMs : lastMs - history.skewMs();
            }
            beginRun(history);
        }
        if (history.isKnown()) {
            steadyMs = Math.max(steadyMs, lastMs - history.skewMs() - ClockHistory.JUMP_MS);
        }
        offsetMs = steadyMs - readMs;
        skewMs = history.skewMs();
        isContinued = true;
    }

    @GuardedBy("this")
    private void beginRun(ClockHistory history) {
        run = Math.max(term << TERM_SHIFT, Math.max(run, history.run()) + 1);
    }
}
