package io.paddock.raft.transport;

/** The rule by which a follower commits. The simulator replaces it, to show that it finds a wrong one. */
public final class FollowerCommit {
    private FollowerCommit() {}

    /**
     * Returns the last entry that a quorum has on disk, with this follower or without it. All numbers are of one term.
     *
     * @param committable see {@link LeaderNote}
     * @param acknowledged the last entry of the leader that this follower has flushed
     * @param matched the last entry of the leader that it has appended
     */
    public static long index(long committable, long acknowledged, long leaderCommit, long matched) {
        return Math.max(Math.min(committable, acknowledged), Math.min(leaderCommit, matched));
    }
}
