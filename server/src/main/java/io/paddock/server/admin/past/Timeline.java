package io.paddock.server.admin.past;

import io.paddock.command.ControlCodec;
import io.paddock.command.Entry;
import io.paddock.command.Setback;
import io.paddock.command.SteadyTime;
import io.paddock.server.ensemble.leader.Present;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tells when each entry of a log can have been written, if the present clock is correct. Owned by one thread.
 *
 * <p>The true time of an entry is its steady time plus the present skew, less the time for which the machines were
 * suspended since. Each later jump forwards can have been such a suspension, or a change of the clock. A jump of either
 * direction can hide a longer suspension, which its entry then names. The entry's own time stays possible too, because users
 * copy times from the log.
 *
 * <p>No steady time measures a stop of all servers, or the time between two entries before format 9. The clock counts
 * there, unless the log shows that it has jumped. The size of such a jump is unknown, so earlier entries lose that limit.
 */
final class Timeline {
    /** Clocks that differ by no more than this are the same. */
    private static final long TOLERANCE_MS = Setback.IGNORED_MS;

    private static final long UNLIMITED_MS = Long.MAX_VALUE / 4;

    /** The index that stands for the present. */
    private static final long PRESENT = Long.MAX_VALUE;

    private final List<Stretch> stretches = new ArrayList<>();
    /** What must be added to the times of each stretch, at least and at most, by its first index. */
    private final NavigableMap<Long, Range> errors = new TreeMap<>();

    /** The times from which the clock has gone back, and those that a server has reported. */
    private final NavigableSet<Long> peaksMs = new TreeSet<>();

    /** The skew of the first steady time. It is arbitrary, and no jump since the entries before it. */
    private long originMs;

    private long run;
    private long lastMs;

    /** From one number to another, including both. */
    record Range(long low, long high) {}

    /** Entries with the same skew, how they follow the earlier ones, and the longest suspension in between. */
    private record Stretch(long firstIndex, long skewMs, Link link, long suspendedMs) {}

    private enum Link {
        /** The steady time has measured it. */
        MEASURED,
        /** The wall clock has, so the earlier part may have ended with a correct clock, whatever came later. */
        TRUSTED,
        /** The clock has gone back, by at least as much as the log shows. */
        SET_BACK,
        /** The clock may have jumped in either direction. */
        UNKNOWN
    }

    /** Begins at a state, which counts as an entry. */
    Timeline(long index, long timeMs, SteadyTime steady) {
        stretches.add(new Stretch(index, steady.isKnown() ? timeMs - steady.ms() : 0, Link.MEASURED, 0));
        run = steady.run();
        lastMs = timeMs;
    }

    /** Takes the next entry. */
    void add(long index, Entry entry) {
        add(index, entry.timeMs(), entry.steady(), ControlCodec.suspendedMs(entry), ControlCodec.hasClockDoubt(entry));
        // A follower can report a jump forwards before the leader's time makes it.
        peaksMs.add(ControlCodec.doubtfulUntilMs(entry));
    }

    private void add(long index, long timeMs, SteadyTime steady, long suspendedMs, boolean isDoubtful) {
        long lastSkewMs = stretches.getLast().skewMs();
        if (run == 0 && steady.isKnown()) {
            originMs = timeMs - steady.ms() - lastSkewMs;
        }
        long skewMs = steady.isKnown() ? timeMs - steady.ms() - originMs : lastSkewMs;
        Link link = isDoubtful ? Link.UNKNOWN : linkTo(timeMs, steady, skewMs - lastSkewMs);
        boolean isSame = link == Link.MEASURED || (link == Link.TRUSTED && steady.run() == run);
        long jumpMs = skewMs - lastSkewMs;
        // The entries after a jump repeat its suspension until the first of them is applied.
        boolean isNews = Math.abs(jumpMs) > TOLERANCE_MS || (index == PRESENT && suspendedMs > 0);
        if (!isSame || isNews || Math.abs(jumpMs) > TOLERANCE_MS / 2) {
            long longestMs = isNews ? Math.max(jumpMs, suspendedMs) : 0;
            stretches.add(new Stretch(index, skewMs, link, longestMs));
        }
        run = steady.run();
        if (timeMs < lastMs - TOLERANCE_MS) {
            peaksMs.add(lastMs);
        }
        lastMs = timeMs;
    }

    private Link linkTo(long timeMs, SteadyTime steady, long jumpMs) {
        if (steady.isKnown() && steady.run() == run) {
            return Link.MEASURED;
        }
        if (timeMs < lastMs - TOLERANCE_MS || jumpMs < -TOLERANCE_MS) {
            return Link.SET_BACK;
        }
        // If the clock has been behind since it went back, this is where it was corrected at the latest.
        Long nextPeakMs = peaksMs.higher(lastMs + TOLERANCE_MS);
        return nextPeakMs != null && timeMs >= nextPeakMs - TOLERANCE_MS ? Link.UNKNOWN : Link.TRUSTED;
    }

    /** Ends the log. Returns whether all its times can be taken as they are. */
    boolean finish(Present present) {
        add(PRESENT, present.clockMs(), present.steady(), present.suspendedMs(), present.isDoubtful());
        long lowMs = stretches.getLast().skewMs();
        long highMs = lowMs;
        long suspendedMs = 0;
        boolean isExact = true;
        Link next = Link.MEASURED;
        for (Stretch stretch : stretches.reversed()) {
            long ownMs = stretch.skewMs();
            lowMs = next == Link.SET_BACK || next == Link.UNKNOWN
                    ? -UNLIMITED_MS
                    : Math.min(lowMs - suspendedMs, ownMs);
            highMs = switch (next) {
                case MEASURED -> highMs;
                case TRUSTED, SET_BACK -> Math.max(highMs, ownMs);
                case UNKNOWN -> UNLIMITED_MS;
            };
            Range error = new Range(
                    ownMs - lowMs > TOLERANCE_MS ? lowMs - ownMs : 0,
                    highMs - ownMs > TOLERANCE_MS ? highMs - ownMs : 0);
            errors.put(stretch.firstIndex(), error);
            isExact &= error.low() == 0 && error.high() == 0;
            next = stretch.link();
            suspendedMs = stretch.suspendedMs();
        }
        return isExact;
    }

    /** Returns the earliest and the latest moment of the entry with this index and time. Call {@link #finish} first. */
    Range moments(long index, long timeMs) {
        Range error = errors.floorEntry(index).getValue();
        return new Range(timeMs + error.low(), timeMs + error.high());
    }
}
