package io.paddock.raft.transport;

import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftSettings;
import io.paddock.raft.append.SocketRpcFactory;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcReplyProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import io.paddock.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.thirdparty.com.google.protobuf.MessageLite;
import io.paddock.ratis.util.ProtoUtils;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A server that the test plays. It sends a real server any request, and lets the test answer the requests of that
 * server.
 */
public final class PlayedPeer implements AutoCloseable {

    private static final int ANSWER_MS = 60_000;
    private static final int BYTES_MAX = 16 << 20;

    private final RaftMember self;
    private final RaftSettings target;
    private final ServerSocket listener;
    private final Set<Socket> accepted = ConcurrentHashMap.newKeySet();
    private final AtomicInteger connections = new AtomicInteger();
    private final BlockingQueue<Question> questions = new LinkedBlockingQueue<>();
    private final PeerLink log;
    private final PeerLink votes;

    /** A request of the real server, which waits until the test answers. */
    public static final class Question {
        private final Frame frame;
        private final FrameChannel channel;

        private Question(Frame frame, FrameChannel channel) {
            this.frame = frame;
            this.channel = channel;
        }

        /** The kind of the request. */
        public Frame.Kind kind() {
            return frame.kind();
        }

        /** Rejects the request, as a server does that is not admitted yet. */
        public void reject() throws IOException {
            channel.send(Frame.Kind.FAILED, frame.callId(), new byte[0]);
        }

        /** Returns whether the sender waits for an answer. */
        public boolean awaitsAnswer() {
            return frame.callId() != Frame.NO_ANSWER;
        }

        /** Answers a request for a vote. */
        public void vote(boolean isGranted) throws IOException {
            RequestVoteRequestProto asked = RequestVoteRequestProto.parseFrom(frame.body());
            RaftRpcRequestProto request = asked.getServerRequest();
            answer(RequestVoteReplyProto.newBuilder()
                    .setServerReply(reply(request, isGranted))
                    .setTerm(asked.getCandidateTerm())
                    .setLastEntry(asked.getCandidateLastEntry())
                    .build());
        }

        /** Answers a request for a vote as a leader that has removed the candidate. */
        public void sendAway() throws IOException {
            RequestVoteRequestProto asked = RequestVoteRequestProto.parseFrom(frame.body());
            answer(RequestVoteReplyProto.newBuilder()
                    .setServerReply(reply(asked.getServerRequest(), false))
                    .setShouldShutdown(true)
                    .build());
        }

        /** Confirms all entries up to the last one of this request, or up to {@code last} if the request has none. */
        public void appended(long last) throws IOException {
            appended(last, -1);
        }

        /** The same with a commit index. */
        public void appended(long last, long commit) throws IOException {
            AppendEntriesRequestProto asked = appendRequest();
            int count = asked.getEntriesCount();
            long match = count == 0 ? -1 : asked.getEntries(count - 1).getIndex();
            answer(AppendEntriesReplyProto.newBuilder()
                    .setServerReply(reply(asked.getServerRequest(), true))
                    .setTerm(asked.getLeaderTerm())
                    .setIsHearbeat(count == 0)
                    .setFollowerCommit(commit)
                    .setMatchIndex(match)
                    .setNextIndex(Math.max(match, last) + 1)
                    .setResult(AppendEntriesReplyProto.AppendResult.SUCCESS)
                    .build());
        }

        /** Reports that its log ends before the entries of this request; {@code next} is the first one it lacks. */
        public void lacksEntriesFrom(long next) throws IOException {
            refuse(next, -1);
        }

        /** Refuses entries that are committed here. */
        public void hasCommitted(long last, long namedCommit) throws IOException {
            refuse(last + 1, namedCommit);
        }

        private void refuse(long next, long commit) throws IOException {
            AppendEntriesRequestProto asked = appendRequest();
            answer(AppendEntriesReplyProto.newBuilder()
                    .setServerReply(reply(asked.getServerRequest(), false))
                    .setTerm(asked.getLeaderTerm())
                    .setFollowerCommit(commit)
                    .setMatchIndex(-1)
                    .setNextIndex(next)
                    .setResult(AppendEntriesReplyProto.AppendResult.INCONSISTENCY)
                    .build());
        }

        /** Returns the request, which must be an append request. */
        public AppendEntriesRequestProto appendRequest() throws IOException {
            return AppendEntriesRequestProto.parseFrom(frame.body());
        }

        private static RaftRpcReplyProto.Builder reply(RaftRpcRequestProto request, boolean isSuccess) {
            return RaftRpcReplyProto.newBuilder()
                    .setRequestorId(request.getRequestorId())
                    .setReplyId(request.getReplyId())
                    .setRaftGroupId(request.getRaftGroupId())
                    .setCallId(request.getCallId())
                    .setSuccess(isSuccess);
        }

