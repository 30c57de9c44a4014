package io.paddock.raft;

import io.paddock.raft.ratis.RatisStatus;
import io.paddock.ratis.server.RaftConfiguration;
import io.paddock.ratis.server.RaftServer;
import java.util.List;
import java.util.Optional;

/**
 * The members whose votes a server counts.
 *
 * @param index the entry that has set them
 */
public record MembersInUse(long index, List<RaftMember> members) {

    /** Returns those of a node that has started, unless its Raft is closed. */
    public static Optional<MembersInUse> of(RaftNode node) {
        RaftServer.Division division = node.division();
        RaftConfiguration used = division.getRaftConf();
        return division.getInfo().isAlive()
                ? Optional.of(new MembersInUse(used.getLogEntryIndex(), RatisStatus.members(used)))
                : Optional.empty();
    }
}
