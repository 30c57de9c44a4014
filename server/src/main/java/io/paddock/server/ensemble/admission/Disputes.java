package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.server.ensemble.admission.ServerReport.Copy;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Weighs the evidence that this server or a peer has started from an old copy of its disk. */
record Disputes(ServerRecord record, Survey survey) {
    /** Returns the peers that have seen more of this server than its disk knows. */
    Set<Integer> accusers() {
        Set<Integer> accusers = new TreeSet<>(survey.peers().keySet());
        accusers.removeIf(
                peer -> survey.peers().get(peer).lastSeen() <= record.counters().announcedTo(peer));
        return accusers;
    }

    /**
     * Returns a peer whose evidence this server must accept. One that has served has caught up with a leader, so evidence of
     * its past cannot give it more. But a start after its own has replaced it, while it was paused or cut off.
     */
    Optional<Integer> witnessOfLoss() {
        ServerReport own = survey.own();
        return accusers().stream()
                .filter(peer -> !own.hasServed()
                        || (record.counters().isBefore(survey.peers().get(peer).lastSeen())
                                && (!own.isServing() || canRestartFor(peer))))
                .findFirst();
    }

    /**
     * Returns whether this serving server can restart for a peer that has confirmed a later start of it. That peer rejects
     * its Raft requests, so the two could not elect a leader. The voters that serve with it must be a quorum without it:
     * they continue the service, and are the witnesses of its recovery. The peer must be one of them, because an observer
     * must not stop a voter, and a peer that does not serve may have writes for which it must be fenced.
     */
    private boolean canRestartFor(int peer) {
        Quorum quorum = survey.own().membership().quorum();
        Set<Integer> others = survey.witnesses();
        others.removeIf(other -> !quorum.voters().contains(other) || !servesWith(survey.report(other)));
        return others.contains(peer) && quorum.isMetBy(others);
    }

    /**
     * Returns the old copies that have done no harm: observers, and servers that serve together with this one. A replaced
     * start only seems to do that, in the moment after a pause.
     */
    Set<Integer> harmless() {
        Set<Integer> found = servedOldCopies();
        found.removeIf(
                peer -> isVoter(peer) && (survey.peers().get(peer).isReplaced() || !servesWith(survey.report(peer))));
        // Such a copy announces its start once the evidence is gone, perhaps before its next answer.
        found.removeIf(peer ->
                record.counters().seenOf(peer) != survey.peers().get(peer).evidence());
        return found;
    }

    private Set<Integer> servedOldCopies() {
        return survey.peersWhere(reply -> reply.isRolledBack() && reply.report().hasServed());
    }

    private boolean isVoter(int server) {
        return survey.report(server).membership().hasVoter(server);
    }

    private boolean servesWith(ServerReport other) {
        ServerReport own = survey.own();
        return own.isServing()
                && other.isServing()
                && own.term() == other.term()
                && own.membership().quorum().equals(other.membership().quorum());
    }

    /** Returns why this server must go out of service and keep its copy. */
    Optional<String> contradiction() {
        if (survey.own().isServing()) {
            return secondService();
        }
        return survey.own().copy() == Copy.LOG ? lostInRollback().or(this::outvotedByOldCopies) : Optional.empty();
    }

    /** Of two services with one cluster ID, the one on the old copy ends. Their quorums share no server. */
    private Optional<String> secondService() {
        Quorum own = survey.own().membership().quorum();
        return accusers().stream()
                .filter(peer -> survey.report(peer).isServing() && isVoter(peer))
                .filter(peer -> !survey.own().membership().includes(peer) || hasOtherWeights(survey.report(peer)))
                .filter(peer ->
                        !survey.report(peer).membership().quorum().previous().equals(own.current()))
                .map(peer -> "it has started from an old copy of its data, and server " + peer
                        + " serves the same ensemble with other voters")
                .findFirst();
    }

    /** After a change of weights, the old and the new quorum can be disjoint although the members are the same. */
    private boolean hasOtherWeights(ServerReport peer) {
        Quorum own = survey.own().membership().quorum();
        Quorum other = peer.membership().quorum();
        return (own.hasGroups() || other.hasGroups())
                && !other.current().equals(own.current())
                && !other.current().equals(own.previous());
    }

    private Optional<String> lostInRollback() {
        LogPosition last = survey.own().last();
        return survey.reports()
                .filter(report ->
                        !isVoter(survey.self()) || !report.membership().hasVoter(survey.self()))
                .flatMap(report -> report.rollback().stream())
                .filter(rollback -> rollback.hasLost(last) && !hasJoinedAfter(rollback))
                .map(rollback -> "the voters were rolled back to entry "
                        + rollback.from().index() + ", and this server has entries up to " + last.index())
                .findFirst();
    }

    /** A voter can decide from outdated answers while the others go on. Its rollback then loses nothing. */
    private boolean hasJoinedAfter(Rollback rollback) {
        return record.rollback().isEmpty() && record.termMin() > rollback.term();
    }

    /** The service goes on, so this server yields, unless it can form a quorum without that service. */
    private Optional<String> outvotedByOldCopies() {
        Set<Integer> copies = servedOldCopies();
        copies.removeIf(peer -> !isVoter(peer));
        Set<Integer> service = survey.peersWhere(reply -> reply.report().hasServed()
                && copies.stream()
                        .anyMatch(copy -> survey.report(copy)
                                .membership()
                                .quorum()
                                .equals(reply.report().membership().quorum())));
        if (copies.isEmpty() || !survey.own().membership().quorum().meetsEveryQuorum(service)) {
            return Optional.empty();
        }
        return Optional.of("servers " + copies + " have served from old copies of their data, and this server has"
                + " entries up to " + survey.own().last().index());
    }

    /** Returns whether a peer may pass over this server's log. It could lead before its next answer fences this server. */
    boolean mayRollBackFurther(ServerReport peer) {
        return survey.own().isChosenCopyWithoutVote(survey.self())
                && peer.last().isBefore(survey.own().last());
    }

    /** Returns whether a voter has served from an old copy. Its leader may then lack entries that this server has. */
    boolean isServiceInDoubt(ServerReport peer) {
        return !survey.own().isServing()
                && survey.own().hasLog()
                && peer.hasServed()
                && servedOldCopies().stream()
                        .anyMatch(copy -> isVoter(copy)
                                && survey.report(copy)
                                        .membership()
                                        .quorum()
                                        .equals(peer.membership().quorum()));
    }

    /**
     * Returns whether a peer's snapshot may replace a log that Raft has not read. It must not if reading that log could
     * reveal a {@link #contradiction}.
     */
    boolean mayReplaceUnreadLog() {
        return servedOldCopies().stream().noneMatch(this::isVoter)
                && survey.reports()
                        .filter(report ->
                                !isVoter(survey.self()) || !report.membership().hasVoter(survey.self()))
                        .flatMap(report -> report.rollback().stream())
                        .noneMatch(rollback -> survey.own().term() <= rollback.term());
    }
}
