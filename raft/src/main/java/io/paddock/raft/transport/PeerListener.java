package io.paddock.raft.transport;

import io.paddock.raft.AuthenticationExchange;
import io.paddock.raft.LogPosition;
import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.ratis.RaftThreads;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.CommitInfoProto;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.thirdparty.com.google.protobuf.MessageLite;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the questions of the other servers to Ratis and sends its answers back. A thread for each connection reads and asks Ratis; entries are
 * answered by the thread that writes the log.
 */
final class PeerListener implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerListener.class);
    /** Each other server has two or three. */
    private static final int CONNECTIONS_MAX = 256;
    /** The time limit for the first frame of a connection, including the TLS handshake. */
    private static final int FIRST_FRAME_MS = 10_000;

    private final RaftServer server;
    private final PeerHandlers handlers;
    private final GuardedRequests requests;
    private final PeerSockets sockets;
    private final ServerSocket socket;
    private final int bodyBytesMax;
    private final BooleanSupplier hasClients;
    private final Senders<FrameChannel> senders = new Senders<>();
    private final Set<FrameChannel> channels = ConcurrentHashMap.newKeySet();
    private final Thread acceptor = new Thread(this::accept, "raft-acceptor");
    private volatile boolean isClosed;

    /**
     * Takes the bound socket over.
     *
     * @param handlers answer what does not go to Ratis directly
     * @param sockets the factory of the bound socket
     * @param bodyBytesMax the longest request
     * @param hasClients whether this server needs commit notifications at once
     */
    PeerListener(
            RaftPeerId self,
            RaftServer server,
            PeerHandlers handlers,
            PeerSockets sockets,
            ServerSocket socket,
            int bodyBytesMax,
            BooleanSupplier hasClients) {
        this.server = server;
        this.handlers = handlers;
        this.requests = new GuardedRequests(self, handlers.guard());
        this.sockets = sockets;
        this.socket = socket;
        this.bodyBytesMax = bodyBytesMax;
        this.hasClients = hasClients;
    }

    void start() {
        acceptor.setDaemon(true);
        acceptor.start();
    }

    InetSocketAddress address() {
        return (InetSocketAddress) socket.getLocalSocketAddress();
    }

    /** Whether {@code peer} has a connection here over which it sent its log. */
    boolean isConnected(RaftPeerId peer) {
        return senders.isConnected(peer);
    }

    /** Sends a question on the connection of this leader's log, if there is one. */
    void ask(RaftPeerId leader, ReadIndex.Question question) throws IOException {
        Optional<FrameChannel> channel = senders.connectionOf(leader);
        if (channel.isPresent()) {
            channel.get().send(Frame.Kind.READ_INDEX, Frame.NO_ANSWER, question.encode());
        }
    }

    /** Closes the connections of servers that have stopped reading. The log's writer may be the thread that waits for one. */
    void closeBlocked() {
        for (FrameChannel channel : channels) {
            if (channel.isBlocked()) {
                LOG.info("closing the connection from {}: {}", channel, "it does not read the replies");
                try {
                    channel.close();
                } catch (IOException failed) {
                    LOG.debug("{} did not close cleanly", channel, failed);
                }
            }
        }
    }

    private void accept() {
        while (!isClosed) {
            try {
                welcome(sockets.accept(socket));
            } catch (IOException | RuntimeException | OutOfMemoryError failed) {
                // Also when there are too many threads: the next connection may have better luck, and nobody else
                // accepts it.
                if (!isClosed) {
                    LOG.warn(
                            "cannot accept a connection from another server: {}; if too many files are open, raise ulimit -n",
                            failed.getMessage());
                }
            }
        }
    }

    private void welcome(PeerSocket accepted) throws IOException {
        if (channels.size() >= CONNECTIONS_MAX) {
            accepted.close();
            throw new IOException(CONNECTIONS_MAX + " connections are open already");
        }
        try {
            new PeerReader(() -> serve(accepted), "raft-peer-" + accepted.tcp().getRemoteSocketAddress()).start();
        } catch (OutOfMemoryError tooManyThreads) {
            accepted.close();
            throw tooManyThreads;
        }
    }

    private void serve(PeerSocket accepted) {
        FrameChannel channel = null;
        try (accepted) {
            accepted.tcp().setTcpNoDelay(true);
            accepted.tcp().setKeepAlive(true);
            accepted.tcp().setSoTimeout(FIRST_FRAME_MS);
            channel = new FrameChannel(accepted, bodyBytesMax);
            channels.add(channel);
            awaitFirstByte(channel);
            if (sockets.acceptsBoth() && channel.startsWithTls()) {
                channel = encrypted(accepted, channel);
                awaitFirstByte(channel);
            }
            authenticate(accepted, channel);
            accepted.tcp().setSoTimeout(0);
            Receipts receipts = new Receipts(server, requests, channel, handlers.following());
            Optional<RaftPeerId> sender = Optional.empty();
            while (!isClosed) {
                Frame frame = channel.receive(receipts);
                boolean isOffer = frame.kind() == Frame.Kind.SNAPSHOT_NOTICE;
                if (sender.isEmpty()
                        && (isOffer || frame.kind() == Frame.Kind.APPEND)
                        && handlers.guard().mayCampaign()
                        && handlers.watch().isOnlyVoter()) {
                    throw new IOException("it leads another ensemble, and must not replace this server's log");
                }
                if (frame.kind() == Frame.Kind.APPEND) {
                    sender = sender.isPresent() ? sender : Optional.of(senderOf(frame));
                    senders.sentBy(sender.get(), channel);
                }
                handle(channel, frame, receipts);
            }
        } catch (EOFException ended) {
            LOG.debug("{} closed its connection", accepted.tcp().getRemoteSocketAddress());
        } catch (IOException broken) {
            if (!isClosed) {
                LOG.info(
                        "closing the connection from {}: {}",
                        accepted.tcp().getRemoteSocketAddress(),
                        broken.getMessage());
            }
        } finally {
            if (channel != null) {
                ended(channel);
            }
        }
    }

    private static void awaitFirstByte(FrameChannel channel) throws IOException {
        if (!channel.awaitFrame()) {
            throw new IOException("nothing was received within " + FIRST_FRAME_MS + " ms");
        }
    }

    /** Replaces the channel of a connection that has turned out to use TLS. */
    private FrameChannel encrypted(PeerSocket accepted, FrameChannel plain) throws IOException {
        FrameChannel secure = new FrameChannel(sockets.encrypt(accepted, plain.takeReceived()), bodyBytesMax);
        channels.add(secure);
        channels.remove(plain);
        return secure;
    }

    private void authenticate(PeerSocket accepted, FrameChannel channel) throws IOException {
        PeerAuthentication proof = sockets.proof();
        if (channel.startsWith(AuthenticationExchange.MAGIC)) {
            channel.authenticate(
                    AuthenticationExchange.accepting(proof, accepted.tcp().getInetAddress()));
        } else if (proof.isRequired()) {
            proof.refused(accepted.tcp().getInetAddress(), AuthenticationExchange.MISSING);
            throw new IOException(AuthenticationExchange.MISSING);
        }
    }

    private static RaftPeerId senderOf(Frame append) throws IOException {
        return RaftPeerId.valueOf(AppendEntriesRequestProto.parseFrom(append.body())
                .getServerRequest()
                .getRequestorId());
    }

    private void ended(FrameChannel channel) {
        channels.remove(channel);
        Optional<RaftPeerId> sender = senders.ended(channel);
        if (sender.isPresent() && !isClosed) {
            handlers.watch().disconnected(sender.get());
        }
    }

    private void handle(FrameChannel channel, Frame frame, Receipts receipts) throws IOException {
        try {
            switch (frame.kind()) {
                case APPEND -> append(channel, frame, receipts);
                case COMMIT -> handlers.following().notified(requests.commit(frame));
                case VOTE -> answer(channel, frame, handlers.votes().answer(requests.vote(frame)));
                case START_ELECTION -> answer(channel, frame, server.startLeaderElection(requests.transfer(frame)));
                case SNAPSHOT_NOTICE -> answer(channel, frame, handlers.offers().answer(requests.offer(frame)));
                case LEADER_LOST -> answer(channel, frame, handlers.watch().asked(requests.vote(frame)));
                case READ_INDEX -> handlers.readIndexes().accept(ReadIndex.decode(frame.body()));
                case FAILED, APPENDED_WITHOUT_CLIENTS -> throw new IOException(frame.kind() + " is not a request");
            }
        } catch (IOException | RuntimeException refused) {
            fail(channel, frame, refused);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // both ends of the future are handled in it
    private void append(FrameChannel channel, Frame frame, Receipts receipts) throws IOException {
        Frame question = frame.withoutBody();
        AppendEntriesRequestProto request = requests.append(frame);
        long intervalNanos = request.getEntriesCount() == 0 ? receipts.heartbeatArrived(frame) : 0;
        long term = request.getLeaderTerm();
        long commit = commitOfSender(request);
        LogPosition previous = request.hasPreviousLog()
                ? new LogPosition(
                        request.getPreviousLog().getTerm(),
                        request.getPreviousLog().getIndex())
                : LogPosition.START;
        LeaderNote note = LeaderNote.in(request);
        LeaderReports leaderReports = handlers.following().leaderReports();
        leaderReports.arrived(term, commit, note);
        CompletableFuture<AppendEntriesReplyProto> flushed;
        try {
            flushed = server.appendEntriesAsync(vouched(request));
        } finally {
            leaderReports.taken();
        }
        if (!flushed.isCompletedExceptionally()) {
            handlers.following().received(term, commit, lastAppended(request, flushed), note);
        }
        flushed.whenComplete((reply, failure) -> {
            appended(channel, question, intervalNanos, reply, failure);
            if (failure == null) {
                handlers.following().acknowledged(term, previous, reply);
            }
        });
    }

    /** Ratis rejects a request at once, under its lock. Only one that it has appended waits for the disk. */
    private static long lastAppended(
            AppendEntriesRequestProto request, CompletableFuture<AppendEntriesReplyProto> reply) {
        int count = request.getEntriesCount();
        boolean isRejected = reply.isDone() && reply.join().getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS;
        return count == 0 || isRejected
                ? RaftLog.INVALID_LOG_INDEX
                : request.getEntries(count - 1).getIndex();
    }

    /** Ratis lowers the commit index of a request to its last entry, so only this list shows how far a follower lags. */
    private static long commitOfSender(AppendEntriesRequestProto request) {
        for (CommitInfoProto known : request.getCommitInfosList()) {
            if (known.getServer().getId().equals(request.getServerRequest().getRequestorId())) {
                return Math.max(known.getCommitIndex(), request.getLeaderCommit());
            }
        }
        return request.getLeaderCommit();
    }

    /**
     * The request with a commit that it vouches for. One that does not name the entry before its own vouches for its own entries alone, but Ratis 3.3.1
     * takes it for one that vouches for the next one too: a heartbeat would commit the first entry of this log, whichever leader that is from.
     */
    private static AppendEntriesRequestProto vouched(AppendEntriesRequestProto request) {
        int count = request.getEntriesCount();
        long last = count == 0
                ? RaftLog.INVALID_LOG_INDEX
                : request.getEntries(count - 1).getIndex();
        return request.hasPreviousLog() || request.getLeaderCommit() <= last
                ? request
                : request.toBuilder().setLeaderCommit(last).build();
    }

    private void appended(
            FrameChannel channel, Frame frame, long intervalNanos, AppendEntriesReplyProto reply, Throwable failure) {
        try {
            if (failure == null && frame.callId() != Frame.NO_ANSWER) {
                answer(
                        channel,
                        frame,
                        hasClients.getAsBoolean() ? frame.kind() : Frame.Kind.APPENDED_WITHOUT_CLIENTS,
                        handlers.following().withNote(reply, intervalNanos));
            } else if (failure != null) {
                fail(channel, frame, failure);
            }
        } catch (IOException broken) {
            LOG.debug("the answer to {} could not be sent", channel, broken);
        }
    }

    private static void answer(FrameChannel channel, Frame question, MessageLite answer) throws IOException {
        answer(channel, question, question.kind(), answer);
    }

    private static void answer(FrameChannel channel, Frame question, Frame.Kind kind, MessageLite answer)
            throws IOException {
        if (question.callId() == Frame.NO_ANSWER) {
            return;
        }
        channel.send(kind, question.callId(), answer);
    }

    private static void fail(FrameChannel channel, Frame question, Throwable failure) throws IOException {
        LOG.debug("{} of {} failed", question.kind(), channel, failure);
        if (question.callId() == Frame.NO_ANSWER) {
            return;
        }
        channel.send(
                Frame.Kind.FAILED, question.callId(), String.valueOf(failure).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        socket.close();
        for (FrameChannel channel : channels) {
            channel.close();
        }
        // The kernel keeps the port until this thread has returned from accept, and Raft may restart at once.
        RaftThreads.join(acceptor);
    }
}
