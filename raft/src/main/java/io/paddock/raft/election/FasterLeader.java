package io.paddock.raft.election;

import io.paddock.raft.Quorum;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a leader with a slow disk transfers the leadership before format 7. Every write then waits for the
 * leader's disk, so a transfer helps if the other voters include a quorum with much faster disks.
 *
 * <p>The wait after an attempt doubles each time, in case leading is what makes disks slow. Times are in ms of a
 * monotonic clock. Not thread-safe.
 */
final class FasterLeader {

    private static final int FASTER_TIMES = 4;
    private static final long WAIT_MS_MIN = 10_000;
    private static final long WAIT_MS_MAX = 64 * WAIT_MS_MIN;

    private long waitMs = WAIT_MS_MIN;
    private long notBeforeMs = Long.MIN_VALUE;

    /** Another voter that answers, has the committed entries, and has reported its fsync time. */
    record Voter(int id, int priority, long fsyncMs) {}

    /** Returns the voter that should lead now, if any. */
    Optional<Voter> look(long ownFsyncMs, List<Voter> voters, Quorum quorum, long nowMs) {
        if (ownFsyncMs < DiskSpeed.SLOW_MS || nowMs < notBeforeMs) {
            return Optional.empty();
        }
        List<Voter> faster = voters.stream()
                .filter(voter -> voter.fsyncMs() * FASTER_TIMES <= ownFsyncMs)
                .toList();
        if (quorum.isChanging()
                || !quorum.isMetBy(faster.stream().map(Voter::id).toList())) {
            return Optional.empty();
        }
        waitMs = nowMs - WAIT_MS_MAX > notBeforeMs ? WAIT_MS_MIN : Math.min(WAIT_MS_MAX, 2 * waitMs);
        notBeforeMs = nowMs + waitMs;
        return faster.stream()
                .filter(voter -> quorum.current().weightOf(voter.id()) > 0)
                .max(Comparator.comparingInt(Voter::priority).thenComparingLong(voter -> -voter.fsyncMs()));
    }
}
