package io.paddock.raft.transport;

import io.paddock.raft.PeerGuard;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteReplyProto;
import io.paddock.ratis.proto.RaftProtos.RequestVoteRequestProto;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Answers the requests of other servers that do not go directly to Ratis. Called by the threads that read connections.
 *
 * @param watch is notified of connections that end
 * @param offers answers a leader whose log starts after the end of this server's log; must not wait for a snapshot
 * @param votes answers candidates
 * @param guard decides which requests are answered at all
 * @param following receives the notes of leaders
 * @param readIndexes receives the answers of leaders to this server's reads
 */
public record PeerHandlers(
        LeaderWatch watch,
        Handler<InstallSnapshotRequestProto, InstallSnapshotReplyProto> offers,
        Handler<RequestVoteRequestProto, RequestVoteReplyProto> votes,
        PeerGuard guard,
        Following following,
        Consumer<ReadIndex> readIndexes) {

    /** Refuses everything before the start. */
    static final PeerHandlers NONE = new PeerHandlers(
            LeaderWatch.NONE,
            offer -> {
                throw new IOException("this server does not accept snapshots yet");
            },
            candidate -> {
                throw new IOException("this server does not vote yet");
            },
            PeerGuard.OPEN,
            new Following(index -> {}, () -> -1, () -> FollowerNote.NONE, (previous, term) -> {}),
            answer -> {});

    /** Answers one kind of request. */
    public interface Handler<Q, A> {
        /** Returns the reply. An exception is sent as an error. */
        A answer(Q request) throws IOException;
    }
}
