package io.paddock.raft.transport;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import io.paddock.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import io.paddock.ratis.protocol.RaftPeer;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.rpc.RpcType;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.RaftServerRpc;
import io.paddock.ratis.server.impl.VoteWait;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/**
 * Ratis' communication with other servers, over sockets. Votes and similar messages share a connection per peer. Each
 * appender has its own for entries, so neither waits for the other.
 */
public final class SocketRpc implements RaftServerRpc {

    /** A running host refuses at once. A silent host proves nothing. */
    private static final int REFUSAL_MS = 200;

    private final RpcType type;
    private final RaftServer server;
    private final PeerSockets sockets;
    private final int port;
    private final int answerMs;
    private final int bodyBytesMax;
    private final BooleanSupplier hasClients;
    private final BiFunction<RaftPeerId, String, String> current;
    private final Map<RaftPeerId, String> addresses = new ConcurrentHashMap<>();
    private final Map<RaftPeerId, PeerLink> links = new ConcurrentHashMap<>();
    private volatile PeerHandlers handlers = PeerHandlers.NONE;
    private volatile PeerListener listener;

    /**
     * @param current returns the current address of a peer for the one that Ratis has recorded, which is empty for an
     *     unknown peer
     *
     * @param port the port to listen on, 0 for none
     * @param answerMs the timeout for replies
     * @param bodyBytesMax the longest message
     * @param hasClients returns whether this server needs commit notifications at once; called for each reply
     */
    public SocketRpc(
            RpcType type,
            RaftServer server,
            PeerSockets sockets,
            BiFunction<RaftPeerId, String, String> current,
            int port,
            int answerMs,
            int bodyBytesMax,
            BooleanSupplier hasClients) {
        this.current = current;
        this.type = type;
        this.server = server;
        this.sockets = sockets;
        this.port = port;
        this.answerMs = answerMs;
        this.bodyBytesMax = bodyBytesMax;
        this.hasClients = hasClients;
    }

    /** Sets the handlers. Call it before the start. */
    public void answerWith(PeerHandlers wanted) {
        handlers = wanted;
    }

    @Override
    public void start() throws IOException {
        if (port == 0) {
            return;
        }
        try {
            listener = new PeerListener(
                    server.getId(), server, handlers, sockets, sockets.listen(port), bodyBytesMax, hasClients);
        } catch (IOException taken) {
            throw new IOException("cannot listen for other servers on port " + port + ": " + taken.getMessage(), taken);
        }
        listener.start();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        PeerListener started = listener;
        return started == null ? new InetSocketAddress(port) : started.address();
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    /**
     * Returns a connection for the caller alone, who must close it. This is the connection of the vote if that is idle:
     * a new leader must reach its voters within the election time-out, and a TLS handshake may take longer.
     */
    public PeerLink takeLink(RaftPeer peer) {
        addresses.put(peer.getId(), peer.getAddress());
        PeerLink ofVote = links.get(peer.getId());
        boolean isTaken = ofVote != null && ofVote.isIdle() && links.remove(peer.getId(), ofVote);
        return isTaken ? ofVote : link(peer.getId());
    }

    private PeerLink link(RaftPeerId peer) {
        int id = Integer.parseInt(peer.toString());
        return new PeerLink(peer.toString(), () -> currentAddress(peer), sockets, answerMs, bodyBytesMax)
                .sending(() -> handlers.guard().clusterId())
                .between(() -> new Starts(
                        handlers.guard().incarnation(), handlers.guard().startOf(id)))
                .refusingWhile(() -> handlers.guard().isOutdated(id))
                .withholdingWhile(() -> !handlers.guard().maySendTo(id));
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        for (RaftPeer peer : peers) {
            sockets.prepare(current.apply(peer.getId(), peer.getAddress()));
            addresses.put(peer.getId(), peer.getAddress());
        }
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        int voter = Integer.parseInt(request.getServerRequest().getReplyId().toStringUtf8());
        if (!handlers.guard().mayAskForVote(voter)) {
            throw new IOException("server " + voter + " or a majority has not confirmed this start yet");
        }
        long extraMs = request.getPreVote()
                ? 0
                : VoteWait.extraMs(
                        request.getCandidateTerm(),
                        request.getCandidateLastEntry().getTerm());
        return RequestVoteReplyProto.parseFrom(
                linkOf(request.getServerRequest()).call(Frame.Kind.VOTE, request, extraMs));
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return StartLeaderElectionReplyProto.parseFrom(
                linkOf(request.getServerRequest()).call(Frame.Kind.START_ELECTION, request));
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return AppendEntriesReplyProto.parseFrom(
                linkOf(request.getServerRequest()).call(Frame.Kind.APPEND, request));
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return InstallSnapshotReplyProto.parseFrom(
                linkOf(request.getServerRequest()).call(Frame.Kind.SNAPSHOT_NOTICE, request));
    }

    /** Asks another voter whether it has also lost the leader, see {@link LeaderWatch#asked}. */
    public RequestVoteReplyProto askWhetherLost(RequestVoteRequestProto question) throws IOException {
        return RequestVoteReplyProto.parseFrom(
                linkOf(question.getServerRequest()).call(Frame.Kind.LEADER_LOST, question));
    }

    /** Returns whether {@code peer} has a connection on which it sent its log to this server. */
    public boolean isConnected(RaftPeerId peer) {
        PeerListener started = listener;
        return started != null && started.isConnected(peer);
    }

    /** Asks a leader for a read index, on the connection of its log. The question may be lost. */
    public void ask(RaftPeerId leader, ReadIndex.Question question) throws IOException {
        PeerListener started = listener;
        if (started != null) {
            started.ask(leader, question);
        }
    }

    /** Closes the connections of servers that do not read this server's replies. For one thread, which calls it regularly. */
    public void closeBlocked() {
        PeerListener started = listener;
        if (started != null) {
            started.closeBlocked();
        }
    }

    /** Returns whether the host of {@code peer} refuses connections to its port. */
    public boolean isRefusedBy(RaftPeerId peer) throws IOException {
        return sockets.isRefused(requireAddress(peer), REFUSAL_MS);
    }

    private PeerLink linkOf(RaftRpcRequestProto request) throws IOException {
        RaftPeerId peer = RaftPeerId.valueOf(request.getReplyId());
        requireAddress(peer);
        return links.computeIfAbsent(peer, this::link);
    }

    private String requireAddress(RaftPeerId peer) throws IOException {
        String address = currentAddress(peer);
        if (address.isEmpty()) {
            throw new IOException("the address of server " + peer + " is not known");
        }
        return address;
    }

    private String currentAddress(RaftPeerId peer) {
        return current.apply(peer, addresses.getOrDefault(peer, ""));
    }

    @Override
    public void handleException(RaftPeerId serverId, Exception e, boolean reconnect) {
        if (reconnect) {
            close(links.remove(serverId));
        }
    }

    private static void close(PeerLink link) {
        if (link != null) {
            link.close();
        }
    }

    @Override
    public void close() throws IOException {
        links.values().forEach(PeerLink::close);
        PeerListener started = listener;
        if (started != null) {
            started.close();
        }
    }
}
