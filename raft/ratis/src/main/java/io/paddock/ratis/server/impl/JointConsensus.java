package io.paddock.ratis.server.impl;

import io.paddock.ratis.proto.RaftProtos.RaftPeerRole;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.protocol.RaftPeer;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.leader.LogAppender;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.util.LifeCycle;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the old members' votes during a change of members until it is committed, as joint consensus requires: until
 * then a leader needs a majority of the old voters and one of the new voters.
 */
final class JointConsensus {
    private JointConsensus() {}

    /**
     * Puts members into the log. A new leader begins with those that it knows. If they are about to change, Ratis leaves the old
     * ones out: the new voters could then commit entries while the old ones, a majority of which knows nothing of the change, elect another leader.
     * A new leader repeats even a change that seems committed, because the members that came with a snapshot always do.
     */
    static long appendConfiguration(LeaderStateImpl leader, RaftConfigurationImpl next) {
        ServerState state = leader.server.getState();
        RaftConfigurationImpl current = state.getRaftConf();
        boolean beginsTerm = !leader.startupLogEntry.isInitialized();
        if (current.isStable() || next.isTransitional() || (!beginsTerm && state.isConfCommitted())) {
            return leader.appendConfiguration$ratis(next);
        }
        return leader.appendConfiguration$ratis(RaftConfigurationImpl.newBuilder()
                .setConf(next.getConf())
                .setOldConf(current.getOldConf())
                .setLogEntryIndex(next.getLogEntryIndex())
                .build());
    }

    /**
     * Begins to send to followers. A voter that becomes an observer is listed twice, which makes Ratis fail. A leader that was
     * an observer before the change is listed too, and would depose itself with its first request.
     */
    static Collection<LogAppender> addSenders(
            LeaderStateImpl leader, Collection<RaftPeer> peers, long nextIndex, boolean isCaughtUp) {
        Set<RaftPeerId> known =
                leader.getLogAppenders().map(LogAppender::getFollowerId).collect(Collectors.toSet());
        List<RaftPeer> added = peers.stream()
                .filter(peer -> !known.contains(peer.getId()) && !peer.getId().equals(leader.server.getId()))
                .toList();
        return leader.addSenders$ratis(added, nextIndex, isCaughtUp);
    }

    /**
     * Checks whether the new servers of a change have caught up. Ratis takes an observer that this leader has added
     * earlier for one of them, and stops sending to it if the change fails.
     */
    static void checkStaging(LeaderStateImpl leader) {
        if (leader.inStagingState()) {
            RaftConfigurationImpl members = leader.server.getRaftConf();
            leader.getLogAppenders()
                    .filter(appender -> members.containsInConf(appender.getFollowerId(), RaftPeerRole.LISTENER))
                    .forEach(appender -> ((FollowerInfoImpl) appender.getFollower()).catchUp());
        }
        leader.checkStaging$ratis();
    }

    /** Whether a server may lead: old voters may until the change is committed. */
    static boolean isInEitherConf(RaftConfigurationImpl members, RaftPeerId id, RaftPeerRole... roles) {
        return members.containsInConf(id, roles) || members.containsInOldConf(id);
    }

    /** Whether a server that starts has a vote. */
    static boolean startsAsVoter(RaftConfigurationImpl members, RaftPeerId id) {
        return isInEitherConf(members, id);
    }

    /** Whether a server becomes a follower now. An observer does once it has a vote. */
    static boolean shouldSetFollower(RaftServerImpl server, RaftPeerRole role, boolean isForced) {
        return role == RaftPeerRole.LISTENER
                ? isInEitherConf(server.getRaftConf(), server.getId())
                : server.shouldSetFollower$ratis(role, isForced);
    }

    /**
     * Whether a leader shuts a candidate down, because it is no member any more. An observer still is one. It stands
     * for election if it lost its vote while it was down, and the leader has not reached it yet.
     */
    static boolean shouldSendShutdown(RaftServerImpl leader, RaftPeerId candidate, TermIndex last) {
        return !leader.getRaftConf().containsInConf(candidate, RaftPeerRole.LISTENER)
                && leader.shouldSendShutdown$ratis(candidate, last);
    }

    /**
     * The candidate, also if this server knows neither it nor itself as a voter: the entries that made them voters may not
     * be here yet. The candidate's log decides.
     */
    static RaftPeer checkConf(VoteContext vote) {
        return isInEitherConf(vote.conf, vote.candidateId)
                ? vote.conf.getPeer(vote.candidateId)
                : RaftPeer.newBuilder().setId(vote.candidateId).build();
    }

    /**
     * Answers a candidate. A server that is being added has a vote as soon as others have the entry that adds it. Ratis
     * refuses it until a leader confirms that the server has caught up: if the leader dies before, the others may lack
     * a majority without this vote. The same holds for an observer that lacks the entry which makes it a voter.
     */
    static RequestVoteReplyProto requestVote(
            RaftServerImpl server,
            LeaderElection.Phase phase,
            RaftPeerId candidate,
            RaftGroupId group,
            long term,
            TermIndex last,
            long callId)
            throws IOException {
        synchronized (server) {
            if (isBeingAdded(server) || isObserver(server)) {
                ServerImplUtils.assertGroup(server.getMemberId(), candidate, group);
                return voteWhileAdded(server, new VoteContext(server, phase, candidate), term, last, callId);
            }
        }
        return server.requestVote$ratis(phase, candidate, group, term, last, callId);
    }

    /** Whether this server has started without being a member. Paddock's guard decides whether it may vote. */
    private static boolean isBeingAdded(RaftServerImpl server) {
        return server.startComplete.get() && server.lifeCycle.getCurrentState() == LifeCycle.State.STARTING;
    }

    private static boolean isObserver(RaftServerImpl server) {
        return server.isRunning()
                && server.getInfo().isListener()
                && !isInEitherConf(server.getRaftConf(), server.getId());
    }

    private static RequestVoteReplyProto voteWhileAdded(
            RaftServerImpl server, VoteContext vote, long term, TermIndex last, long callId) throws IOException {
        RaftPeer candidate = vote.recognizeCandidate(term);
        ServerState state = server.getState();
        boolean isGranted = candidate != null && ServerState.compareLog(state.getLastEntry(), last) <= 0;
        if (vote.phase == LeaderElection.Phase.ELECTION && candidate != null) {
            record(state, term, isGranted ? Optional.of(vote.candidateId) : Optional.empty());
        }
        TermIndex own = state.getLastEntry();
        long ownTerm = state.getCurrentTerm();
        return ServerProtoUtils.toRequestVoteReplyProto(
                vote.candidateId, server.getMemberId(), isGranted, ownTerm, false, own, callId);
    }

    /** Flushes the term and the vote before the candidate learns of them. */
    private static void record(ServerState state, long term, Optional<RaftPeerId> vote) throws IOException {
        state.updateCurrentTerm(term);
        vote.ifPresent(state::grantVote);
        state.persistMetadata();
    }
}
