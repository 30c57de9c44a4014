package io.paddock.ratis.server.impl;

import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.leader.FollowerInfo;
import io.paddock.ratis.server.leader.LeaderState;
import io.paddock.ratis.server.leader.LogAppender;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.server.raftlog.segmented.LogProgress;
import io.paddock.ratis.server.raftlog.segmented.SegmentedRaftLog;

/**
 * Commits in the thread that brings the answer, or the flush, on which the commit depends.
 *
 * <p>Ratis wakes a thread of its own for each answer and each flush, to find out what is committed: three times an entry with three servers, of
 * which one decides. That thread still does all that concerns members, and most of what a flush decides.
 */
public final class InlineCommit {
    private InlineCommit() {}

    /** An appender that needs to know of the leader's flushes. */
    public interface FlushListener {
        /** Called by the log's writer after each flush. Must not block. */
        void leaderFlushed();
    }

    /** Commits the entries up to {@code index} in a follower that has them and knows that a quorum has flushed them. */
    public static void commitInFollower(RaftServer.Division follower, long index) {
        ServerState state = ((RaftServerImpl) follower).getState();
        if (index > state.getLog().getLastCommittedIndex()) {
            state.updateCommitIndex(index, state.getCurrentTerm(), false);
        }
        // Ratis has already committed what the request vouches for.
        report(follower, state.getLog());
    }

    private static void report(RaftServer.Division server, RaftLog log) {
        if (server.getStateMachine() instanceof LogProgress progress) {
            progress.committed(log.getLastCommittedIndex());
        }
    }

    /** The follower has more of the log than before. Does what {@link LeaderState#onFollowerSuccessAppendEntries} does. */
    public static void answered(LeaderState state, FollowerInfo follower) {
        LeaderStateImpl leader = (LeaderStateImpl) state;
        boolean isDecisive = follower.getMatchIndex() > leader.raftLog.getLastCommittedIndex();
        if (leader.isFollowerBootstrapping(follower) || (isDecisive && !commit(leader))) {
            leader.onFollowerSuccessAppendEntries(follower);
            return;
        }
        leader.server.getTransferLeadership().onFollowerAppendEntriesReply(follower);
    }

    /**
     * The log's writer has flushed. A flush that decides nothing wakes nobody, and that of the only voter commits at
     * once when nothing else waits to be written. That needs the server's lock. Its holder may wait for the log's
     * writer, but only for space in its queue, which is empty then.
     */
    static void submitUpdateCommitEvent(RaftServerImpl server) {
        LeaderStateImpl leader = server.getRole().getLeaderState().orElse(null);
        if (leader == null) {
            return;
        }
        RaftConfigurationImpl members = server.getRaftConf();
        boolean isStable = members.isStable();
        boolean isOnlyVoter = isStable && members.getConf().size() == 1;
        boolean isDone = isOnlyVoter ? hasWrittenAll(leader.raftLog) && commit(leader) : isStable && !mayDecide(leader);
        if (!isDone) {
            leader.submitUpdateCommitEvent();
        }
        for (LogAppender appender : leader.senders) {
            if (appender instanceof FlushListener listener) {
                listener.leaderFlushed();
            }
        }
    }

    /** Ratis would also find the quorum of commit indices for its watch requests, which Paddock never makes. */
    static void commitIndexChanged(LeaderStateImpl leader) {
        leader.notifySenders();
        report(leader.server, leader.raftLog);
    }

    private static boolean hasWrittenAll(RaftLog log) {
        return log instanceof SegmentedRaftLog files && files.fileLogWorker.queue.isEmpty();
    }

    /** False if the leader needs a follower and none is beyond the commit index: its next answer also considers the leader's flushed entries. */
    private static boolean mayDecide(LeaderStateImpl leader) {
        long committed = leader.raftLog.getLastCommittedIndex();
        for (LogAppender appender : leader.senders) {
            if (appender.getFollower().getMatchIndex() > committed) {
                return true;
            }
        }
        return GroupQuorums.outweighsOthers(leader.server.getRaftConf(), leader.server.getId());
    }

    /** Commits as far as possible. Does nothing and returns false if the entries may include a change of members. Waits for the server's lock. */
    private static boolean commit(LeaderStateImpl leader) {
        RaftServerImpl server = leader.server;
        synchronized (server) {
            if (server.getRaftConf().getLogEntryIndex() > leader.raftLog.getLastCommittedIndex()) {
                return false;
            }
            if (leader.isRunning()) {
                leader.updateCommit();
            }
            return true;
        }
    }
}
