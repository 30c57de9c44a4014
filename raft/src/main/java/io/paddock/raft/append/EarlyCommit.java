package io.paddock.raft.append;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.server.RaftConfiguration;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.raftlog.RaftLog;

/**
 * Determines which entries a follower may commit once it has flushed them: those that the leader would commit on its
 * acknowledgement. docs/decisions/0017 has the argument. The adversary replaces the public methods to show that it finds
 * a leader without them.
 */
public record EarlyCommit(RaftServer.Division leader, RaftLog log, QuorumCache quorums) {

    /** Returns the last such entry. The caller must check afterwards that the leader's term has not ended. */
    long committable() {
        // Before the members, so that they are not older than these entries.
        long flushed = flushedIndex();
        RaftConfiguration members = leader.getRaftConf();
        long committed = log.getLastCommittedIndex();
        return quorums.isMetByPair(members) && hasCommittedInTerm(members) ? Math.max(flushed, committed) : committed;
    }

    /** Returns the last entry that any server can have committed, by the log of a leader that is ready. */
    public static long committedAtMost(RaftLog log) {
        return Math.max(log.getLastCommittedIndex(), log.getFlushIndex());
    }

    /**
     * Returns the commit index in a refusal or in the reply to a heartbeat if it is ahead of the leader's, or else no index.
     * The follower never acknowledges these entries again, so this replaces a reply that was lost. It writes both kinds
     * of replies while it is in the leader's term; other replies may name a commit of a later one.
     */
    long acknowledgedBy(AppendEntriesReplyProto reply) {
        long commit = reply.getFollowerCommit();
        return commit > log.getLastCommittedIndex() && commit < log.getNextIndex() ? commit : RaftLog.INVALID_LOG_INDEX;
    }

    /** Returns the last entry on the leader's disk. */
    public long flushedIndex() {
        return log.getFlushIndex();
    }

    /** Returns whether the leader has committed the entry that begins its term, and each change of members since. */
    public boolean hasCommittedInTerm(RaftConfiguration members) {
        return leader.getInfo().isLeaderReady() && log.getLastCommittedIndex() >= members.getLogEntryIndex();
    }
}
