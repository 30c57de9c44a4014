package io.paddock.server.admin.past;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the transaction for a time in a log that a wrong clock has written to. Owned by one thread.
 *
 * <p>Where the time goes back, a clock was either ahead before that point, or behind after it. A wrong stretch lies between that
 * point and a step forward of similar size. A log that is ahead of the present clock counts as one that goes back at its end.
 */
final class Timeline {
    /** Smaller errors of a clock are tolerated. */
    static final long CLOCK_ERROR_MS = 60_000;

    private final long wantedMs;
    private final List<Stretch> stretches = new ArrayList<>();
    private long zxid;

    /** The first and the last transaction that can have been the latest one at the wanted time. */
    record Candidates(long firstZxid, long lastZxid) {}

    /** A part of the log in which the time does not go back. */
    private static final class Stretch {
        private final long firstMs;
        private long lastMs;
        private long lastZxid;

        /** The last transaction before the time passes the wanted one. */
        private long reachedZxid;

        private boolean hasPassed;

        /** The longest step forward after the one that has passed the wanted time. */
        private long laterStepMs;

        /** The last transaction before a step that has undone the way back to this stretch, if that came after the wanted time. */
        private long undoneZxid = -1;

        Stretch(long firstMs, long beforeZxid) {
            this.firstMs = firstMs;
            lastMs = firstMs;
            lastZxid = beforeZxid;
            reachedZxid = beforeZxid;
        }
    }

    Timeline(long wantedMs) {
        this.wantedMs = wantedMs;
    }

    /** Takes the next transaction, or the state at which the replay begins. */
    void add(long nextZxid, long timeMs) {
        if (stretches.isEmpty() || timeMs < last().lastMs - CLOCK_ERROR_MS) {
            stretches.add(new Stretch(timeMs, zxid));
        }
        Stretch stretch = last();
        long stepMs = timeMs - stretch.lastMs;
        if (stretch.hasPassed) {
            stretch.laterStepMs = Math.max(stretch.laterStepMs, stepMs);
        }
        if (stretches.size() > 1 && timeMs > wantedMs) {
            long leftMs = stretches.get(stretches.size() - 2).lastMs;
            if (stretch.lastMs < leftMs && timeMs >= leftMs && isSimilar(stepMs, leftMs - stretch.firstMs)) {
                stretch.undoneZxid = zxid;
            }
        }
        stretch.hasPassed |= timeMs > wantedMs;
        zxid = nextZxid;
        stretch.reachedZxid = stretch.hasPassed ? stretch.reachedZxid : zxid;
        stretch.lastZxid = zxid;
        stretch.lastMs = Math.max(stretch.lastMs, timeMs);
    }

    private Stretch last() {
        return stretches.get(stretches.size() - 1);
    }

    /** The downtime around a wrong start makes the two steps differ. */
    private static boolean isSimilar(long forwardMs, long backMs) {
        return forwardMs >= backMs / 2;
    }

    /** Returns the candidates after the last transaction, or nothing if the times in the log can be taken as they are. */
    Optional<Candidates> finish(long nowMs) {
        if (stretches.isEmpty() || wantedMs > nowMs + CLOCK_ERROR_MS) {
            return Optional.empty();
        }
        if (nowMs < last().lastMs - CLOCK_ERROR_MS) {
            add(zxid, nowMs);
        }
        if (stretches.size() == 1) {
            return Optional.empty();
        }
        int index = stretches.size() - 1;
        while (index > 0 && stretches.get(index).firstMs > wantedMs) {
            index--;
        }
        Stretch stretch = stretches.get(index);
        long firstZxid = stretch.reachedZxid;
        long lastZxid = stretch.reachedZxid;
        if (stretch.undoneZxid >= 0) {
            firstZxid = stretches.get(index - 1).reachedZxid;
            lastZxid = Math.max(lastZxid, stretch.undoneZxid);
        }
        if (index + 1 < stretches.size()
                && !isSimilar(stretch.laterStepMs, stretch.lastMs - stretches.get(index + 1).firstMs)) {
            lastZxid = stretch.lastZxid;
        }
        return Optional.of(new Candidates(firstZxid, lastZxid));
    }
}
