package io.paddock.ratis.server.impl;

import io.paddock.quorum.Vote;
import io.paddock.quorum.Voters;
import io.paddock.ratis.proto.RaftProtos.RaftPeerRole;
import io.paddock.ratis.protocol.RaftPeer;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.leader.FollowerInfo;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets {@link Voters} decide elections, commits and the check of the leadership in a membership with groups. Without
 * groups, Ratis' own majorities remain. Its leases count heads too, but Paddock does not enable them.
 */
public final class GroupQuorums {
    private GroupQuorums() {}

    /** Returns the group and weight, which a peer has in place of its address for data streams. */
    public static Vote voteOf(RaftPeer peer) {
        return Vote.decode(Objects.requireNonNullElse(peer.getDataStreamAddress(), ""));
    }

    /** Returns the rule for the votes of these peers. */
    public static Voters votersOf(Collection<RaftPeer> peers) {
        return new Voters(peers.stream().collect(Collectors.toMap(peer -> number(peer.getId()), GroupQuorums::voteOf)));
    }

    private static int number(RaftPeerId id) {
        return Integer.parseInt(id.toString());
    }

    /** Derives the rule once per membership. */
    static Map<RaftPeerId, RaftPeer> newMap(Iterable<RaftPeer> peers, String name, Map<RaftPeerId, RaftPeer> existing) {
        Map<RaftPeerId, RaftPeer> byId = PeerConfiguration.newMap$ratis(peers, name, existing);
        return haveGroups(byId.values()) ? new GroupedPeers(byId) : byId;
    }

    private static boolean haveGroups(Collection<RaftPeer> peers) {
        return peers.stream().anyMatch(peer -> voteOf(peer).hasGroup());
    }

    private static boolean hasGroups(RaftConfigurationImpl members) {
        return members.getConf().peers instanceof GroupedPeers
                || (members.isTransitional() && members.getOldConf().peers instanceof GroupedPeers);
    }

    private static Voters rule(PeerConfiguration members) {
        return members.peers instanceof GroupedPeers grouped ? grouped.voters : votersOf(members.peers.values());
    }

    private static boolean isQuorum(RaftConfigurationImpl members, Predicate<RaftPeerId> property) {
        IntPredicate byNumber = voter -> property.test(RaftPeerId.valueOf(String.valueOf(voter)));
        return rule(members.getConf()).isQuorumWhere(byNumber)
                && (members.isStable() || rule(members.getOldConf()).isQuorumWhere(byNumber));
    }

    static boolean hasMajority(RaftConfigurationImpl members, Collection<RaftPeerId> others, RaftPeerId self) {
        return hasGroups(members)
                ? hasMajority(members, others::contains, self)
                : members.hasMajority$ratis(others, self);
    }

    static boolean hasMajority(RaftConfigurationImpl members, Predicate<RaftPeerId> others, RaftPeerId self) {
        return hasGroups(members)
                ? isQuorum(members, others.or(self::equals))
                : members.hasMajority$ratis(others, self);
    }

    static boolean majorityRejectVotes(RaftConfigurationImpl members, Collection<RaftPeerId> rejecting) {
        return hasGroups(members)
                ? !isQuorum(members, voter -> !rejecting.contains(voter))
                : members.majorityRejectVotes$ratis(rejecting);
    }

    /** Ratis elects a single voter without the second one that it is adding. With weights, that one may be a quorum alone. */
    static boolean isSingleMode(RaftConfigurationImpl members, RaftPeerId self) {
        return !hasGroups(members) && members.isSingleMode$ratis(self);
    }

    /** Ratis compares only ids and roles. It would report success for new weights or addresses, and drop them. */
    static boolean hasNoChange(
            RaftConfigurationImpl members, Collection<RaftPeer> voters, Collection<RaftPeer> observers) {
        return members.hasNoChange$ratis(voters, observers)
                && voters.stream().allMatch(voter -> isSame(voter, members.getPeer(voter.getId())))
                && observers.stream()
                        .allMatch(
                                observer -> isSame(observer, members.getPeer(observer.getId(), RaftPeerRole.LISTENER)));
    }

    private static boolean isSame(RaftPeer one, RaftPeer other) {
        return voteOf(one).equals(voteOf(other)) && addressesOf(one).equals(addressesOf(other));
    }

    private static List<String> addressesOf(RaftPeer peer) {
        return Stream.of(peer.getAddress(), peer.getAdminAddress(), peer.getClientAddress())
                .map(address -> Objects.requireNonNullElse(address, ""))
                .toList();
    }

    /**
     * A change with groups is one step, because steps in between would have quorums that nobody has configured. Ratis rejects many new voters at once because they cannot vote yet, which {@link JointConsensus#requestVote} corrects.
     */
    static boolean changeMajority(RaftConfigurationImpl members, Collection<RaftPeer> voters) {
        return !hasGroups(members) && !haveGroups(voters) && members.changeMajority$ratis(voters);
    }

    /** Returns whether a server needs no other because of its weight. The membership must not be changing. */
    static boolean outweighsOthers(RaftConfigurationImpl members, RaftPeerId server) {
        if (members.getConf().peers instanceof GroupedPeers grouped) {
            int self = number(server);
            return grouped.voters.isQuorumWhere(voter -> voter == self);
        }
        return false;
    }

    /**
     * Returns the indices that all voters, a quorum and one voter have reached. A commit calls this with the server's lock, so the membership stays the same meanwhile.
     */
    static Optional<LeaderStateImpl.MinMajorityMax> getMajorityMin(
            LeaderStateImpl leader, ToLongFunction<FollowerInfo> followerIndex, LongSupplier ownIndex, long gapMax) {
        RaftConfigurationImpl members = leader.server.getRaftConf();
        if (!hasGroups(members)) {
            return leader.getMajorityMin$ratis(followerIndex, ownIndex, gapMax);
        }
        Map<Integer, Long> indices = new HashMap<>();
        leader.senders.forEach(
                sender -> indices.put(number(sender.getFollowerId()), followerIndex.applyAsLong(sender.getFollower())));
        indices.put(number(leader.server.getId()), ownIndex.getAsLong());
        IntToLongFunction indexOf = voter -> indices.getOrDefault(voter, -1L);
        LeaderStateImpl.MinMajorityMax reached = reached(rule(members.getConf()), indexOf);
        return Optional.of(
                members.isStable() ? reached : reached.combine(reached(rule(members.getOldConf()), indexOf)));
    }

    private static LeaderStateImpl.MinMajorityMax reached(Voters voters, IntToLongFunction indexOf) {
        long min = Long.MAX_VALUE;
        long max = -1;
        for (int voter : voters.ids()) {
            min = Math.min(min, indexOf.applyAsLong(voter));
            max = Math.max(max, indexOf.applyAsLong(voter));
        }
        return new LeaderStateImpl.MinMajorityMax(min, voters.highestReached(indexOf), max);
    }

    /** Ratis' immutable map of the voters, with their rule. */
    private static final class GroupedPeers extends AbstractMap<RaftPeerId, RaftPeer> {
        private final Map<RaftPeerId, RaftPeer> peers;
        private final Voters voters;

        GroupedPeers(Map<RaftPeerId, RaftPeer> peers) {
            this.peers = peers;
            this.voters = votersOf(peers.values());
        }

        @Override
        public Set<Entry<RaftPeerId, RaftPeer>> entrySet() {
            return peers.entrySet();
        }

        @Override
        public RaftPeer get(Object id) {
            return peers.get(id);
        }

        @Override
        public boolean containsKey(Object id) {
            return peers.containsKey(id);
        }
    }
}
