package io.paddock.raft.append;

import io.paddock.raft.RaftSettings;
import io.paddock.raft.ReplicatedState;
import io.paddock.raft.ratis.RatisSettings;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.raft.transport.PeerSockets;
import io.paddock.raft.transport.SocketRpc;
import io.paddock.ratis.conf.Parameters;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.rpc.RpcType;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.RaftServerRpc;
import io.paddock.ratis.server.ServerFactory;
import io.paddock.ratis.server.leader.FollowerInfo;
import io.paddock.ratis.server.leader.LeaderState;
import io.paddock.ratis.server.leader.LogAppender;
import java.util.function.BiFunction;

/** Makes Ratis use {@link SocketRpc} and {@link PipelinedLogAppender}. */
public final class SocketRpcFactory implements ServerFactory {

    private static final String KEY = "paddock.raft.transport";
    private static final String STATE = "paddock.raft.state";
    private static final String REPORTS = "paddock.raft.reports";

    private final RpcType type;
    private final Parameters parameters;
    private final BatchedFollowers batched = new BatchedFollowers();

    /**
     * The settings for connections to other servers.
     *
     * @param addresses returns the address of a peer for the one that Ratis has recorded, which is empty for an unknown
     *     peer
     * @param port the port to listen on, 0 for none
     * @param answerMs the timeout for replies
     * @param messageBytesMax the longest message
     */
    public record Transport(
            PeerSockets sockets,
            BiFunction<RaftPeerId, String, String> addresses,
            int port,
            int answerMs,
            int messageBytesMax) {

        /** Returns the transport for these settings. */
        public static Transport of(RaftSettings settings) {
            PeerSockets sockets =
                    new PeerSockets(settings.bindHost(), settings.tls(), settings.proof(), settings.hosts());
            int messageBytesMax = Math.toIntExact(RatisSettings.longestMessage(settings.limits()));
            BiFunction<RaftPeerId, String, String> addresses = (peer, remembered) ->
                    settings.locator().raftAddressOf(RatisTypes.serverId(peer)).orElse(remembered);
            return new Transport(
                    sockets, addresses, settings.self().raftPort(), RatisSettings.ANSWER_MS, messageBytesMax);
        }

        /**
         * Returns the parameters for Ratis.
         *
         * @param state reports whether another entry is about to be submitted, and whether there are clients
         * @param reports receives what heartbeats show while this server leads
         */
        public Parameters asParameters(ReplicatedState state, FollowerReports reports) {
            Parameters parameters = new Parameters();
            parameters.put(KEY, this, Transport.class);
            parameters.put(STATE, state, ReplicatedState.class);
            parameters.put(REPORTS, reports, FollowerReports.class);
            return parameters;
        }
    }

    SocketRpcFactory(RpcType type, Parameters parameters) {
        this.type = type;
        this.parameters = parameters;
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
        Transport transport = parameters.getNonNull(KEY, Transport.class);
        return new SocketRpc(
                type,
                server,
                transport.sockets(),
                transport.addresses(),
                transport.port(),
                transport.answerMs(),
                transport.messageBytesMax(),
                state()::hasClients);
    }

    private ReplicatedState state() {
        return parameters.getNonNull(STATE, ReplicatedState.class);
    }

    @Override
    public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        return new PipelinedLogAppender(
                server, state, follower, state(), batched, parameters.getNonNull(REPORTS, FollowerReports.class));
    }
}
