package io.paddock.raft.transport;

import io.paddock.raft.PeerGuard;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import io.paddock.ratis.thirdparty.com.google.protobuf.Parser;
import java.io.IOException;
import java.util.OptionalLong;

/** Decodes the requests of other servers. Each method throws if the {@link PeerGuard} refuses the request. */
record GuardedRequests(PeerGuard guard) {

    AppendEntriesRequestProto append(Frame frame) throws IOException {
        AppendEntriesRequestProto request = decode(AppendEntriesRequestProto.parser(), frame);
        checkLeader(request.getServerRequest(), request.getLeaderTerm());
        checkHistory(request.getServerRequest(), frame, true);
        return request;
    }

    InstallSnapshotRequestProto offer(Frame frame) throws IOException {
        InstallSnapshotRequestProto request = decode(InstallSnapshotRequestProto.parser(), frame);
        checkLeader(request.getServerRequest(), request.getLeaderTerm());
        checkHistory(request.getServerRequest(), frame, true);
        return request;
    }

    RequestVoteRequestProto vote(Frame frame) throws IOException {
        RequestVoteRequestProto request = decode(RequestVoteRequestProto.parser(), frame);
        if (!guard.mayVoteFor(sender(request.getServerRequest()))) {
            throw new IOException(
                    "this server does not vote until other servers have confirmed that it has not lost data");
        }
        checkHistory(request.getServerRequest(), frame, false);
        return request;
    }

    StartLeaderElectionRequestProto transfer(Frame frame) throws IOException {
        StartLeaderElectionRequestProto request = decode(StartLeaderElectionRequestProto.parser(), frame);
        if (!guard.mayAskForVote(sender(request.getServerRequest()))) {
            throw new IOException("this server does not stand for election yet");
        }
        checkHistory(request.getServerRequest(), frame, false);
        return request;
    }

    private void checkLeader(RaftRpcRequestProto request, long term) throws IOException {
        if (!guard.mayFollow(sender(request), term)) {
            throw new IOException("this server does not follow that leader yet");
        }
    }

    private void checkHistory(RaftRpcRequestProto request, Frame frame, boolean leads) throws IOException {
        OptionalLong history = HistoryField.in(frame.body());
        if (history.isPresent() && !guard.sharesHistory(sender(request), history.getAsLong(), leads)) {
            throw new IOException("this server has the data of another ensemble");
        }
    }

    private static <T> T decode(Parser<T> parser, Frame frame) throws IOException {
        byte[] body = frame.body();
        int skipped = HistoryField.in(body).isPresent() ? HistoryField.BYTES : 0;
        return parser.parseFrom(body, skipped, body.length - skipped);
    }

    private static int sender(RaftRpcRequestProto request) {
        return Integer.parseInt(request.getRequestorId().toStringUtf8());
    }
}
