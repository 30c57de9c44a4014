package org.apache.ratis.server.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;

/** A leader continues correctly after a follower, a request or a read has failed. */
class TestLeaderRecovery extends ScriptedServerBase {

    @Test
    void lostEntriesDoNotCount() throws Exception {
        startAsLeader("abc");
        AtomicBoolean isResending = new AtomicBoolean();
        peers.onAppend = request -> {
            if (ScriptedPeers.receiver(request).equals("b")) {
                return ScriptedPeers.accept(request);
            }
            if (request.hasPreviousLog()) {
                return ScriptedPeers.reply(request, AppendResult.INCONSISTENCY, 0);
            }
            isResending.set(true);
            return ScriptedPeers.unreachable(request);
        };

        assertTrue(write().isSuccess());
        await(isResending::get);

        assertEquals(-1, follower("c").getMatchIndex(), "A leader counts entries that a follower reports as missing");
    }

    @Test
    void writesContinueAfterAFailedTransfer() throws Exception {
        startAsLeader("abc");
        // Stands for a thread that finds the connection refused before its caller continues.
        server.getServerExecutor().shutdown();
        field(RaftServerImpl.class, "serverExecutor").set(server, new ScheduledThreadPoolExecutor(0) {
            @Override
            public void execute(Runnable task) {
                task.run();
            }
        });

        TransferLeadershipRequest transfer =
                new TransferLeadershipRequest(ClientId.randomId(), SELF, groupId, 0, RaftPeerId.valueOf("b"), 1000);
        assertFalse(result(server.transferLeadershipAsync(transfer)).isSuccess());

        assertNull(write().getException(), "A leader rejects writes after a failed leadership transfer");
    }

    @Test
    void anAppenderReadsAgainAfterAFailedRead() throws Exception {
        stateMachine = () -> new BaseStateMachine() {
            @Override
            public CompletableFuture<ByteString> read(LogEntryProto entry, TransactionContext context) {
                throw new IllegalArgumentException("the data was purged");
            }
        };
        startAsFollower("abc");
        LogEntryProto.Builder unreadable = entry(1, 1).toBuilder();
        unreadable
                .getStateMachineLogEntryBuilder()
                .getStateMachineEntryBuilder()
                .setLogEntryProtoSerializedSize(100);
        assertTrue(append("b", 1, FIRST, 0, unreadable.build()));
        campaign().join();
        RaftPeer peer = follower("c").getPeer();
        FollowerInfo empty =
                new FollowerInfoImpl(server.getMemberId(), peer, id -> peer, Timestamp.currentTime(), 0, true);
        LogAppender appender = LogAppender.newLogAppenderDefault(server, leader(), empty);

        assertThrows(RaftLogIOException.class, () -> appender.newAppendEntriesRequest(1, false));

        assertThrows(
                RaftLogIOException.class,
                () -> appender.newAppendEntriesRequest(2, false),
                "An appender is unusable after a failed read");
    }

    @Test
    void aSignalBeforeTheWaitIsKept() throws Exception {
        AwaitForSignal signal = new AwaitForSignal("test");

        signal.signal();

        assertTrue(signal.await(100, TimeUnit.MILLISECONDS), "A signal just before the wait is lost");
    }

    @Test
    void aSnapshotRequestHasItsOwnTimeout() throws Exception {
        start("abc");
        SnapshotManagementRequestHandler handler = new SnapshotManagementRequestHandler(server);
        ClientId client = ClientId.randomId();
        Future<RaftClientReply> first =
                handler.takingSnapshotAsync(SnapshotManagementRequest.newCreate(client, SELF, groupId, 1, 3_000));
        handler.completeTakingSnapshot(0);
        assertTrue(first.get().isSuccess());

        Future<RaftClientReply> second =
                handler.takingSnapshotAsync(SnapshotManagementRequest.newCreate(client, SELF, groupId, 2, 60_000));

        assertFalse(endsSoon(second), "The timer of a completed snapshot request fails the next one");
    }
}
