package io.paddock.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.raft.ratis.RatisTypes;
import io.paddock.raft.transport.PlayedPeer;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.RaftConfigurationProto;
import io.paddock.ratis.proto.RaftProtos.RaftPeerProto;
import io.paddock.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import io.paddock.ratis.protocol.ClientId;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * An ensemble in which only the last server is real. The test plays the others, so it controls the time of every
 * message.
 */
final class PlayedEnsemble implements AutoCloseable {

    /** With these time-outs the real server never starts an election by itself. */
    static final RaftTimeouts SLOW_ELECTIONS = new RaftTimeouts(30_000, 40_000, 30_000, 40_000);

    private static final ClientId CLIENT = ClientId.randomId();

    private final List<RaftMember> members;
    private final TestNode node;
    private final List<PlayedPeer> peers = new ArrayList<>();

    PlayedEnsemble(Path directory, int size, RaftTimeouts timeouts) throws IOException {
        this(directory, size, timeouts, LogLimits.USUAL);
    }

    PlayedEnsemble(Path directory, int size, RaftTimeouts timeouts, LogLimits limits) throws IOException {
        this(directory, size, timeouts, limits, false, StartMode.FOUNDING);
    }

    /** Creates an ensemble whose real server is an observer. */
    static PlayedEnsemble withObserver(Path directory, int size) throws IOException {
        return withObserver(directory, size, SLOW_ELECTIONS);
    }

    static PlayedEnsemble withObserver(Path directory, int size, RaftTimeouts timeouts) throws IOException {
        return new PlayedEnsemble(directory, size, timeouts, LogLimits.USUAL, true, StartMode.FOUNDING);
    }

    /** Creates an ensemble whose real server waits to be added to the others. */
    static PlayedEnsemble withNewServer(Path directory, int size) throws IOException {
        return new PlayedEnsemble(directory, size, SLOW_ELECTIONS, LogLimits.USUAL, false, StartMode.JOINING);
    }

    private PlayedEnsemble(
            Path directory, int size, RaftTimeouts timeouts, LogLimits limits, boolean isObserver, StartMode mode)
            throws IOException {
        members = IntStream.rangeClosed(1, size)
                .mapToObj(id -> TestEnsemble.member(id, isObserver && id == size))
                .toList();
        RaftSettings settings = new RaftSettings(
                size, "test", members, true, directory.resolve("log"), "127.0.0.1", timeouts, limits, Optional.empty());
        node = new TestNode(
                settings, directory, (server, target) -> CompletableFuture.completedFuture(Optional.empty()));
        for (RaftMember member : members.subList(0, size - 1)) {
            peers.add(new PlayedPeer(member, settings));
        }
        node.start(mode);
    }

    List<RaftMember> members() {
        return members;
    }

    TestNode node() {
        return node;
    }

    PlayedPeer peer(int id) {
        return peers.get(id - 1);
    }

    /** Returns the entry with which a leader begins its term. */
    LogEntryProto members(long term, long index) {
        return membersEntry(term, index, members, List.of());
    }

    /** Returns an entry that changes the members; {@code before} is empty when the change is complete. */
    static LogEntryProto membersEntry(long term, long index, List<RaftMember> members, List<RaftMember> before) {
        RaftConfigurationProto.Builder all = RaftConfigurationProto.newBuilder()
                .addAllPeers(peers(members, false))
                .addAllListeners(peers(members, true))
                .addAllOldPeers(peers(before, false))
                .addAllOldListeners(peers(before, true));
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(all)
                .build();
    }

    private static List<RaftPeerProto> peers(List<RaftMember> members, boolean isObserver) {
        return members.stream()
                .filter(member -> member.observer() == isObserver)
                .map(member -> RatisTypes.peer(member).getRaftPeerProto())
                .toList();
    }

    static LogEntryProto write(long term, long index, String text) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(CLIENT.toByteString())
                        .setCallId(index * 100 + term)
                        .setLogData(ByteString.copyFrom(text, UTF_8)))
                .build();
    }

    @Override
    public void close() throws IOException {
        node.close();
        for (PlayedPeer peer : peers) {
            peer.close();
        }
    }
}
