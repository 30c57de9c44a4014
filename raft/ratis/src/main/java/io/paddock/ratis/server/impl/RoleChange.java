package io.paddock.ratis.server.impl;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.protocol.exceptions.ServerNotReadyException;
import io.paddock.ratis.server.leader.FollowerInfo;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.server.storage.RaftStorageMetadata;
import io.paddock.ratis.statemachine.StateMachine;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the server's lock from the check of a term or role until the change that depends on it, and waits for nothing meanwhile.
 *
 * <p>Ratis checks the leader's term, waits for its own election to end, and then appends the entries without the lock. A vote in a newer term, and even
 * the next leader's entries, can come between: the old leader's entries then replace committed ones.
 */
final class RoleChange {
    private static final Logger LOG = LoggerFactory.getLogger(RoleChange.class);

    private RoleChange() {}

    /** Checks the leader's term and appends its entries in one step. The answer comes later, when they are flushed. */
    static CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(
            RaftServerImpl server,
            RaftPeerId leader,
            long callId,
            TermIndex previous,
            AppendEntriesRequestProto request)
            throws IOException {
        synchronized (server) {
            return server.appendEntriesAsync$ratis(leader, callId, previous, request);
        }
    }

    /**
     * Does not wait for the threads of the former role, which can take an election time-out. They look at the role with the lock held before they change
     * anything.
     */
    static CompletableFuture<Void> changeToFollower(
            RaftServerImpl server,
            long term,
            boolean isForced,
            boolean isListenerAllowed,
            Object reason,
            AtomicBoolean isTermNew) {
        CompletableFuture<Void> _ = server.changeToFollower$ratis(term, isForced, isListenerAllowed, reason, isTermNew)
                .exceptionally(failure -> {
                    LOG.warn("{}: the previous role did not shut down cleanly", server.getMemberId(), failure);
                    return null;
                });
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Begins a round of an election, unless the server has become a follower: the new term and vote must not mix with those that a request of another server
     * sets.
     */
    static LeaderElection.ConfAndTerm initElection(ServerState state, LeaderElection.Phase phase) throws IOException {
        RaftServerImpl server = state.server;
        synchronized (server) {
            if (!server.getInfo().isCandidate()) {
                throw new IOException(server.getMemberId() + " is not a candidate any more");
            }
            LeaderElection.ConfAndTerm round = state.initElection$ratis(phase);
            VoteWait.roundBegins(state, phase);
            // Ratis reports only new leaders, not the loss of one.
            server.getStateMachine().event().notifyLeaderChanged(server.getMemberId(), null);
            return round;
        }
    }

    /** Makes the winner of an election the leader, unless that election has been replaced by another: its votes are of an older term. */
    static void changeToLeader(RaftServerImpl server) {
        synchronized (server) {
            LeaderElection current = server.getRole().leaderElection.get();
            // Each election runs in a thread of its own, which calls this.
            if (current != null && current.daemon == Thread.currentThread()) {
                server.changeToLeader$ratis();
            }
        }
    }

    /** Reads the term and the vote. Ratis mistakes a missing vote for a vote without a candidate, and refuses all candidates in that term. */
    static void initialize(ServerState state, StateMachine machine) throws IOException {
        state.initialize$ratis(machine);
        if (state.votedFor.equals(RaftStorageMetadata.getDefault().getVotedFor())) {
            state.votedFor = null;
        }
    }

    /**
     * Writes the term and the vote. A server that fails to must stop: it would forget them, and could vote twice in a term.
     *
     * @throws ServerNotReadyException once the server has begun to close: the file may belong to its next run by now. A
     *     thread that takes the server's lock after closing it therefore knows that no write follows.
     */
    static void persistMetadata(ServerState state) throws IOException {
        RaftServerImpl server = state.server;
        synchronized (server) {
            if (server.lifeCycle.getCurrentState().isClosingOrClosed()) {
                throw new ServerNotReadyException(server.getMemberId() + " is closed, and stores no term or vote");
            }
            try {
                state.persistMetadata$ratis();
            } catch (IOException failed) {
                server.getStateMachine().event().notifyLogFailed(failed, null);
                throw failed;
            }
        }
    }

    /**
     * A request to append entries.
     *
     * @throws IllegalStateException if the term has ended meanwhile: the commit index may be that of the next leader, and does not match this leader's entries
     */
    static AppendEntriesRequestProto newAppendEntriesRequestProto(
            LeaderStateImpl leader,
            FollowerInfo follower,
            List<LogEntryProto> entries,
            TermIndex previous,
            long callId) {
        AppendEntriesRequestProto request =
                leader.newAppendEntriesRequestProto$ratis(follower, entries, previous, callId);
        long term = leader.server.getState().getCurrentTerm();
        if (request.getLeaderTerm() != term) {
            throw new IllegalStateException(
                    "term " + request.getLeaderTerm() + " has ended: the current one is " + term);
        }
        return request;
    }
}
