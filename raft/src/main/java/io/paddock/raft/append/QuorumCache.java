package io.paddock.raft.append;

import io.paddock.raft.Quorum;
import io.paddock.raft.ratis.RatisStatus;
import io.paddock.ratis.server.RaftConfiguration;
import java.util.List;

/** Keeps what an appender derives from the membership, which it needs several times per write. Thread-safe. */
final class QuorumCache {

    private final List<Integer> pair;
    private volatile Known known;

    private record Known(RaftConfiguration members, Quorum quorum, boolean isMetByPair) {}

    QuorumCache(int leader, int follower, RaftConfiguration members) {
        pair = List.of(leader, follower);
        known = derive(members);
    }

    Quorum of(RaftConfiguration members) {
        return known(members).quorum();
    }

    /** Returns whether the leader and the follower are voters and a quorum, and no membership change is in progress. */
    boolean isMetByPair(RaftConfiguration members) {
        return known(members).isMetByPair();
    }

    @SuppressWarnings("ReferenceEquality") // Equality would compare all members for each entry.
    private Known known(RaftConfiguration members) {
        Known last = known;
        if (last.members() != members) {
            last = derive(members);
            known = last;
        }
        return last;
    }

    private Known derive(RaftConfiguration members) {
        Quorum quorum = RatisStatus.quorum(members);
        return new Known(
                members, quorum, !quorum.isChanging() && quorum.voters().containsAll(pair) && quorum.isMetBy(pair));
    }
}
