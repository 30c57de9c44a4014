package io.paddock.raft.append;

import io.paddock.raft.Quorum;
import io.paddock.raft.QuorumContact;
import io.paddock.raft.ratis.RatisStatus;
import io.paddock.raft.ratis.RatisTypes;
import io.paddock.ratis.server.DivisionInfo;
import io.paddock.ratis.server.RaftConfiguration;
import io.paddock.ratis.server.RaftServer;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * Records when each follower was last known to have no later term than this leader. That stays true when a connection or
 * a term ends. Times are from {@link System#nanoTime}. Thread-safe.
 */
public final class Confirmations {
    private static final long NANOS_PER_MS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Map<Integer, Confirmation> newest = new ConcurrentHashMap<>();

    private record Confirmation(long atNanos, long applied) {}

    /** Records that a follower has accepted this leader at that time or later, and how far it had applied then. */
    void add(int follower, long atNanos, long applied) {
        newest.merge(
                follower,
                new Confirmation(atNanos, applied),
                (one, other) -> other.atNanos() - one.atNanos() >= 0 ? other : one);
    }

    /**
     * Returns how long ago a quorum has confirmed, rounded up to ms, or nothing if none ever has.
     *
     * @param isCertain selects the servers whose term the caller knows
     */
    Optional<Long> ageMs(Quorum quorum, IntPredicate isCertain, long nowNanos) {
        long recency = quorum.highestReached(voter -> isCertain.test(voter) ? 0 : recency(voter, nowNanos));
        return recency == Long.MIN_VALUE ? Optional.empty() : Optional.of(-Math.floorDiv(recency, NANOS_PER_MS));
    }

    /** Returns the negated age, so that a higher value is better. */
    private long recency(int follower, long nowNanos) {
        Confirmation last = newest.get(follower);
        return last == null ? Long.MIN_VALUE : Math.min(0, last.atNanos() - nowNanos);
    }

    /** Returns the most that one of these followers had applied {@code recentMs} ago. A silent one may have {@code committed}. */
    long appliedAtMost(Collection<Integer> followers, long committed, long recentMs, long nowNanos) {
        long most = -1;
        for (int follower : followers) {
            boolean isRecent = recency(follower, nowNanos) > -recentMs * NANOS_PER_MS;
            most = Math.max(most, isRecent ? newest.get(follower).applied() : committed);
        }
        return most;
    }

    /**
     * Returns the contact of a server that leads {@code term}, or nothing. Takes none of Ratis' locks.
     *
     * @param witness another server whose term is known to be {@code term}
     */
    public Optional<QuorumContact> contact(RaftServer.Division division, long term, int witness, long recentMs) {
        long nowNanos = System.nanoTime();
        int self = RatisTypes.serverId(division.getId());
        RaftConfiguration members = division.getRaftConf();
        DivisionInfo info = division.getInfo();
        if (!info.isAlive() || !info.isLeaderReady()) {
            return Optional.empty();
        }
        Quorum quorum = RatisStatus.quorum(members);
        Set<Integer> others = new HashSet<>(quorum.voters());
        RatisStatus.members(members).forEach(member -> others.add(member.id()));
        others.remove(self);
        long index = Math.max(
                info.getLastAppliedIndex(),
                appliedAtMost(others, EarlyCommit.committedAtMost(division.getRaftLog()), recentMs, nowNanos));
        return ageMs(quorum, voter -> voter == self || voter == witness, nowNanos)
                .filter(age -> info.getCurrentTerm() == term && info.isAlive())
                .map(age -> new QuorumContact(age, index));
    }
}
