package io.paddock.raft.append;

import io.paddock.raft.transport.Frame;
import io.paddock.raft.transport.OfferNote;
import io.paddock.raft.transport.PeerLink;
import io.paddock.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import io.paddock.ratis.server.leader.FollowerInfo;
import io.paddock.ratis.server.leader.LogAppender;
import io.paddock.ratis.server.protocol.TermIndex;
import java.io.IOException;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offers a snapshot to the follower of an appender. The follower then fetches it. */
record SnapshotOffer(LogAppender appender, PeerLink link) {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotOffer.class);

    /**
     * Waits for the reply. Returns the index of the follower's snapshot, once it has installed one.
     *
     * @param available the first entry of the leader's log
     */
    OptionalLong make(TermIndex available) throws IOException {
        FollowerInfo follower = appender.getFollower();
        follower.updateLastRpcSendTime(false);
        OfferNote note = new OfferNote(appender.getRaftLog().getNextIndex() - 1);
        InstallSnapshotReplyProto reply = InstallSnapshotReplyProto.parseFrom(link.call(
                Frame.Kind.SNAPSHOT_NOTICE, note.addTo(appender.newInstallSnapshotNotificationRequest(available))));
        follower.updateLastRpcResponseTime();
        switch (reply.getResult()) {
            case SUCCESS, SNAPSHOT_UNAVAILABLE -> follower.setAttemptedToInstallSnapshot();
            case ALREADY_INSTALLED, SNAPSHOT_INSTALLED -> {
                installed(follower, reply.getSnapshotIndex());
                return OptionalLong.of(reply.getSnapshotIndex());
            }
            case NOT_LEADER -> appender.onFollowerTerm(reply.getTerm());
            case IN_PROGRESS -> LOG.debug("{} is fetching a snapshot", follower.getName());
            case CONF_MISMATCH, SNAPSHOT_EXPIRED, UNRECOGNIZED ->
                LOG.error(
                        "unexpected answer from {} to a snapshot offer: {}; report it with this log",
                        follower.getName(),
                        reply.getResult());
        }
        return OptionalLong.empty();
    }

    private void installed(FollowerInfo follower, long index) {
        LOG.info("{} has a snapshot of index {}", follower.getName(), index);
        follower.setSnapshotIndex(index);
        follower.setAttemptedToInstallSnapshot();
        appender.getLeaderState().onFollowerCommitIndex(follower, index);
    }
}
