package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.RaftGroupIdProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends requests of other servers to a server's port, byte by byte. */
@Timeout(300)
class PeerPortTest {

    private static final int APPEND = 1;
    private static final int FAILED = 5;
    private static final int APPENDED_WITHOUT_CLIENTS = 7;
    private static final int HEADER_BYTES = 9;

    private static final ByteString NO_ID = ByteString.copyFrom(new byte[16]);

    @TempDir
    Path directory;

    @Test
    void aRequestWithTheNumberZeroGetsNoAnswer() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 1, LogLimits.USUAL).start()) {
            int port = ensemble.members().get(1).raftPort();
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                ask(out, 0, NO_ID);
                ask(out, 7, NO_ID);

                DataInputStream in = new DataInputStream(socket.getInputStream());
                byte[] reason = new byte[PlayedFrames.readLength(in) - HEADER_BYTES];
                assertThat(in.readByte()).isEqualTo((byte) FAILED);
                assertThat(in.readLong())
                        .as("the first answer is that to the second question")
                        .isEqualTo(7);
                in.readFully(reason);
                assertThat(new String(reason, StandardCharsets.UTF_8)).contains("not found");
            }
        }
    }

    @Test
    void eachAnswerToAnAppendReportsWhetherTheFollowerHasClients() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 1, LogLimits.USUAL).start()) {
            TestNode observer = ensemble.node(2);
            ByteString group =
                    RaftGroupId.valueOf(observer.settings().groupId()).toByteString();
            int port = ensemble.members().get(1).raftPort();
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                DataInputStream in = new DataInputStream(socket.getInputStream());
                ask(out, 1, group);
                assertThat(answerKind(in)).isEqualTo((byte) APPEND);

                observer.state().loseClients();

                ask(out, 2, group);
                assertThat(answerKind(in)).isEqualTo((byte) APPENDED_WITHOUT_CLIENTS);
                ask(out, 3, NO_ID);
                assertThat(answerKind(in)).isEqualTo((byte) FAILED);
            }
        }
    }

    @Test
    void theOnlyVoterAcceptsNoEntriesFromAnotherServer() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode leader = ensemble.leader();
            List<String> written = RaftNodeTest.writeMany(leader, "x", 3);
            ByteString group = RaftGroupId.valueOf(leader.settings().groupId()).toByteString();
            int port = ensemble.members().get(0).raftPort();
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                send(
                        new DataOutputStream(socket.getOutputStream()),
                        1,
                        fromLeader(group, "2", 9, RaftLog.INVALID_LOG_INDEX)
                                .setServerRequest(request(group, "2", "1"))
                                .addEntries(entry(9, "another")));

                assertThat(socket.getInputStream().read()).as("the end").isEqualTo(-1);
            }
            assertThat(leader.state().entries()).isEqualTo(written);
            assertThat(leader.raft().isLeaderReady()).isTrue();
        }
    }

    /** So it is when server 2 has taken over the address of server 3. The leader would count its answer for both. */
    @Test
    void aServerRejectsEntriesThatAreMeantForAnotherMember() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = ensemble.node(2);
            follower.start(StartMode.FOUNDING);
            ByteString group =
                    RaftGroupId.valueOf(follower.settings().groupId()).toByteString();
            try (Socket socket = new Socket(
                    InetAddress.getLoopbackAddress(), ensemble.members().get(1).raftPort())) {
                send(
                        new DataOutputStream(socket.getOutputStream()),
                        1,
                        fromLeader(group, "1", 1, RaftLog.INVALID_LOG_INDEX).addEntries(entry(1, "for 3")));

                assertThat(answerKind(new DataInputStream(socket.getInputStream())))
                        .isEqualTo((byte) FAILED);
            }
        }
    }

    /**
     * The first leader's entry reached no other server. The second leader's heartbeat does not name the entry before
     * it, so it must not commit anything.
     */
    @Test
    void anEntryThatTheLeaderDoesNotHaveIsNotCommittedButReplaced() throws IOException {
        try (TestEnsemble ensemble = new TestEnsemble(directory, 3, 0, LogLimits.USUAL)) {
            TestNode follower = ensemble.node(3);
            follower.start(StartMode.FOUNDING);
            ByteString group =
                    RaftGroupId.valueOf(follower.settings().groupId()).toByteString();
            int port = ensemble.members().get(2).raftPort();
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                DataInputStream in = new DataInputStream(socket.getInputStream());

                send(
                        out,
                        1,
                        fromLeader(group, "1", 1, RaftLog.INVALID_LOG_INDEX).addEntries(entry(1, "lost")));
                assertThat(answer(in).getResult()).isEqualTo(AppendResult.SUCCESS);
                send(out, 2, fromLeader(group, "2", 2, 0));
                assertThat(answer(in).getFollowerCommit()).isEqualTo(RaftLog.INVALID_LOG_INDEX);
                send(out, 3, fromLeader(group, "2", 2, 0).addEntries(entry(2, "kept")));
                assertThat(answer(in).getResult()).isEqualTo(AppendResult.SUCCESS);
            }
            ensemble.awaitEverywhere(List.of("kept"));
        }
    }

    private static AppendEntriesRequestProto.Builder fromLeader(ByteString group, String id, long term, long commit) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(request(group, id, "3"))
                .setLeaderTerm(term)
                .setLeaderCommit(commit);
    }

    /** Returns the first entry of a log. */
    private static LogEntryProto entry(long term, String text) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(0)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(NO_ID)
                        .setLogData(ByteString.copyFromUtf8(text)))
                .build();
    }

    private static AppendEntriesReplyProto answer(DataInputStream in) throws IOException {
        byte[] frame = in.readNBytes(PlayedFrames.readLength(in));
        assertThat(frame[0]).as(new String(frame, StandardCharsets.ISO_8859_1)).isEqualTo((byte) APPEND);
        return AppendEntriesReplyProto.parseFrom(ByteString.copyFrom(frame, HEADER_BYTES, frame.length - HEADER_BYTES));
    }

    private static byte answerKind(DataInputStream in) throws IOException {
        int length = PlayedFrames.readLength(in);
        byte kind = in.readByte();
        in.readNBytes(length - 1);
        return kind;
    }

    /** Sends a request with an old term or an unknown group, which the server refuses. */
    private static void ask(DataOutputStream out, long callId, ByteString group) throws IOException {
        send(out, callId, AppendEntriesRequestProto.newBuilder().setServerRequest(request(group, "1", "2")));
    }

    private static RaftRpcRequestProto.Builder request(ByteString group, String from, String to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(from))
                .setReplyId(ByteString.copyFromUtf8(to))
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group));
    }

    private static void send(DataOutputStream out, long callId, AppendEntriesRequestProto.Builder request)
            throws IOException {
        PlayedFrames.write(out, APPEND, callId, request.build().toByteArray());
    }
}
