package io.paddock.raft.ratis;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotResult;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcReplyProto;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.server.raftlog.RaftLog;
import java.io.IOException;
import java.util.concurrent.CompletionException;

/**
 * Translates leaders' offers of snapshots for {@link SnapshotInstallation}. Ratis receives them only as heartbeats,
 * which identify the leader: its own installation depends on the leader asking again, and refuses entries until then.
 */
public final class SnapshotOffers {

    private final RaftServer server;
    private final RaftServer.Division division;
    private final RatisAdapter adapter;
    private final SnapshotInstallation installation;

    /** For one run of Ratis. */
    public SnapshotOffers(
            RaftServer server, RaftServer.Division division, RatisAdapter adapter, SnapshotInstallation installation) {
        this.server = server;
        this.division = division;
        this.adapter = adapter;
        this.installation = installation;
    }

    /** Answers the offer of a leader whose log ended at {@code lastIndex}. Does not wait for the snapshot. */
    public InstallSnapshotReplyProto answer(InstallSnapshotRequestProto offer, long lastIndex) throws IOException {
        if (!offer.hasNotification() || !offer.hasLastRaftConfigurationLogEntryProto()) {
            throw new IOException("expected a snapshot notice that lists the members");
        }
        AppendEntriesReplyProto heard = hearLeader(offer);
        if (heard.getResult() == AppendEntriesReplyProto.AppendResult.NOT_LEADER) {
            return reply(offer, heard.getTerm(), InstallSnapshotResult.NOT_LEADER, 0);
        }
        LogEntryProto members = offer.getLastRaftConfigurationLogEntryProto();
        TermIndex first = TermIndex.valueOf(offer.getNotification().getFirstAvailableTermIndex());
        long held = held(first);
        return switch (installation.offered(
                new SnapshotInstallation.Offer(
                        RatisTypes.serverId(offer.getServerRequest().getRequestorId()),
                        offer.getLeaderTerm(),
                        RatisTypes.position(first),
                        lastIndex,
                        members),
                held)) {
            case HAS_LOG -> reply(offer, heard.getTerm(), InstallSnapshotResult.ALREADY_INSTALLED, held);
            case NEEDS_NONE -> reply(offer, heard.getTerm(), InstallSnapshotResult.SNAPSHOT_UNAVAILABLE, 0);
            case IN_PROGRESS -> reply(offer, heard.getTerm(), InstallSnapshotResult.IN_PROGRESS, 0);
        };
    }

    private AppendEntriesReplyProto hearLeader(InstallSnapshotRequestProto offer) throws IOException {
        AppendEntriesRequestProto heartbeat = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(offer.getServerRequest())
                .setLeaderTerm(offer.getLeaderTerm())
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                .setInitializing(true)
                .build();
        try {
            return server.appendEntriesAsync(heartbeat).join();
        } catch (CompletionException e) {
            throw new IOException(
                    "could not process the leader's snapshot offer as a heartbeat", RatisTypes.unwrapped(e));
        }
    }

    /** Up to where this disk has the leader's entries: what is committed, and its first entry. The leader counts them. */
    private long held(TermIndex first) {
        RaftLog log = division.getRaftLog();
        long committed = Math.min(committed(), log.getFlushIndex());
        boolean hasFirst = log.getFlushIndex() >= first.getIndex() && first.equals(log.getTermIndex(first.getIndex()));
        return hasFirst ? Math.max(committed, first.getIndex()) : committed;
    }

    /** The last entry that this server knows to be committed; after a restart its state knows more than its log. */
    public long committed() {
        return Math.max(
                division.getRaftLog().getLastCommittedIndex(), adapter.inState().index());
    }

    private InstallSnapshotReplyProto reply(
            InstallSnapshotRequestProto offer, long term, InstallSnapshotResult result, long index) {
        boolean isSuccess = result == InstallSnapshotResult.ALREADY_INSTALLED;
        return InstallSnapshotReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setRequestorId(offer.getServerRequest().getRequestorId())
                        .setReplyId(offer.getServerRequest().getReplyId())
                        .setRaftGroupId(offer.getServerRequest().getRaftGroupId())
                        .setCallId(offer.getServerRequest().getCallId())
                        .setSuccess(isSuccess))
                .setTerm(term)
                .setResult(result)
                .setSnapshotIndex(index)
                .build();
    }
}
