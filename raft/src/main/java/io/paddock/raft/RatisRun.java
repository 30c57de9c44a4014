package io.paddock.raft;

import io.paddock.raft.append.FollowerReports;
import io.paddock.raft.append.SocketRpcFactory;
import io.paddock.raft.append.SocketRpcType;
import io.paddock.raft.append.WaitingReads;
import io.paddock.raft.election.AdapterEvents;
import io.paddock.raft.election.LeaderFailureDetector;
import io.paddock.raft.election.ProgressWatch;
import io.paddock.raft.ratis.DurableLog;
import io.paddock.raft.ratis.LogVolume;
import io.paddock.raft.ratis.ParsedMembers;
import io.paddock.raft.ratis.RatisAdapter;
import io.paddock.raft.ratis.RatisSettings;
import io.paddock.raft.ratis.RatisShutdown;
import io.paddock.raft.ratis.RatisStatus;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.raft.ratis.SnapshotInstallation;
import io.paddock.raft.ratis.SnapshotOffers;
import io.paddock.raft.ratis.StartupCheck;
import io.paddock.raft.ratis.StoppedLog;
import io.paddock.raft.transport.FollowerNote;
import io.paddock.raft.transport.Following;
import io.paddock.raft.transport.OfferNote;
import io.paddock.raft.transport.PeerHandlers;
import io.paddock.raft.transport.ReadIndex;
import io.paddock.raft.transport.SocketRpc;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import io.paddock.ratis.proto.RaftProtos.RaftPeerRole;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.protocol.RaftGroup;
import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.DivisionInfo;
import io.paddock.ratis.server.RaftConfiguration;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.impl.InlineCommit;
import io.paddock.ratis.server.impl.RaftServerImpl;
import io.paddock.ratis.server.impl.RoleInfo;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.server.storage.RaftStorage;
import io.paddock.ratis.util.LifeCycle;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of Ratis, from its start until it is closed. A {@link RaftNode} restarts Ratis for some changes. Thread-safe. */
final class RatisRun {

    private static final Logger LOG = LoggerFactory.getLogger(RatisRun.class);
    private static final long CLOSE_TIMEOUT_S = 5;
    private static final long ENDING_NANOS_MAX = 10_000_000_000L;

    /** The parts that all runs of a server share. */
    record Parts(
            RaftSettings settings,
            ReplicatedState state,
            SnapshotFiles snapshots,
            LogVolume volume,
            FatalHandler fatal,
            AdapterEvents events,
            FollowerReports reports,
            SnapshotInstallation installation,
            PeerGuard guard,
            ProgressWatch progress,
            DurableLog durable,
            WaitingReads reads) {}

    private final RaftSettings settings;
    private final RatisAdapter adapter;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final LeaderFailureDetector lostLeader;
    private final SnapshotOffers offers;
    private final Following following;
    private final Parts parts;
    private final ParsedMembers parsedMembers = new ParsedMembers();
    /** Since when Raft has been ending by itself, 0 when it does not; the role thread. */
    private long closingNanos;

    /**
     * Checks the files on disk and prepares Ratis.
     *
     * @param priority returns the priority for the leadership that this server reports to its leader
     */
    RatisRun(Parts parts, StartMode mode, ToIntFunction<RatisRun> priority) throws IOException {
        settings = parts.settings();
        RaftGroupId group = RaftGroupId.valueOf(settings.groupId());
        LogPosition begin = new StartupCheck(settings, parts.state(), parts.snapshots()).run();
        adapter = new RatisAdapter(
                parts.state(),
                parts.volume(),
                parts.fatal(),
                parts.events(),
                parts.durable(),
                settings.limits().backlogBytesMax());
        this.parts = parts;
        adapter.beginAt(begin);
        server = RaftServer.newBuilder()
                .setServerId(RatisTypes.peerId(settings.serverId()))
                .setGroup(RaftGroup.valueOf(group, RatisTypes.peers(firstMembers(settings, mode))))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachine(adapter)
                .setProperties(SocketRpcType.selectedIn(RatisSettings.properties(settings)))
                .setParameters(SocketRpcFactory.Transport.of(settings).asParameters(parts.state(), parts.reports()))
                .build();
        division = server.getDivision(group);
        adapter.readFrom(division::getRaftLog);
        SocketRpc rpc = rpc();
        lostLeader = new LeaderFailureDetector(
                division,
                rpc,
                parts.progress(),
                parts.guard(),
                settings.timeouts().electionMaxMs(),
                parts.fatal());
        offers = new SnapshotOffers(server, division, adapter, parts.installation());
        following = new Following(
                index -> InlineCommit.commitInFollower(division, index),
                () -> division.getRaftLog().getFlushIndex(),
                () -> new FollowerNote(
                        priority.applyAsInt(this),
                        parts.progress().diskSpeed().atMostMs(),
                        adapter.applied().index()),
                (previous, term) -> compare(previous, term, parts.guard()));
        rpc.answerWith(new PeerHandlers(
                lostLeader, this::answer, this::vote, parts.guard(), following, parts.reads()::answered));
    }

