package org.apache.ratis.server.impl;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One real server, {@code a}, among {@link ScriptedPeers}. Each id is one letter, and a configuration is a string of
 * them: {@code "abc/d"} has three voters and the listener {@code d}. No election starts unless the test asks for it.
 */
@Timeout(120)
abstract class ScriptedServerBase {
    static final RaftPeerId SELF = RaftPeerId.valueOf("a");
    static final TermIndex FIRST = TermIndex.valueOf(1, 0);

    final RaftGroupId groupId = RaftGroupId.randomId();
    final RaftProperties properties = new RaftProperties();
    final ScriptedPeers peers = new ScriptedPeers();
    Supplier<StateMachine> stateMachine = BaseStateMachine::new;
    TimeDuration electionTimeout = TimeDuration.valueOf(10, TimeUnit.MINUTES);
    RaftServerImpl server;

    @TempDir
    Path directory;

    private RaftGroup group;
    private RaftServer proxy;

    /** Starts the server with an empty log. */
    void start(String conf) throws IOException {
        RaftConfigKeys.Rpc.setType(properties, peers.getRpcType());
        RaftServerConfigKeys.setStorageDir(properties, Collections.singletonList(directory.toFile()));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, electionTimeout);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, electionTimeout.multiply(2));
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        List<RaftPeer> all = new ArrayList<>(voters(conf));
        all.addAll(listeners(conf));
        group = RaftGroup.valueOf(groupId, all);
        restart();
    }

    /** Starts the server, and lets the leader {@code b} commit the configuration as entry {@link #FIRST}. */
    void startAsFollower(String conf) throws IOException {
        start(conf);
        assertTrue(append("b", 1, null, 0, conf(1, 0, conf)));
    }

    /** Starts the server as the leader of term 2, with entry 1 committed and on all servers. */
    void startAsLeader(String conf) throws Exception {
        startAsFollower(conf);
        campaign().join();
        await(() -> server.getInfo().isLeaderReady()
                && Arrays.stream(leader().getFollowerNextIndices()).allMatch(next -> next == 2));
    }

    void restart() throws IOException {
        stop();
        Parameters parameters = new Parameters();
        parameters.put(peers.getRpcType().name(), peers, ScriptedPeers.class);
        proxy = RaftServer.newBuilder()
                .setServerId(SELF)
                .setGroup(group)
                .setProperties(properties)
                .setParameters(parameters)
                .setStateMachine(stateMachine.get())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        proxy.start();
        server = (RaftServerImpl) proxy.getDivision(groupId);
    }

    @AfterEach
    void stop() throws IOException {
        if (proxy != null) {
            proxy.close();
            proxy = null;
        }
    }

    /** Starts an election without a pre-vote, and returns its thread. */
    Thread campaign() throws ReflectiveOperationException {
        return campaign(server, true);
    }

    static Thread campaign(RaftServerImpl server, boolean skipPreVote) throws ReflectiveOperationException {
        synchronized (server) {
            server.changeToCandidate(skipPreVote);
            Object election = ((AtomicReference<?>) get(server.getRole(), "leaderElection")).get();
            return (Thread) get(election, "daemon");
        }
    }

    LeaderStateImpl leader() {
        return server.getRole().getLeaderStateNonNull();
    }

    FollowerInfo follower(String id) {
        return leader().getLogAppender(RaftPeerId.valueOf(id)).get().getFollower();
    }

    /** Returns the directory with the log and the metadata. */
    Path current() {
        return server.getRaftStorage().getStorageDir().getCurrentDir().toPath();
    }

    /** Sends AppendEntries to the server, and returns whether it acknowledges the entries. */
    boolean append(String leader, long term, TermIndex previous, long commit, LogEntryProto... entries)
            throws IOException {
        AppendEntriesRequestProto request = ServerProtoUtils.toAppendEntriesRequestProto(
                member(leader), SELF, term, Arrays.asList(entries), commit, false, previous, null, 0, null);
        return server.appendEntries(request).getResult() == AppendResult.SUCCESS;
    }

    RequestVoteReplyProto requestVote(String candidate, long term, TermIndex last) throws IOException {
        return server.requestVote(
                ServerProtoUtils.toRequestVoteRequestProto(member(candidate), SELF, term, last, false));
    }

    boolean votesFor(String candidate, long term, TermIndex last) throws IOException {
        return requestVote(candidate, term, last).getServerReply().getSuccess();
    }

    private RaftGroupMemberId member(String id) {
        return RaftGroupMemberId.valueOf(RaftPeerId.valueOf(id), groupId);
    }

    RaftClientReply write() throws Exception {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(ClientId.randomId())
                .setServerId(SELF)
                .setGroupId(groupId)
                .setMessage(Message.valueOf("x"))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        return result(server.submitClientRequestAsync(request));
    }

    Future<RaftClientReply> setConfiguration(String conf) throws IOException {
        return server.setConfigurationAsync(
                new SetConfigurationRequest(ClientId.randomId(), SELF, groupId, 0, voters(conf), listeners(conf)));
    }

    <T> T result(Future<T> future) throws Exception {
        await(future::isDone);
        return future.get();
    }

    /** Waits until the test's timeout at most. Wakes the appenders, which would miss a signal until the next heartbeat. */
    void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            server.getRole().getLeaderState().ifPresent(LeaderStateImpl::notifySenders);
            TimeUnit.MILLISECONDS.sleep(10);
        }
    }

    /** Returns whether the future ends, normally or not, within a time far above the timers under test. */
    static boolean endsSoon(Future<?> future) throws InterruptedException {
        try {
            future.get(10, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return future.isDone();
        }
    }

    static LogEntryProto entry(long term, long index) {
        StateMachineLogEntryProto.Builder body = StateMachineLogEntryProto.newBuilder()
                .setClientId(ClientId.emptyClientId().toByteString())
                .setCallId(index)
                .setLogData(ByteString.copyFromUtf8("x"));
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(body)
                .build();
    }

    static LogEntryProto conf(long term, long index, String conf) {
        RaftConfigurationImpl stable = RaftConfigurationImpl.newBuilder()
                .setConf(voters(conf), listeners(conf))
                .build();
        return LogProtoUtils.toLogEntryProto(stable, term, index);
    }

    static LogEntryProto jointConf(long term, long index, String from, String to) {
        RaftConfigurationImpl joint = RaftConfigurationImpl.newBuilder()
                .setOldConf(voters(from), listeners(from))
                .setConf(voters(to), listeners(to))
                .build();
        return LogProtoUtils.toLogEntryProto(joint, term, index);
    }

    private static List<RaftPeer> voters(String conf) {
        return toPeers(conf.replaceFirst("/.*", ""), RaftPeerRole.FOLLOWER);
    }

    private static List<RaftPeer> listeners(String conf) {
        return toPeers(conf.replaceFirst("[^/]*/?", ""), RaftPeerRole.LISTENER);
    }

    private static List<RaftPeer> toPeers(String ids, RaftPeerRole role) {
        return ids.chars()
                .mapToObj(id -> RaftPeer.newBuilder()
                        .setId(String.valueOf((char) id))
                        .setStartupRole(role)
                        .build())
                .collect(Collectors.toList());
    }

    static Object get(Object owner, String name) throws ReflectiveOperationException {
        return field(owner.getClass(), name).get(owner);
    }

    /** Opens a private field. The tests of races need it to force an order of threads. */
    static Field field(Class<?> type, String name) throws ReflectiveOperationException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
