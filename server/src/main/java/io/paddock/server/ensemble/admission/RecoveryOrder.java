package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import java.util.List;

/**
 * An operator's decision, from {@code paddock recover}. The source continues from its own copy under a new cluster ID,
 * unless it serves. Any other server that gets the order gives up its copy and joins {@code clusterId}.
 *
 * @param source the server whose copy counts
 * @param clusterId the cluster ID that the source had when the operator decided
 * @param members for the source: the new membership, in which it is a voter
 * @param accepted for the source: see {@link Branch#accepted}
 */
public record RecoveryOrder(int source, long clusterId, List<RaftMember> members, LogPosition accepted) {
    /** Copies the list. */
    public RecoveryOrder {
        members = List.copyOf(members);
    }
}