    /** A voter with entries that its leader lacks may have the best copy, and can still be elected. */
    private void compare(LogPosition ofLeader, long leaderTerm, PeerGuard guard) {
        LogPosition applied = adapter.inState();
        boolean isDeposed = Math.max(applied.term(), division.getInfo().getCurrentTerm()) > leaderTerm;
        boolean isObserver = division.getInfo().isListener();
        if (!isDeposed && applied.contradicts(ofLeader) && (isObserver || isRemoved())) {
            guard.contradicted(applied);
        }
    }

    private boolean isRemoved() {
        return !RatisStatus.quorum(division.getRaftConf()).voters().contains(settings.serverId());
    }

    private InstallSnapshotReplyProto answer(InstallSnapshotRequestProto offer) throws IOException {
        OfferNote note = OfferNote.in(offer);
        following.offered(
                offer.getLeaderTerm(),
                offer.getNotification().getFirstAvailableTermIndex().getIndex(),
                note);
        return offers.answer(offer, note.lastIndex());
    }

    /** Ratis does not count the vote of a server that reports an empty log. The guard knows better whether it is safe. */
    private RequestVoteReplyProto vote(RequestVoteRequestProto candidate) throws IOException {
        return lostLeader.vote(candidate).toBuilder().clearLastEntry().build();
    }

    /** @throws IllegalStateException if the log is closed */
    RaftView view(boolean isCurrent) {
        TermIndex end = ((RaftServerImpl) division).getState().getLastEntry();
        LogPosition last = end == null ? LogPosition.START : RatisTypes.position(end);
        long flushIndex = division.getRaftLog().getFlushIndex();
        TermIndex flushed = flushIndex < 0 ? null : division.getRaftLog().getTermIndex(flushIndex);
        boolean isLeader = division.getInfo().isLeader();
        long term = division.getInfo().getCurrentTerm();
        return new RaftView(
                term,
                last,
                flushed == null ? appliedAndFlushed() : RatisTypes.position(flushed),
                parsedMembers.ofLog(division.getRaftConf(), last),
                isLeader && last.term() == term,
                isCurrent,
                0);
    }

    /** Returns the last applied entry that is on disk. Those after it have the same term, whose first entry is flushed. */
    LogPosition appliedAndFlushed() {
        LogPosition applied = adapter.applied();
        return new LogPosition(
                applied.term(), Math.min(applied.index(), division.getRaftLog().getFlushIndex()));
    }

    /** Returns whether committed entries wait for the disk, as a restart would. */
    boolean hasBacklog() {
        return division.getRaftLog().getFlushIndex() < division.getRaftLog().getLastCommittedIndex();
    }

    /** Asks the leader, which may be this server. Without one, the question is lost. */
    void askForReadIndex(long number) {
        DivisionInfo info = division.getInfo();
        ReadIndex.Question question = new ReadIndex.Question(number, info.getCurrentTerm());
        RaftPeerId leader = info.getLeaderId();
        // After the term, which does not change once this run is closed.
        if (leader == null || !info.isAlive()) {
            return;
        }
        if (leader.equals(division.getId())) {
            parts.reports().readRounds().ask(division, settings.serverId(), question, parts.reads()::answered);
            return;
        }
        try {
            rpc().ask(leader, question);
        } catch (IOException broken) {
            LOG.debug("cannot ask server {} for a read index", leader, broken);
        }
    }

