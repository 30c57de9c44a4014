package io.paddock.raft.election;

import io.paddock.quorum.Voters;
import io.paddock.raft.PeerState;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.RaftTimeouts;
import io.paddock.raft.ReplicatedState;
import io.paddock.raft.Stall;
import io.paddock.raft.ratis.LeadershipTransfer;
import io.paddock.raft.ratis.RatisStatus;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.raft.transport.FollowerNote;
import io.paddock.ratis.protocol.ClientId;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.raftlog.RaftLog;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives up the leadership, on request or because another server should lead. Any thread, except for {@link #look}. */
public final class LeaderChanges {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderChanges.class);
    private static final long TRANSFER_TIMEOUT_MS = 5_000;
    private static final long RESIGN_TIMEOUT_MS = 1_000;

    private final RaftTimeouts timeouts;
    private final ReplicatedState state;
    private final Supplier<RaftServer.Division> division;
    private final ClientId client;
    private final LongSupplier callIds;
    private final IntFunction<FollowerNote> notes;
    private final DiskWarnings warnings;
    private final ProgressWatch progress;
    private final PreferredLeader preferred;
    /** The role thread. */
    private long lastFlushed;

    /**
     * @param division returns the current run of Ratis
     * @param callIds returns a number that {@code client} has not used
     * @param notes returns what a follower has reported
     */
    public LeaderChanges(
            RaftSettings settings,
            ReplicatedState state,
            ProgressWatch progress,
            Supplier<RaftServer.Division> division,
            ClientId client,
            LongSupplier callIds,
            IntFunction<FollowerNote> notes) {
        this.timeouts = settings.timeouts();
        this.state = state;
        this.division = division;
        this.client = client;
        this.callIds = callIds;
        this.notes = notes;
        this.progress = progress;
        this.warnings = new DiskWarnings(progress.diskSpeed(), settings.storageDirectory());
        this.preferred = new PreferredLeader(timeouts.electionMinMs());
    }

    /**
     * Checks whether other servers should take over, and returns the time until the next check. The role thread.
     *
     * @param isSettled whether this server leads or has caught up, and waits for nothing
     */
    public long look(boolean isSettled) {
        long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        RaftLog log = division.get().getRaftLog();
        boolean isIdle = isSettled && log.getFlushIndex() == lastFlushed;
        lastFlushed = log.getFlushIndex();
        long pauseMs = isIdle ? RoleMonitor.IDLE_LOOK_MS : RoleMonitor.LOOK_MS;
        warnings.look(state.fsyncWarningMs(), nowMs, pauseMs);
        if (!leaveStall()) {
            lookAtPriorities(nowMs);
        }
        return pauseMs;
    }

    /** Returns whether a transfer has begun. */
    private boolean leaveStall() {
        Optional<Stall.Cause> cause = progress.takeHandover();
        if (cause.isEmpty() || successor().isEmpty()) {
            return false;
        }
        progress.warn(cause.get(), "transfers the leadership");
        // The transfer logs its outcome, and is repeated later if necessary.
        var _ = resign();
        return true;
    }

    private FollowerNote noteOf(PeerState peer) {
        return notes.apply(peer.id());
    }

    private void lookAtPriorities(long nowMs) {
        RaftServer.Division current = division.get();
        if (!current.getInfo().isLeaderReady()) {
            return;
        }
        Voters weights = RatisStatus.quorum(current.getRaftConf()).current();
        // A voter of weight 0 may have the newest log, so it can be elected. It then yields to any that is fit.
        int ownPriority = weights.weightOf(RatisTypes.serverId(current.getId())) > 0
                ? state.leaderPriority()
                : FollowerNote.UNFIT;
        List<PreferredLeader.Voter> voters = RatisStatus.peers(current).stream()
                .filter(peer -> isAnsweringVoter(peer) && weights.weightOf(peer.id()) > 0)
                .filter(peer -> !progress.wasJustReplaced(peer.id()))
                .map(peer -> new PreferredLeader.Voter(peer.id(), noteOf(peer).priority(), peer.matchIndex()))
                .toList();
        long commit = current.getRaftLog().getLastCommittedIndex();
        preferred
                .look(current.getInfo().getCurrentTerm(), ownPriority, commit, voters, nowMs)
                .ifPresent(target -> {
                    LOG.info("transferring the leadership to server {}, which has a higher priority", target);
                    // The transfer logs its outcome, and is repeated later if necessary.
                    var _ = transfer(RatisTypes.peerId(target), timeouts.electionMaxMs());
                });
    }

    /** Gives up the leadership without a successor. Completes with whether it worked. */
    public CompletionStage<Boolean> stepDown() {
        return transfer(null, TRANSFER_TIMEOUT_MS);
    }

    /** Transfers the leadership to another voter. Completes with whether it worked. */
    public CompletionStage<Boolean> transferTo(int target) {
        return transfer(RatisTypes.peerId(target), TRANSFER_TIMEOUT_MS);
    }

    /** Transfers the leadership to the {@link #successor}. Completes soon, with whether another server leads. */
    public CompletionStage<Boolean> resign() {
        return successor()
                .map(target -> transfer(RatisTypes.peerId(target), RESIGN_TIMEOUT_MS))
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    /**
     * Returns the voter whose log goes furthest, if this server leads and another voter with weight answers. One that is
     * fit and has the committed entries comes first.
     */
    public Optional<Integer> successor() {
        RaftServer.Division current = division.get();
        if (!current.getInfo().isLeaderReady()) {
            return Optional.empty();
        }
        Voters weights = RatisStatus.quorum(current.getRaftConf()).current();
        long commit = current.getRaftLog().getLastCommittedIndex();
        return RatisStatus.peers(current).stream()
                .filter(peer -> isAnsweringVoter(peer) && weights.weightOf(peer.id()) > 0)
                .max(Comparator.comparing((PeerState peer) -> peer.matchIndex() >= commit && isFit(peer))
                        .thenComparingLong(PeerState::matchIndex)
                        .thenComparingInt(peer -> noteOf(peer).priority()))
                .map(PeerState::id);
    }

    private boolean isFit(PeerState peer) {
        return noteOf(peer).priority() != FollowerNote.UNFIT && !progress.wasJustReplaced(peer.id());
    }

    private boolean isAnsweringVoter(PeerState peer) {
        return !peer.observer() && peer.silentMs() < timeouts.electionMinMs();
    }

    private CompletionStage<Boolean> transfer(RaftPeerId target, long timeoutMs) {
        return new LeadershipTransfer(division.get(), client, callIds.getAsLong()).run(target, timeoutMs);
    }
}
