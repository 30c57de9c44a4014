package io.paddock.raft.election;

import io.paddock.raft.RaftTimeouts;
import io.paddock.raft.ReplacedLeader.Failure;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Decides whether the leader has failed, as far as this server knows. One server's verdict deposes nobody. With <i>T</i>
 * for {@link io.paddock.raft.RaftTimeouts#progressMs}, the leader has failed in two cases:
 *
 * <ul>
 *   <li>One of its two ports does not answer for <i>T</i> beyond the usual quarter tick. The first TLS handshake with a
 *       new leader gets a tick before it counts as silence, because all followers connect at once.
 *   <li>A write waits, and nothing is committed for <i>T</i>. That clock stops while this server fsyncs or applies, and
 *       restarts while a large write travels or the leader queues the events of an entry. The leader also gets twice the
 *       time that this server needed for the same entries.
 * </ul>
 *
 * <p>If both cases hold at once, half a tick suffices. Once three connections in a row have broken while the same write
 * waited, the peer port counts as unanswered until that write is applied. So a quorum of such followers replaces the
 * leader, even if its link has just recovered.
 *
 * <p>Idle voters have no evidence, so a follower alerts them after <i>T</i>/6. Each of them then tries a new connection,
 * and a write without effects that is longer than any packet. Both must succeed within <i>T</i> too.
 *
 * <p>The replaced leader gets no pre-vote for 2 <i>T</i>, and no transfer of the leadership for a minute. If a new leader
 * fails before it has worked for <i>T</i> without a delay of <i>T</i>/2, its successor gets twice as long, so that equally
 * slow servers settle on one leader.
 *
 * <p>Has no clock: the caller reports how much time has passed. Not thread-safe.
 */
final class LeaderRule {

    /** A wait of this fraction of the timeout is reported to the other voters, so that they try a write too. */
    private static final int QUESTION_DIVISOR = 6;
    /** After so many timeouts, the other voters have evidently no trouble, and questions become rare. */
    private static final int EAGER_TIMEOUTS = 4;

    private static final int BOTH_SIGNS_EIGHTHS = 5;
    private static final long QUESTION_PAUSE_MS_MAX = 30_000;
    /** A leader that fails before it has ever worked may have lacked time. The next one gets twice as much. */
    private static final int DOUBLINGS_MAX = 5;

    private final RaftTimeouts timeouts;
    private View last = new View(-1, OptionalInt.empty(), 0, 0, new Work(-1, -1, -1, -1, -1), Writes.NONE, Parts.NONE);
    private long workingMs;
    private boolean hasWorked;
    private boolean hasFailed;
    private int doublings;
    private boolean isReceiving;
    private long silentMs;
    private long refusingMs;
    private long waitedMs;
    /** The time that this server has needed for entries that the leader has not applied, by the last index it had then. */
    private final NavigableMap<Long, Long> workMs = new TreeMap<>();

    private long troubleMs;
    private long nextQuestionMs;

    /** The writes that this server has forwarded to the leader and not applied. */
    enum Writes {
        NONE,
        /** A probe, and perhaps more. The other voters know of the trouble. */
        PROBE,
        OWN
    }

    /**
     * How far the entries have come.
     *
     * @param last the end of this server's log
     * @param flushed the last entry on its disk
     * @param committed the last one that it knows to be committed
     * @param applied the last one that it has applied
     * @param leaderApplied the last one that the leader has applied
     */
    record Work(long last, long flushed, long committed, long applied, long leaderApplied) {

        boolean isBusy() {
            return flushed < last || applied < committed;
        }

        boolean hasUncommitted() {
            return last > committed;
        }
    }

    /** Numbers that change while large messages arrive slowly, here and at the leader. */
    record Parts(long fromLeader, long toLeader) {
        static final Parts NONE = new Parts(0, 0);
    }

    /**
     * The facts at one moment.
     *
     * @param silentMs the longer silence of the leader's two ports; {@link Long#MAX_VALUE} without a leader
     * @param refusingMs how long its peer port has taken no new connection
     */
    record View(long term, OptionalInt leader, long silentMs, long refusingMs, Work work, Writes writes, Parts parts) {

        /** Returns the view of a server that judges nobody: it leads, or follows an earlier release. */
        static View content(long term, OptionalInt leader) {
            return new View(term, leader, 0, 0, new Work(-1, -1, -1, -1, -1), Writes.NONE, Parts.NONE);
        }

        boolean isWaiting() {
            return leader.isPresent() && (writes != Writes.NONE || work.hasUncommitted());
        }
    }

    LeaderRule(RaftTimeouts timeouts) {
        this.timeouts = timeouts;
    }

    /** Takes the current facts. {@code stepMs} is the time since the last call in which this process has run. */
    void look(View view, long stepMs) {
        if (view.term() != last.term()
                || (view.leader().isPresent() && !view.leader().equals(last.leader()))) {
            startOver(view.term() != last.term());
        } else {
            // On a slow link, replies on the peer port wait behind the entries.
            isReceiving = view.parts().fromLeader() != last.parts().fromLeader();
            silentMs = Math.min(silentMs + (isReceiving ? 0 : stepMs), view.silentMs());
            refusingMs = Math.min(refusingMs + stepMs, view.refusingMs());
            measureWork(view.work(), stepMs);
            measureWait(view, stepMs);
        }
        last = view;
        if (view.leader().isPresent()) {
            measureSuccess(stepMs);
        }
        troubleMs = isInTrouble() ? troubleMs + stepMs : 0;
        nextQuestionMs = isInTrouble() ? nextQuestionMs : 0;
    }

    private void measureSuccess(long stepMs) {
        long delayMs = Math.max(silentMs - timeouts.heartbeatMs(), waitedMs);
        workingMs = delayMs < timeouts.progressMs() / 2 ? workingMs + stepMs : 0;
        hasFailed = failure().isPresent();
        // A delay that has not ended may be the beginning of a failure.
        if (workingMs >= timeouts.progressMs() && delayMs < timeouts.progressMs() / QUESTION_DIVISOR) {
            hasWorked = true;
            doublings = 0;
        }
    }

    /** If the same leader returns, the fault was this server's own. */
    private void startOver(boolean isNewTerm) {
        if (isNewTerm && hasFailed && !hasWorked) {
            doublings = Math.min(DOUBLINGS_MAX, doublings + 1);
        }
        hasWorked &= !isNewTerm;
        hasFailed = false;
        workingMs = 0;
        silentMs = 0;
        refusingMs = 0;
        waitedMs = 0;
        // The entries may have been replaced.
        workMs.tailMap(last.work().committed(), false).clear();
    }

    private void measureWork(Work work, long stepMs) {
        if (work.isBusy() && last.work().isBusy()) {
            workMs.merge(Math.max(work.last(), work.committed()), stepMs, Long::sum);
        }
        workMs.headMap(work.leaderApplied(), true).clear();
    }

    private void measureWait(View view, long stepMs) {
        // Commit notifications wait behind entries. But an entry that is here waits for no write on its way to the
        // leader.
        boolean travels = isReceiving
                || (view.parts().toLeader() != last.parts().toLeader()
                        && !view.work().hasUncommitted());
        if (!view.isWaiting()
                || !last.isWaiting()
                || view.work().committed() != last.work().committed()
                || travels) {
            waitedMs = 0;
        } else if (!view.work().isBusy()) {
            waitedMs += stepMs;
        }
    }

    /** Returns how long the current leader may make no progress. */
    long timeoutMs() {
        return timeouts.progressMs() << doublings;
    }

    /** Returns how long the leader has been silent, or this server without one. */
    long silentMs() {
        return silentMs;
    }

    /** Returns whether a part of a large request has arrived since the previous look. */
    boolean isReceiving() {
        return isReceiving;
    }

    /** Returns how the leader has failed. Having none for so long counts as its silence. */
    Optional<Failure> failure() {
        if (silentMs >= timeouts.heartbeatMs() + timeoutMs() || refusingMs >= timeoutMs()) {
            return Optional.of(Failure.UNREACHABLE);
        }
        // Both signs together are as good as missing heartbeats, so the shortest election timeout suffices.
        if (Math.min(silentMs, waitedMs) >= timeoutMs() * BOTH_SIGNS_EIGHTHS / 8) {
            return Optional.of(Failure.UNREACHABLE);
        }
        // The leader has to flush and apply the same entries, and may be unluckier.
        return waitedMs
                        >= timeoutMs()
                                + 2
                                        * workMs.values().stream()
                                                .mapToLong(ms -> ms)
                                                .sum()
                ? Optional.of(Failure.NO_COMMITS)
                : Optional.empty();
    }

    /** Returns whether this server has a leader whose answers are not overdue. */
    boolean hasWorkingLeader() {
        return last.leader().isPresent() && !isSilenceOverdue() && failure().isEmpty();
    }

    /** Returns whether nothing can come of further looks until something happens. */
    boolean isIdle() {
        return !last.isWaiting() && !isSilenceOverdue() && refusingMs == 0;
    }

    private boolean isSilenceOverdue() {
        return silentMs >= timeouts.heartbeatMs() + timeoutMs() / QUESTION_DIVISOR;
    }

    /** All followers see uncommitted entries, but only this one knows of its own writes and connections. */
    private boolean isInTrouble() {
        boolean isWriteOverdue = last.writes() == Writes.OWN
                && !last.work().hasUncommitted()
                && waitedMs >= timeoutMs() / QUESTION_DIVISOR;
        return failure().isPresent() || isWriteOverdue || (last.leader().isPresent() && isSilenceOverdue());
    }

    /** Returns whether to ask the other voters about the leader now. */
    boolean takeQuestion() {
        if (!isInTrouble() || troubleMs < nextQuestionMs) {
            return false;
        }
        long eagerPauseMs = failure().isPresent() ? 0 : timeoutMs() / QUESTION_DIVISOR;
        nextQuestionMs = troubleMs
                + (troubleMs < EAGER_TIMEOUTS * timeoutMs()
                        ? eagerPauseMs
                        : Math.min(troubleMs, QUESTION_PAUSE_MS_MAX));
        return true;
    }
}