    SocketRpc rpc() {
        return (SocketRpc) server.getServerRpc();
    }

    void start() throws IOException {
        try {
            server.start();
        } catch (CompletionException | IllegalStateException e) {
            IOException failed =
                    new IOException("could not start replication: " + rootOf(e).getMessage(), e);
            throw StoppedLog.explain(settings, afterLeaving(failed));
        } catch (IOException e) {
            IOException failed = afterLeaving(e);
            // The port is taken. Ratis then counts as never started, and does not close the division that runs.
            division.close();
            throw StoppedLog.explain(settings, failed);
        }
    }

    /** Counts only where there is no history. An observer that is alone in its configuration never stands for election. */
    private static List<RaftMember> firstMembers(RaftSettings settings, StartMode mode) {
        return switch (mode) {
            case FOUNDING -> settings.members();
            case JOINING -> settings.self().observer() ? List.of(settings.self()) : List.of();
        };
    }

    private static Throwable rootOf(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    /** Keeps this server from starting elections, or permits them. Unlike Ratis' request for it, this works in every state. */
    void pauseElections(boolean isPaused) {
        RaftServerImpl local = (RaftServerImpl) division;
        RoleInfo role = local.getRole();
        if (role.pauseLeaderElection.get() == isPaused) {
            return;
        }
        synchronized (local) {
            role.setLeaderElectionPause(isPaused);
            // A server whose time-out has passed during the pause is a candidate without an election and without a
            // timer.
            if (!isPaused && local.isRunning() && local.getInfo().isCandidate() && role.leaderElection.get() == null) {
                role.startLeaderElection(local, false);
            }
        }
    }

    /**
     * A follower whose vote was taken stays a follower to Ratis, and when the leader dies it stands for election, finds that it may not, and
     * closes itself.
     */
    boolean wasMadeObserver(boolean hasEnded) {
        // The role comes first, because a promotion changes it after the membership.
        DivisionInfo info = division.getInfo();
        boolean hasRoleOfVoter = hasEnded ? info.isCandidate() : info.isFollower() && info.isAlive();
        RaftConfiguration members = division.getRaftConf();
        // During a change, getPeer also finds the old voters.
        boolean isObserver = members.getCurrentPeers(RaftPeerRole.LISTENER).stream()
                        .anyMatch(peer -> peer.getId().equals(division.getId()))
                && members.getPeer(division.getId(), RaftPeerRole.FOLLOWER) == null;
        return hasRoleOfVoter && isObserver;
    }

    /** Whether Raft has ended by itself; the role thread. While it ends, its files are locked. */
    boolean hasEnded() {
        LifeCycle.State state = division.getInfo().getLifeCycleState();
        if (!state.isClosingOrClosed()) {
            closingNanos = 0;
            return false;
        }
        if (closingNanos == 0) {
            closingNanos = System.nanoTime();
        }
        return state == LifeCycle.State.CLOSED || System.nanoTime() - closingNanos > ENDING_NANOS_MAX;
    }

    RatisAdapter adapter() {
        return adapter;
    }

    RaftServer server() {
        return server;
    }

    RaftServer.Division division() {
        return division;
    }

    LeaderFailureDetector lostLeader() {
        return lostLeader;
    }

    SnapshotOffers offers() {
        return offers;
    }

    Following following() {
        return following;
    }

    /** Returns the number of committed entries that are not applied yet. */
    long unapplied() {
        return division.getRaftLog().getLastCommittedIndex() - adapter.applied().index();
    }

    /** Closes Ratis and returns the reason, also if closing fails. */
    IOException afterLeaving(IOException reason) {
        try {
            leave();
        } catch (IOException | RuntimeException second) {
            reason.addSuppressed(second);
        }
        return reason;
    }

    void leave() throws IOException {
        leave(CLOSE_TIMEOUT_S);
    }

    void leave(long timeoutS) throws IOException {
        adapter.expectClose();
        lostLeader.close();
        new RatisShutdown(server, timeoutS).close();
        parts.durable().requireAll();
    }
}
