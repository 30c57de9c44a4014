package io.paddock.raft;

import java.util.List;
import java.util.OptionalInt;

/**
 * The state of replication, for operators. The fields are read one after the other, so they may be from slightly
 * different moments.
 *
 * @param role the role of this server
 * @param leader the leader, if known
 * @param term the newest known term
 * @param lastIndex the last entry in this server's log
 * @param committedIndex the last entry known to be committed
 * @param appliedIndex the last applied entry
 * @param firstIndex the first entry in the log, -1 if it is empty
 * @param snapshotIndex the last entry in the newest snapshot, -1 if there is none
 * @param bytesSinceSnapshot the size of the entries applied since then
 * @param leaderSilentMs the time since this follower or observer has heard the leader, 0 in other roles
 * @param peers the other servers, if this one is the leader
 */
public record RaftStatus(
        RaftRole role,
        OptionalInt leader,
        long term,
        long lastIndex,
        long committedIndex,
        long appliedIndex,
        long firstIndex,
        long snapshotIndex,
        long bytesSinceSnapshot,
        long leaderSilentMs,
        List<PeerState> peers) {

    /** The status before the start. */
    static final RaftStatus NONE =
            new RaftStatus(RaftRole.FOLLOWER, OptionalInt.empty(), 0, -1, -1, -1, -1, -1, 0, 0, List.of());

    public RaftStatus {
        peers = List.copyOf(peers);
    }
}
