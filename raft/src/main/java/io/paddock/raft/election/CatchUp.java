package io.paddock.raft.election;

import io.paddock.raft.LogPosition;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a follower has caught up with its leader. It has once it applies, within {@link #LAG_NANOS}, what the
 * leader had committed. It falls behind again if its log takes longer than that to get there. Owned by the role thread.
 */
public final class CatchUp {
    private static final long LAG_NANOS = TimeUnit.SECONDS.toNanos(10);

    private long term = -1;
    private long target;
    private long targetNanos;
    private boolean isCaughtUp;

    /**
     * Returns whether the follower has caught up.
     *
     * @param leaderCommit the highest index that the leader of {@code leaderTerm} has reported as committed; empty without a leader
     */
    public boolean check(long leaderTerm, OptionalLong leaderCommit, LogPosition applied, long flushed, long nowNanos) {
        if (leaderCommit.isEmpty()) {
            term = -1;
            return false;
        }
        // Until a leader has committed an entry of its own, it may not know how much is committed.
        boolean startsOver = leaderTerm != term || applied.term() != leaderTerm;
        if (isCaughtUp && !startsOver && flushed >= target) {
            aimAt(leaderCommit.getAsLong(), nowNanos);
        } else if (startsOver || nowNanos - targetNanos > LAG_NANOS) {
            term = leaderTerm;
            isCaughtUp = false;
            aimAt(leaderCommit.getAsLong(), nowNanos);
        }
        isCaughtUp |= applied.term() == leaderTerm && applied.includes(target);
        return isCaughtUp;
    }

    private void aimAt(long index, long nowNanos) {
        target = index;
        targetNanos = nowNanos;
    }
}
