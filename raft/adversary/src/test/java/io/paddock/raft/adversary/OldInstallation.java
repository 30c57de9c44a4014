package io.paddock.raft.adversary;

import io.paddock.raft.ratis.SnapshotOffers;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotResult;
import io.paddock.ratis.proto.RaftProtos.RaftRpcReplyProto;
import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.server.RaftServer;
import io.paddock.simulation.Reverted;
import io.paddock.simulation.SimulatedProcess;
import io.paddock.simulation.Simulation;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Restores two bugs in Ratis' own installation of snapshots, which Paddock does not use.
 *
 * <p>In the first, a follower refuses entries from a leader's offer on until it can answer another offer with nothing
 * missing. A new leader may never make one. In the second, a follower that needs another snapshot before it has
 * installed the first one refuses entries permanently.
 */
public final class OldInstallation {

    /** The first of these bugs. */
    static final String ENDS_WITH_AN_OFFER = "ENDS_WITH_AN_OFFER";

    /** Both bugs. */
    static final String ONE_AT_A_TIME = "ONE_AT_A_TIME";

    /** The processes that refuse entries, with the first entry of the leader's log in its first offer. */
    private static final Map<SimulatedProcess, Long> REFUSING = new HashMap<>();

    private OldInstallation() {}

    /** Replaces {@link SnapshotOffers#answer}. */
    public static InstallSnapshotReplyProto answer(
            SnapshotOffers offers, InstallSnapshotRequestProto offer, long lastIndex) throws IOException {
        InstallSnapshotReplyProto reply = offers.answer(offer, lastIndex);
        boolean isOneAtATime = Reverted.has(ONE_AT_A_TIME);
        if (!isOneAtATime && !Reverted.has(ENDS_WITH_AN_OFFER)) {
            return reply;
        }
        SimulatedProcess process = Simulation.inUse().currentProcess();
        long first = offer.getNotification().getFirstAvailableTermIndex().getIndex();
        if (reply.getResult() == InstallSnapshotResult.IN_PROGRESS) {
            REFUSING.putIfAbsent(process, first);
        } else if (reply.getResult() != InstallSnapshotResult.NOT_LEADER
                && (!isOneAtATime || REFUSING.getOrDefault(process, first) == first)) {
            REFUSING.remove(process);
        }
        return reply;
    }

    /** Replaces {@link RaftServer#appendEntriesAsync}. */
    public static CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(
            RaftServer server, AppendEntriesRequestProto request) throws IOException {
        if (request.getEntriesCount() == 0
                || !REFUSING.containsKey(Simulation.inUse().currentProcess())) {
            return server.appendEntriesAsync(request);
        }
        return CompletableFuture.completedFuture(AppendEntriesReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setRequestorId(request.getServerRequest().getRequestorId())
                        .setReplyId(request.getServerRequest().getReplyId())
                        .setRaftGroupId(request.getServerRequest().getRaftGroupId())
                        .setCallId(request.getServerRequest().getCallId()))
                .setTerm(request.getLeaderTerm())
                .setResult(AppendResult.INCONSISTENCY)
                .setNextIndex(nextIndex(server))
                .build());
    }

    private static long nextIndex(RaftServer server) throws IOException {
        RaftGroupId group = server.getGroupIds().iterator().next();
        return server.getDivision(group).getRaftLog().getNextIndex();
    }
}
