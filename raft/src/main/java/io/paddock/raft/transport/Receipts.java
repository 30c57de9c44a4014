package io.paddock.raft.transport;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.raftlog.RaftLog;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a leader and its follower in contact while a request takes long to arrive, and heartbeats wait behind it. Owned
 * by the thread that reads the connection.
 *
 * <p>As long as bytes arrive, the follower repeats the connection's last heartbeat to itself, without its log
 * positions. Raft permits duplicates, and checks the term as usual. If the sender still leads, it gets a {@link Receipt}: a
 * reply with the number 0, which acknowledges no entry.
 */
final class Receipts implements FrameChannel.Progress {

    private static final Logger LOG = LoggerFactory.getLogger(Receipts.class);
    /** A third of the shortest election timeout. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final RaftServer server;
    private final GuardedRequests requests;
    private final FrameChannel channel;
    private final Following following;
    /** Null before the first one. */
    private Frame heartbeat;

    private long heartbeatNanos;
    private long contactNanos;

    Receipts(RaftServer server, GuardedRequests requests, FrameChannel channel, Following following) {
        this.following = following;
        this.server = server;
        this.requests = requests;
        this.channel = channel;
    }

    /** Called for each request without entries that the guard has accepted. Returns the time since the last one, or 0. */
    long heartbeatArrived(Frame frame) {
        if (frame.callId() == Frame.NO_ANSWER) {
            return 0;
        }
        contactNanos = System.nanoTime();
        long intervalNanos = heartbeat == null ? 0 : contactNanos - heartbeatNanos;
        heartbeat = frame;
        heartbeatNanos = contactNanos;
        return intervalNanos;
    }

    @Override
    public void partArrived() {
        long now = System.nanoTime();
        if (heartbeat == null || now - contactNanos < PAUSE_NANOS) {
            return;
        }
        contactNanos = now;
        try {
            AppendEntriesRequestProto repeated = requests.append(heartbeat).toBuilder()
                    .clearPreviousLog()
                    .clearCommitInfos()
                    .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                    .build();
            following.leaderReports().partArrived(repeated.getLeaderTerm());
            Receipt receipt =
                    new Receipt(repeated.getServerRequest().getCallId(), now - heartbeatNanos, following.applied());
            // After a failure there is no receipt, and the request itself gets the error.
            CompletableFuture<Void> _ =
                    server.appendEntriesAsync(repeated).thenAccept(reply -> confirm(reply, receipt));
        } catch (IOException | RuntimeException rejected) {
            LOG.debug("{} gets no receipt", channel, rejected);
        }
    }

    private void confirm(AppendEntriesReplyProto reply, Receipt receipt) {
        if (reply.getResult() == AppendEntriesReplyProto.AppendResult.NOT_LEADER) {
            return;
        }
        try {
            channel.send(Frame.Kind.APPEND, Frame.NO_ANSWER, receipt.encode());
        } catch (IOException broken) {
            LOG.debug("the receipt for {} could not be sent", channel, broken);
        }
    }
}
