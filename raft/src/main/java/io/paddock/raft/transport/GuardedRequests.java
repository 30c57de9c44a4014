package io.paddock.raft.transport;

import io.paddock.raft.PeerGuard;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import java.io.IOException;

/** Decodes the requests of other servers. Each method throws if the {@link PeerGuard} refuses the request. */
record GuardedRequests(PeerGuard guard) {

    AppendEntriesRequestProto append(Frame frame) throws IOException {
        AppendEntriesRequestProto request = AppendEntriesRequestProto.parseFrom(frame.body());
        checkLeader(request.getServerRequest(), request.getLeaderTerm());
        return request;
    }

    InstallSnapshotRequestProto offer(Frame frame) throws IOException {
        InstallSnapshotRequestProto request = InstallSnapshotRequestProto.parseFrom(frame.body());
        checkLeader(request.getServerRequest(), request.getLeaderTerm());
        return request;
    }

    RequestVoteRequestProto vote(Frame frame) throws IOException {
        RequestVoteRequestProto request = RequestVoteRequestProto.parseFrom(frame.body());
        if (!guard.mayVoteFor(sender(request.getServerRequest()))) {
            throw new IOException("this server does not vote before others have confirmed that it has its data");
        }
        return request;
    }

    StartLeaderElectionRequestProto transfer(Frame frame) throws IOException {
        StartLeaderElectionRequestProto request = StartLeaderElectionRequestProto.parseFrom(frame.body());
        if (!guard.mayAskForVote(sender(request.getServerRequest()))) {
            throw new IOException("this server does not stand for election yet");
        }
        return request;
    }

    private void checkLeader(RaftRpcRequestProto request, long term) throws IOException {
        if (!guard.mayFollow(sender(request), term)) {
            throw new IOException("this server does not follow that leader yet");
        }
    }

    private static int sender(RaftRpcRequestProto request) {
        return Integer.parseInt(request.getRequestorId().toStringUtf8());
    }
}
