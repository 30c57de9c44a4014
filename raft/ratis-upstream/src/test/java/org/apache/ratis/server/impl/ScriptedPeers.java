package org.apache.ratis.server.impl;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.util.function.CheckedFunction;

/** A transport without a network, in which the test answers for all other servers. By default they agree. */
final class ScriptedPeers implements RaftServerRpc, ServerFactory {
    volatile CheckedFunction<RequestVoteRequestProto, Boolean, InterruptedException> onVote = request -> true;
    volatile CheckedFunction<AppendEntriesRequestProto, AppendEntriesReplyProto, IOException> onAppend =
            ScriptedPeers::accept;

    /** Ratis creates this class by its name. */
    public static final class ScriptedType implements RpcType {
        @Override
        public String name() {
            return getClass().getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return parameters.get(name(), ScriptedPeers.class);
        }
    }

    static AppendEntriesReplyProto accept(AppendEntriesRequestProto request) {
        long previous = request.hasPreviousLog() ? request.getPreviousLog().getIndex() : -1;
        return reply(request, AppendResult.SUCCESS, previous + request.getEntriesCount() + 1);
    }

    static AppendEntriesReplyProto reply(AppendEntriesRequestProto request, AppendResult result, long nextIndex) {
        return AppendEntriesReplyProto.newBuilder()
                .setTerm(request.getLeaderTerm())
                .setResult(result)
                .setNextIndex(nextIndex)
                .build();
    }

    @SuppressWarnings("DoNotCallSuggester") // Tests use it as the reply of a peer.
    static AppendEntriesReplyProto unreachable(AppendEntriesRequestProto request) throws IOException {
        throw new IOException(receiver(request) + " is unreachable");
    }

    static String receiver(AppendEntriesRequestProto request) {
        return request.getServerRequest().getReplyId().toStringUtf8();
    }

    /** Delays the replies to vote requests from now on, until the caller opens the returned latch. */
    CountDownLatch holdVotes() {
        CountDownLatch latch = new CountDownLatch(1);
        onVote = request -> latch.await(1, TimeUnit.MINUTES);
        return latch;
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        try {
            RaftRpcReplyProto.Builder reply = RaftRpcReplyProto.newBuilder()
                    .setReplyId(request.getServerRequest().getReplyId())
                    .setSuccess(onVote.apply(request));
            return RequestVoteReplyProto.newBuilder()
                    .setServerReply(reply)
                    .setTerm(request.getCandidateTerm())
                    .build();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the election has ended");
        }
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return onAppend.apply(request);
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        throw new IOException("connection refused");
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        throw new IOException("connection refused");
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
        return this;
    }

    @Override
    public RpcType getRpcType() {
        return new ScriptedType();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return InetSocketAddress.createUnresolved("localhost", 0);
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {}

    @Override
    public void handleException(RaftPeerId peer, Exception e, boolean reconnect) {}

    @Override
    public void start() {}

    @Override
    public void close() {}
}
