package io.paddock.command;

import java.util.ArrayList;
import java.util.List;

/**
 * The jumps of the log's time, which give the {@link SteadyTime} at which a znode was written. A znode's time alone does
 * not, because the log passes some times twice. Its zxid tells between which jumps it was written.
 *
 * <p>Invariant: {@link #writtenMs} is never too early by more than {@link #JUMP_MS}. Whatever this table forgets makes
 * znodes look younger.
 *
 * @param run that of the last entry, or 0 if no entry had a steady time
 * @param skewMs the time of the log minus the steady time, since the last jump
 * @param periods what came before that jump, the oldest first
 */
public record ClockHistory(long run, long skewMs, List<Period> periods) {
    /** That of a log without steady times. */
    public static final ClockHistory NONE = new ClockHistory(0, 0, List.of());

    /** A change of the skew is recorded once it has added up to more than this. */
    public static final long JUMP_MS = 250;

    static final int PERIODS_MAX = 32;

    /**
     * The transactions between two jumps.
     *
     * @param skewMs the lowest skew among them
     * @param doubtMs a time up to this one may come from a wrong clock, and counts as this one
     * @param endMs the steady time at which the period has ended
     */
    public record Period(long lastZxid, long skewMs, long doubtMs, long endMs) {
        private Period mergedWith(Period next) {
            return new Period(
                    next.lastZxid, Math.min(skewMs, next.skewMs), Math.max(doubtMs, next.doubtMs), next.endMs);
        }
    }

    public ClockHistory {
        periods = List.copyOf(periods);
    }

    /** Returns whether the entries have steady times. */
    public boolean isKnown() {
        return run > 0;
    }

    /**
     * Returns the history after an entry.
     *
     * @param timeMs the time of the log after it
     * @param lastZxid the last transaction before it
     * @param doubtMs see {@link ClusterMetadata#doubtfulUntilMs}; needed only for the first steady time
     */
    public ClockHistory after(Entry entry, long timeMs, long lastZxid, long doubtMs) {
        SteadyTime steady = entry.steady();
        if (!steady.isKnown()) {
            return this;
        }
        long nextSkewMs = timeMs - steady.ms();
        if (!isKnown()) {
            return new ClockHistory(
                    steady.run(), nextSkewMs, List.of(new Period(lastZxid, nextSkewMs, doubtMs, steady.ms())));
        }
        boolean restores = ControlCodec.hasRestore(entry);
        if (Math.abs(nextSkewMs - skewMs) <= JUMP_MS && !restores && !ControlCodec.hasClockDoubt(entry)) {
            return steady.run() == run ? this : new ClockHistory(steady.run(), skewMs, periods);
        }
        List<Period> all = new ArrayList<>(periods);
        all.add(new Period(lastZxid, skewMs, 0, steady.ms()));
        // The zxids in a backup can be those of another ensemble, so its znodes can belong to any period.
        while (all.size() > (restores ? 1 : PERIODS_MAX)) {
            mergeClosest(all);
        }
        return new ClockHistory(steady.run(), nextSkewMs, all);
    }

    /** Forgets the smallest jump, which delays a TTL by no more than its size. */
    private static void mergeClosest(List<Period> all) {
        int closest = 1;
        for (int i = 2; i < all.size(); i++) {
            closest = jumpBefore(i, all) < jumpBefore(closest, all) ? i : closest;
        }
        all.set(closest - 1, all.get(closest - 1).mergedWith(all.remove(closest)));
    }

    private static long jumpBefore(int index, List<Period> all) {
        return Math.abs(all.get(index).skewMs() - all.get(index - 1).skewMs());
    }

    /** Returns the latest steady time at which the transaction with this zxid and time can have happened. */
    public long writtenMs(long zxid, long timeMs) {
        for (Period period : periods) {
            if (zxid <= period.lastZxid()) {
                return Math.min(Math.max(timeMs, period.doubtMs()) - period.skewMs(), period.endMs());
            }
        }
        return timeMs - skewMs;
    }

    /** Returns whether all entries after the state with this zxid have steady times and the present skew. */
    public boolean isSteadyAfter(long zxid) {
        return isKnown() && periods.getLast().lastZxid() < zxid;
    }
}
