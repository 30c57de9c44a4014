package io.paddock.raft.append;

import io.paddock.raft.ReplicatedState;
import io.paddock.raft.transport.CommitNotice;
import io.paddock.raft.transport.LeaderNote;
import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.server.leader.FollowerInfo;
import java.util.Optional;

/**
 * Tracks which commits a follower knows of. These are the entries that are committable for it ({@link EarlyCommit}), also
 * while they are in flight. A follower also needs the leader's commit index for the entries that it has not flushed.
 *
 * <p>Guarded by the appender's {@link RequestWindow}, except for {@link #holdMs}.
 */
final class CommitNotifications {

    /** How long a notification waits for an entry that can carry it. */
    private static final long HELD_MS_MAX = 3;
    /** The same for a follower without clients. */
    private static final long HELD_WITHOUT_CLIENTS_MS_MAX = 20;

    private final ReplicatedState state;
    private final EarlyCommit early;
    private final FollowerInfo follower;
    private long notified = -1;
    private long notifiedCommit = -1;

    /** The term in which the follower has accepted entries since the last failure, or -1. */
    private long acceptedTerm = -1;

    CommitNotifications(ReplicatedState state, EarlyCommit early, FollowerInfo follower) {
        this.state = state;
        this.early = early;
        this.follower = follower;
    }

    /** Returns the index for the note of the next request. */
    long committable() {
        return early.committable();
    }

    /** Returns a number that grows with each commit that the follower could hear of. */
    long version() {
        return newest() + newestCommit();
    }

    private long newestCommit() {
        return ofSentEntries(early.log().getLastCommittedIndex());
    }

    /** Returns the last of the sent entries that the follower may commit once it has flushed them. */
    private long newest() {
        return ofSentEntries(committable());
    }

    private long ofSentEntries(long index) {
        return Math.min(index, follower.getNextIndex() - 1);
    }

    /** Returns whether the follower could commit more than it knows, and a notification would let it. */
    boolean isDue(boolean hasEntriesInFlight, boolean hasClients) {
        return (!hasEntriesInFlight || hasClients)
                && (newest() > Math.max(notified, follower.getCommitIndex()) || isOutvoted());
    }

    /** Returns whether others have committed entries that the follower is still flushing, and it does not know. */
    private boolean isOutvoted() {
        return newestCommit() > Math.max(notifiedCommit, follower.getMatchIndex());
    }

    /** Returns how long a notification may wait for an entry that can carry it, in ms. */
    long holdMs(boolean hasClients) {
        if (!hasClients) {
            return HELD_WITHOUT_CLIENTS_MS_MAX;
        }
        return state.expectsToSubmit() ? HELD_MS_MAX : 0;
    }

    /** Called before a notification is built. */
    void sending() {
        notified = newest();
        notifiedCommit = newestCommit();
    }

    /** Returns the notification as a {@link CommitNotice}, if the follower knows already where the logs match. */
    Optional<CommitNotice> shortNotice(int leader) {
        CommitNotice notice =
                new CommitNotice(leader, acceptedTerm, early.log().getLastCommittedIndex(), committable());
        // After the indices, which may be those of the next leader otherwise.
        boolean isSameTerm = early.leader().getInfo().getCurrentTerm() == acceptedTerm;
        return isSameTerm ? Optional.of(notice) : Optional.empty();
    }

    /** Called when the follower has acknowledged entries of the leader of this term. */
    void accepted(long term) {
        acceptedTerm = term;
    }

    /** Called when entries are sent. */
    void carried(AppendEntriesRequestProto request) {
        notified = Math.max(notified, ofSentEntries(LeaderNote.in(request).committable()));
        notifiedCommit = Math.max(notifiedCommit, ofSentEntries(request.getLeaderCommit()));
    }

    /** Called when notifications may have been lost. */
    void forget() {
        acceptedTerm = -1;
        notified = -1;
        notifiedCommit = -1;
    }
}