        private void answer(MessageLite message) throws IOException {
            if (frame.callId() != Frame.NO_ANSWER) {
                channel.send(frame.kind(), frame.callId(), message);
            }
        }
    }

    /** Listens on the port of {@code self} and connects to the server with the settings {@code target}. */
    public PlayedPeer(RaftMember self, RaftSettings target) throws IOException {
        this.self = self;
        this.target = target;
        PeerSockets sockets = SocketRpcFactory.Transport.of(target).sockets();
        this.listener = sockets.listen(self.raftPort());
        String address = "127.0.0.1:" + target.self().raftPort();
        this.log = new PeerLink("log", () -> address, sockets, ANSWER_MS, BYTES_MAX);
        this.votes = new PeerLink("votes", () -> address, sockets, ANSWER_MS, BYTES_MAX);
        start(this::accept);
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "played-peer");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket socket = listener.accept();
                accepted.add(socket);
                connections.incrementAndGet();
                start(() -> read(socket));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void read(Socket socket) {
        try (socket) {
            FrameChannel channel = new FrameChannel(new PeerSocket(socket), BYTES_MAX);
            while (true) {
                questions.add(new Question(channel.receive(), channel));
            }
        } catch (IOException ended) {
            accepted.remove(socket);
        }
    }

    /** From now on, requests come from this start, which has confirmed that one of the real server. */
    public PlayedPeer as(long incarnation, long confirmed) {
        Starts starts = new Starts(incarnation, confirmed);
        log.between(() -> starts);
        votes.between(() -> starts);
        return this;
    }

    /** How often the real server has connected. */
    public int connections() {
        return connections.get();
    }

    /** Waits for the next request of this kind. Earlier ones get no answer. */
    public Question next(Frame.Kind kind) throws InterruptedException {
        Question question = questions.take();
        while (question.kind() != kind) {
            question = questions.take();
        }
        return question;
    }

    /** Waits for the next request of any kind. */
    public Question next() throws InterruptedException {
        return questions.take();
    }

    private RaftRpcRequestProto.Builder request() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(id(self.id()).toByteString())
                .setReplyId(id(target.serverId()).toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.valueOf(target.groupId())));
    }

    private static RaftPeerId id(int server) {
        return RatisTypes.peerId(server);
    }

    /** Sends entries, or a heartbeat, as the leader of {@code term}. Requests arrive in the order of the calls. */
    public CompletableFuture<AppendEntriesReplyProto> append(
            long term, TermIndex previous, long commit, LogEntryProto... entries) throws IOException {
        return append(false, term, previous, commit, entries);
    }

    /** Like {@link #append}, but for a server that is being added and has not caught up yet. */
    public CompletableFuture<AppendEntriesReplyProto> appendToNewServer(
            long term, TermIndex previous, long commit, LogEntryProto... entries) throws IOException {
        return append(true, term, previous, commit, entries);
    }

    private CompletableFuture<AppendEntriesReplyProto> append(
            boolean isNew, long term, TermIndex previous, long commit, LogEntryProto... entries) throws IOException {
        AppendEntriesRequestProto.Builder append = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(request())
                .setLeaderTerm(term)
                .setLeaderCommit(commit)
                .setInitializing(isNew)
                .addAllEntries(List.of(entries));
        if (previous != null) {
            append.setPreviousLog(previous.toProto());
        }
        CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
        log.connect();
        log.send(Frame.Kind.APPEND, append.build(), new PeerLink.Answer() {
            @Override
            public void arrived(Frame.Kind kind, byte[] body) {
                try {
                    reply.complete(AppendEntriesReplyProto.parseFrom(body));
                } catch (IOException malformed) {
                    reply.completeExceptionally(malformed);
                }
            }

            @Override
            public void lost(IOException cause) {
                reply.completeExceptionally(cause);
            }
        });
        return reply;
    }

    /** Requests a vote, with a log that ends at {@code last}. Returns whether it is granted. */
    public boolean isGivenVote(long term, TermIndex last) throws IOException {
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(request())
                .setCandidateTerm(term)
                .setCandidateLastEntry(last.toProto())
                .build();
        return RequestVoteReplyProto.parseFrom(votes.call(Frame.Kind.VOTE, request))
                .getServerReply()
                .getSuccess();
    }

    /** Transfers the leadership to the real server. Returns whether that server accepts it. */
    public boolean transferLeadership(TermIndex last) throws IOException {
        StartLeaderElectionRequestProto request = StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(request())
                .setLeaderLastEntry(last.toProto())
                .build();
        return StartLeaderElectionReplyProto.parseFrom(votes.call(Frame.Kind.START_ELECTION, request))
                .getServerReply()
                .getSuccess();
    }

    @Override
    public void close() throws IOException {
        log.close();
        votes.close();
        listener.close();
        for (Socket socket : accepted) {
            socket.close();
        }
    }
}
