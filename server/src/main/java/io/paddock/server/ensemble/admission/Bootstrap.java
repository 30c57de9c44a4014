package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogMembership;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.AdmissionSettings.Option;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Decides when servers without data begin an ensemble. */
record Bootstrap(AdmissionSettings settings, Survey survey) {
    /** How long a quorum of new servers waits for the others, one of which may have an ensemble. */
    static final long WAIT_MS = 5_000;

    /** Returns whether an ensemble exists already, so that a new server must join it. */
    boolean isTooLate() {
        Quorum listed = Quorum.ofMembers(settings.listed());
        LogMembership known = survey.known();
        boolean isFoundedWithOthers = !known.isEmpty()
                && (!known.includes(settings.self())
                        || (settings.has(Option.BOOTSTRAP_NEEDS_ALL)
                                && !known.quorum().equals(listed)));
        return isFoundedWithOthers
                || survey.reports().anyMatch(ServerReport::showsEnsemble)
                || (survey.clusterId() == ClusterId.NONE && !survey.foreign().isEmpty());
    }

    /** Returns whether the quorum needs servers that know of their loss, and therefore never bootstrap. */
    boolean isBlockedByLoss() {
        return !hasQuorum()
                && survey.peersWhere(reply -> reply.report().phase() == Phase.WAITING)
                        .containsAll(unsure());
    }

    /** Returns whether no further answer can come. The ensemble of a single line may have grown by reconfig. */
    boolean isUnanimous() {
        return unsure().isEmpty() && !(settings.listed().size() == 1 && settings.has(Option.RECONFIG));
    }

    /** Returns the listed servers that have not confirmed that this one is new. */
    Set<Integer> unsure() {
        Set<Integer> unsure = listedIds();
        unsure.remove(settings.self());
        unsure.removeAll(survey.peersWhere(reply -> reply.report().phase() != Phase.WAITING));
        return unsure;
    }

    private Set<Integer> listedIds() {
        return settings.listed().stream().map(RaftMember::id).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Observers count as witnesses, but several voters need not wait for them. A single voter has no other witness. */
    boolean hasQuorum() {
        Set<Integer> sure = listedIds();
        sure.removeAll(unsure());
        Quorum voters = Quorum.ofMembers(settings.listed());
        boolean hasSeveral = voters.voters().size() > 1;
        if (hasSeveral && voters.hasGroups()) {
            return voters.isMetBy(sure);
        }
        return Quorum.majorityOf(listedIds()).isMetBy(sure) || (hasSeveral && voters.isMetBy(sure));
    }

    /** Returns why even a quorum does not bootstrap. */
    Optional<String> obstacle() {
        return missingConsent()
                .map(cause -> "paddock.newEnsembleNeedsAll is set and " + cause)
                .or(this::otherGroups);
    }

    /** Quorums by different groups or weights need not overlap, even among the same servers. */
    private Optional<String> otherGroups() {
        Quorum listed = Quorum.ofMembers(settings.listed());
        Optional<String> ofFounder = survey.reports()
                .map(ServerReport::membership)
                .filter(membership -> !membership.isEmpty())
                .map(LogMembership::quorum)
                .filter(other -> (other.hasGroups() || listed.hasGroups()) && !other.equals(listed))
                .map(other -> "another server has begun one that needs " + other + " instead of " + listed)
                .findFirst();
        return listed.hasGroups() ? ofFounder.or(this::otherRoster) : ofFounder;
    }

    private Optional<String> missingConsent() {
        if (!settings.has(Option.BOOTSTRAP_NEEDS_ALL) || !survey.known().isEmpty()) {
            return Optional.empty();
        }
        if (!unsure().isEmpty()) {
            return Optional.of("servers " + unsure() + " do not answer or are still starting");
        }
        return otherRoster();
    }

    private Optional<String> otherRoster() {
        String roster = settings.roster();
        return survey.peersWhere(reply -> !reply.roster().equals(roster)).stream()
                .map(peer -> "the configuration of server " + peer + " lists "
                        + describe(survey.peers().get(peer).roster()) + " instead of " + describe(roster))
                .findFirst();
    }

    private static String describe(String roster) {
        return roster.isEmpty() ? "servers without groups for reconfig" : roster;
    }
}
