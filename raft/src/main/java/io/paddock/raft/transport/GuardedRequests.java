package io.paddock.raft.transport;

import io.paddock.raft.LogPosition;
import io.paddock.raft.PeerGuard;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import io.paddock.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.thirdparty.com.google.protobuf.Parser;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/** Decodes the requests of other servers. Each method throws if the {@link PeerGuard} refuses the request, if it is meant for another server than {@code self}, or if one of its {@link Starts} has been replaced. */
record GuardedRequests(RaftPeerId self, PeerGuard guard) {

    AppendEntriesRequestProto append(Frame frame) throws IOException {
        AppendEntriesRequestProto request = decode(AppendEntriesRequestProto.parser(), frame);
        checkLeader(sender(request.getServerRequest(), frame));
        checkClusterId(frame);
        return request;
    }

    CommitNotice commit(Frame frame) throws IOException {
        CommitNotice notice = CommitNotice.decode(frame.body());
        checkLeader(supported(notice.leader()));
        checkClusterId(frame);
        return notice;
    }

    InstallSnapshotRequestProto offer(Frame frame) throws IOException {
        InstallSnapshotRequestProto request = decode(InstallSnapshotRequestProto.parser(), frame);
        checkLeader(sender(request.getServerRequest(), frame));
        checkClusterId(frame);
        return request;
    }

    RequestVoteRequestProto vote(Frame frame) throws IOException {
        RequestVoteRequestProto request = decode(RequestVoteRequestProto.parser(), frame);
        LogPosition last = request.hasCandidateLastEntry()
                ? new LogPosition(
                        request.getCandidateLastEntry().getTerm(),
                        request.getCandidateLastEntry().getIndex())
                : LogPosition.START;
        if (!guard.mayVoteFor(sender(request.getServerRequest(), frame), last)) {
            throw new IOException(
                    "this server does not vote until other servers have confirmed that it has not lost data");
        }
        checkClusterId(frame);
        return request;
    }

    StartLeaderElectionRequestProto transfer(Frame frame) throws IOException {
        StartLeaderElectionRequestProto request = decode(StartLeaderElectionRequestProto.parser(), frame);
        if (!guard.mayAskForVote(sender(request.getServerRequest(), frame))) {
            throw new IOException("this server does not stand for election yet");
        }
        checkClusterId(frame);
        return request;
    }

    private void checkLeader(int sender) throws IOException {
        if (!guard.mayFollow(sender)) {
            throw new IOException("this server does not follow that leader yet");
        }
    }

    private void checkClusterId(Frame frame) throws IOException {
        OptionalLong clusterId = ClusterIdField.in(frame.body());
        if (clusterId.isPresent() && !guard.accepts(clusterId.getAsLong())) {
            throw new IOException("this server has the data of another ensemble");
        }
    }

    private static <T> T decode(Parser<T> parser, Frame frame) throws IOException {
        byte[] body = frame.body();
        int skipped = ClusterIdField.lengthIn(body) + (Starts.in(body).isPresent() ? Starts.BYTES : 0);
        return parser.parseFrom(body, skipped, body.length - skipped);
    }

    /** This server may have the earlier address of another member. The sender would then count its answer twice. */
    private int sender(RaftRpcRequestProto request, Frame frame) throws IOException {
        if (!request.getReplyId().equals(self.toByteString())) {
            throw new IOException("this is server " + self + ", not server "
                    + request.getReplyId().toStringUtf8());
        }
        int sender = supported(Integer.parseInt(request.getRequestorId().toStringUtf8()));
        Optional<Starts> starts = Starts.in(frame.body());
        if (starts.isPresent()) {
            checkStarts(sender, starts.get());
        }
        return sender;
    }

    private void checkStarts(int sender, Starts starts) throws IOException {
        if (starts.sender() < guard.startOf(sender)) {
            throw new IOException("server " + self + " has confirmed a later start of server " + sender);
        }
        if (guard.incarnation() < starts.addressee()) {
            throw new IOException("server " + sender + " has confirmed a later start of server " + self);
        }
    }

    private int supported(int sender) throws IOException {
        if (guard.isOutdated(sender)) {
            throw new IOException("server " + sender + " is refused, because " + PeerGuard.OUTDATED);
        }
        return sender;
    }
}
