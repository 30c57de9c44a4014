package io.paddock.server.ensemble;

import io.paddock.quorum.Voters;
import io.paddock.raft.Quorum;
import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Presence;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides from one round of answers whether the other servers keep their quorum if this one stops.
 *
 * @param self the id of this server
 * @param others the status of each other server that has answered, by id
 */
record StopCheck(int self, Map<Integer, PeerStatus> others) {
    /** Returns why this server is still needed. Another server must lead, which proves that it reaches its followers. */
    Optional<String> obstacle() {
        Optional<PeerStatus> leader = leader();
        if (leader.isEmpty()) {
            return Optional.of("no other server leads");
        }
        if (leader.get().changesMembers()) {
            return Optional.of("the leader is changing the members");
        }
        Quorum quorum =
                leader.get().answer().orElseThrow().report().membership().quorum();
        return shortage(quorum.current(), leader.get().term());
    }

    private Optional<PeerStatus> leader() {
        return others.values().stream().filter(PeerStatus::leads).max(Comparator.comparingLong(PeerStatus::term));
    }

    /** Returns which servers are missing, unless a quorum is ready in this term and remains. */
    Optional<String> shortage(Voters voters, long term) {
        if (voters.hasGroups() && voters.indispensable(voter -> true).contains(self)) {
            return Optional.of("every quorum needs the weight of this server");
        }
        Set<Integer> missing = new TreeSet<>(voters.ids());
        missing.removeIf(voter -> voter == self || remains(voter, term));
        return !voters.ids().contains(self)
                        || Quorum.of(voters).isMetWhere(voter -> voter != self && remains(voter, term))
                ? Optional.empty()
                : Optional.of(
                        missing.isEmpty()
                                ? "the ensemble needs each of its voters"
                                : "servers " + missing + " are not ready, or stop first");
    }

    /** Returns the best next leader: a voter that remains, and that is not waiting to stop if possible. */
    Optional<Integer> heir(Voters voters, long term) {
        return voters.ids().stream()
                .filter(voter -> voters.weightOf(voter) > 0 && remains(voter, term))
                .min(Comparator.comparing((Integer voter) -> others.get(voter).intent())
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** Returns whether another voter serves and has not been asked to stop, so that the ensemble is meant to go on. */
    boolean hasStayingVoter(Voters voters) {
        return others.entrySet().stream()
                .filter(other -> other.getKey() != self && voters.ids().contains(other.getKey()))
                .map(Map.Entry::getValue)
                .anyMatch(status -> status.isReady() && status.intent() == Presence.Intent.STAYING);
    }

    private boolean remains(int server, long term) {
        PeerStatus status = others.get(server);
        return status != null
                && status.isReady()
                && status.term() == term
                && status.intent() != Presence.Intent.LEAVING;
    }

    /** Returns whether the voters that run Raft are too few for a quorum even with this server. */
    boolean lacksQuorumAnyway(Voters voters) {
        return !Quorum.of(voters)
                .isMetWhere(voter -> voter == self
                        || (others.containsKey(voter)
                                && others.get(voter)
                                        .report()
                                        .filter(PeerReport::isIntact)
                                        .isPresent()));
    }
}
