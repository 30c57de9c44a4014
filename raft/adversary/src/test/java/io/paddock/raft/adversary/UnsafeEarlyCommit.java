package io.paddock.raft.adversary;

import io.paddock.raft.append.EarlyCommit;
import io.paddock.raft.transport.FollowerCommit;
import io.paddock.ratis.server.RaftConfiguration;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.server.raftlog.segmented.UnflushedEntries;
import io.paddock.simulation.Reverted;

/** Leaves out one condition of a commit, or of a read index, at a time. */
public final class UnsafeEarlyCommit {

    /** Without it, a follower counts the leader's copy of an entry that is only in memory. */
    static final String LEADERS_FLUSH = "LEADERS_FLUSH";

    /** Without it, a follower commits entries of earlier terms by counting their copies. */
    static final String CHECK_OF_THE_TERM = "CHECK_OF_THE_TERM";

    /** Without it, a leader counts its own entry before the fsync. */
    static final String OWN_FLUSH = "OWN_FLUSH";

    /** Without it, a follower does so. */
    static final String FOLLOWERS_FLUSH = "FOLLOWERS_FLUSH";

    /** Without it, a read index ignores early commits. */
    static final String READ_OF_EARLY_COMMITS = "READ_OF_EARLY_COMMITS";

    private UnsafeEarlyCommit() {}

    /** Replaces {@link EarlyCommit#flushedIndex}. */
    public static long flushedIndex(EarlyCommit rule) {
        return Reverted.has(LEADERS_FLUSH) ? rule.log().getNextIndex() - 1 : rule.flushedIndex();
    }

    /** Replaces {@link EarlyCommit#hasCommittedInTerm}. */
    public static boolean hasCommittedInTerm(EarlyCommit rule, RaftConfiguration members) {
        return Reverted.has(CHECK_OF_THE_TERM) || rule.hasCommittedInTerm(members);
    }

    /** Replaces {@link RaftLog#getFlushIndex} where a leader counts the copies of its entries. */
    public static long getFlushIndex(RaftLog log) {
        boolean isCounted = Reverted.has(OWN_FLUSH)
                && StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(frame -> frame.getMethodName().equals("getMajorityMin")));
        return isCounted ? UnflushedEntries.lastIndexOf(log) : log.getFlushIndex();
    }

    /** Replaces {@link FollowerCommit#index}. */
    public static long index(long committable, long acknowledged, long leaderCommit, long matched) {
        return FollowerCommit.index(
                committable, Reverted.has(FOLLOWERS_FLUSH) ? matched : acknowledged, leaderCommit, matched);
    }

    /** Replaces {@link EarlyCommit#committedAtMost}. */
    public static long committedAtMost(RaftLog log) {
        return Reverted.has(READ_OF_EARLY_COMMITS) ? log.getLastCommittedIndex() : EarlyCommit.committedAtMost(log);
    }
}
