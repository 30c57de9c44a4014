package io.paddock.ratis.server.impl;

import io.paddock.ratis.proto.RaftProtos.CommitInfoProto;
import io.paddock.ratis.proto.RaftProtos.RaftPeerProto;
import java.util.Collection;
import java.util.List;

/** Shortens the list of all members, their addresses and commit indexes that Ratis builds several times for each entry. */
final class CommitInfos {

    private CommitInfos() {}

    /** Paddock reads only the outcome from a reply. */
    static Collection<CommitInfoProto> forReply(RaftServerImpl unused) {
        return List.of();
    }

    /** A follower needs its leader's commit index, to know how far it lags. */
    static Collection<CommitInfoProto> forFollower(RaftServerImpl leader) {
        return List.of(CommitInfoProto.newBuilder()
                .setServer(RaftPeerProto.newBuilder().setId(leader.getId().toByteString()))
                .setCommitIndex(leader.getRaftLog().getLastCommittedIndex())
                .build());
    }
}
