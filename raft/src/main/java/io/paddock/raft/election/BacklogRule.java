package io.paddock.raft.election;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides whether this server's disk cannot keep up. Its <i>backlog</i> is the committed entries that are not on this
 * disk, so a quorum without this server is ahead of it.
 *
 * <p>The server neither leads nor serves while the backlog is older than the progress timeout on a leader, or twice that
 * timeout elsewhere. Twice the time that the quorum took adds to both limits, so that equally slow disks depose nobody.
 *
 * <p>A backlog is large at 8 MiB, or at a 32nd of the heap if that is less. A leader with a large backlog resigns after
 * 0.4 s. At twice that size, commits wait for its disk, so that its stop does not take ever longer.
 *
 * <p>Moving the leadership to a faster disk could not replace the backlog: that needs seconds of evidence, and helps
 * neither with a short stall nor the clients of a follower.
 *
 * <p>Has no clock: the caller reports how much time has passed. Not thread-safe.
 */
final class BacklogRule {
    /** How long a leader may have a large backlog. At its limit, all writes wait for this disk. */
    static final long LARGE_MS = 400;

    /** Only the oldest are judged, so a disk that stands for hours needs no more. */
    private static final int ARRIVALS_MAX = 1_024;

    private static final long NOT_YET = -1;

    private final Deque<Arrival> arrivals = new ArrayDeque<>();
    private long nowMs;
    private long largeMs;
    private long flushed;
    private boolean isExceeded;

    /**
     * The facts at one moment.
     *
     * @param last the end of this server's log
     * @param isLarge whether the unflushed entries take half of the memory that they may
     */
    record View(boolean leads, long last, long flushed, long committed, boolean isLarge) {}

    /** The entries that were appended between two looks. */
    private static final class Arrival {
        private final long first;
        private final long last;
        private final long appendedMs;
        private long committedMs = NOT_YET;

        Arrival(long first, long last, long appendedMs) {
            this.first = first;
            this.last = last;
            this.appendedMs = appendedMs;
        }
    }

    /**
     * Returns whether this server should neither lead nor serve.
     *
     * @param stepMs the time since the last call in which this process has run
     * @param limitMs how much later than a quorum it may flush an entry, in addition to twice the time that the quorum took
     */
    boolean look(View view, long stepMs, long limitMs) {
        nowMs += stepMs;
        note(view);
        boolean hasMoved = view.flushed() != flushed;
        flushed = view.flushed();
        if (view.committed() <= flushed || arrivals.isEmpty() || arrivals.getFirst().committedMs == NOT_YET) {
            largeMs = 0;
            isExceeded = false;
            return false;
        }
        Arrival oldest = arrivals.getFirst();
        long allowedMs = 2 * (oldest.committedMs - oldest.appendedMs);
        long lateMs = nowMs - oldest.committedMs - allowedMs;
        largeMs = view.isLarge() ? largeMs + stepMs : 0;
        if (lateMs >= limitMs || (view.leads() && largeMs - allowedMs >= LARGE_MS)) {
            isExceeded = true;
        } else if (hasMoved && lateMs < limitMs / 2 && !view.isLarge()) {
            isExceeded = false;
        }
        return isExceeded;
    }

    private void note(View view) {
        // A new leader can truncate the log.
        arrivals.removeIf(arrival -> arrival.last <= view.flushed() || arrival.last > view.last());
        long known = arrivals.isEmpty() ? view.flushed() : arrivals.getLast().last;
        if (view.last() > known && arrivals.size() < ARRIVALS_MAX) {
            arrivals.add(new Arrival(known + 1, view.last(), nowMs));
        }
        for (Arrival arrival : arrivals) {
            if (arrival.committedMs == NOT_YET && view.committed() >= Math.max(arrival.first, view.flushed() + 1)) {
                arrival.committedMs = nowMs;
            }
        }
    }
}
