package io.paddock.raft.append;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.server.RaftConfiguration;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.raftlog.RaftLog;

/**
 * Determines which entries a follower may commit before its leader does. In plain Raft, a write through a follower takes
 * two round trips, which dominate its latency between regions. With an early commit, it takes one.
 *
 * <p>The leader names a <i>committable</i> index, and a follower commits the entries up to that index that it has fsynced
 * and acknowledged in the same term. The committable index is the leader's commit index, or its fsynced index if that is
 * higher and both of these conditions hold:
 *
 * <ul>
 *   <li>The leader and this follower are voters and form a quorum, such as two of three.
 *   <li>The leader has committed the entry that begins its term, and every membership change since.
 * </ul>
 *
 * <h2>Why this is safe</h2>
 *
 * <p>The follower draws the conclusion that the leader will draw from its acknowledgement. A quorum of two has fsynced the
 * entry in the leader's term. Every later leader needs the vote of one of the two, and so has the entry.
 *
 * <ul>
 *   <li><i>Terms.</i> The second condition keeps entries of earlier terms from being committed by counting copies (Raft
 *       thesis, figure 3.7). The leader checks its term after it has read the index, and the follower forgets the index
 *       and its acknowledgements in a new term.
 *   <li><i>Joint consensus.</i> The leader reads the membership after the index, so a committable entry precedes any
 *       uncommitted change. Until that change is committed, every election needs the old majority; afterwards, the new
 *       voters have the entry too. The entry that begins the change can be committable as well, because Ratis appends it
 *       before using it. Its only effect is the joint configuration, which the leader ends only after its own commit.
 *   <li><i>Leadership transfers</i> are elections, and their target has the leader's whole log.
 *   <li><i>Lost acknowledgements.</i> The follower rejects resent entries that it has committed. Its replies name its
 *       fsynced commit index, which the leader counts instead.
 *   <li><i>A follower can be ahead of its leader.</i> A client that moves attaches its session through the log, and a new
 *       session waits for the log if the client has seen more than the server. The read index of {@link ReadRounds} covers
 *       early commits.
 *   <li><i>A server that has lost its data</i> may have committed entries that the leader does not count as committed. So
 *       admission makes the end of the leader's log its floor.
 * </ul>
 *
 * <p>Followers do not acknowledge entries to each other. That would give five voters one and a half round trips, but every
 * server would need a connection to every other, and the number of messages would grow with the square of the servers.
 *
 * <p>The simulator replaces the public methods, to show that it finds a leader without them.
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
