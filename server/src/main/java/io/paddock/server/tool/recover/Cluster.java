package io.paddock.server.tool.recover;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.Outlook;
import io.paddock.server.ensemble.admission.Phase;
import io.paddock.server.ensemble.admission.ServerReport;
import io.paddock.server.ensemble.admission.Standstill;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The servers of an inventory that have the cluster ID of {@code source}, or none yet. */
record Cluster(Inventory inventory, ServerCopy source) {

    /** Ties go to the lowest id, so that every machine proposes the same server. */
    private static final Comparator<ServerCopy> BY_COPY = Comparator.comparing(ServerCopy::report, ServerReport.BY_COPY)
            .thenComparing(copy -> !copy.isFenced())
            .thenComparing(copy -> copy.report().membership().hasVoter(copy.id()))
            .thenComparing(ServerCopy::isRunning)
            .thenComparingInt(copy -> -copy.id());

    private Stream<ServerCopy> copies() {
        return inventory.copies().stream().filter(copy -> !copy.isForeignTo(source));
    }

    List<Integer> ids(Predicate<ServerCopy> property) {
        return copies().filter(property).map(ServerCopy::id).toList();
    }

    /** Returns a server that serves, and otherwise the one with the newest copy. */
    ServerCopy best() {
        return copies().filter(copy -> copy.report().isServing())
                .findFirst()
                .orElseGet(() -> copies().max(BY_COPY).orElseThrow());
    }

    boolean serves() {
        return best().report().isServing();
    }

    /** Returns the newest membership, or all servers if nobody knows one. */
    LogMembership membership() {
        LogMembership known = copies().map(copy -> copy.report().membership())
                .reduce(source.report().membership(), LogMembership::orNewer);
        return known.isEmpty() ? LogMembership.of(lines(), LogPosition.START) : known;
    }

    private List<RaftMember> lines() {
        return Stream.concat(
                        inventory.copies().stream().map(ServerCopy::line),
                        inventory.unknown().stream().map(Inventory.Unknown::line))
                .toList();
    }

    /** Returns whether an earlier order has begun this cluster ID, and enough of its members run to complete it. */
    boolean isRecovering() {
        return copies().anyMatch(copy -> copy.isRunning() && copy.report().isSourceOfBranch())
                && membership().quorum().isMetBy(inventory.ids(ServerCopy::isRunning));
    }

    /** Returns why admission and an election are not enough, even once the local server runs. */
    Optional<Standstill> standstill() {
        Map<Integer, ServerReport> reports = copies().collect(Collectors.toMap(ServerCopy::id, ServerCopy::report));
        return copies().allMatch(ServerCopy::isRunning)
                ? Outlook.now(reports, lines())
                : Outlook.afterStart(reports, lines());
    }

    /** Returns whether the votes of learners could elect a leader. That depends on their floors, which only they know. */
    boolean mayElectWithLearners() {
        return membership()
                .quorum()
                .isMetBy(ids(copy -> copy.isIntact() || copy.report().phase() == Phase.LEARNING));
    }

    /** Returns the members of a branch from the source: itself as a voter, and the members that follow by themselves. */
    List<RaftMember> survivors() {
        if (source.isStandalone()) {
            return List.of(source.line());
        }
        return copies().filter(copy -> copy.id() == source.id() || follows(copy))
                .map(this::asMember)
                .toList();
    }

    private boolean follows(ServerCopy copy) {
        return copy.isRunning()
                && !copy.isFenced()
                && membership().includes(copy.id())
                && (!copy.hasData() || (copy.clusterId() == source.clusterId() && copy.clusterId() != ClusterId.NONE));
    }

    private RaftMember asMember(ServerCopy copy) {
        RaftMember known = membership().servers().stream()
                .filter(member -> member.id() == copy.id() && member.raftPort() != RaftMember.NO_PORT)
                .findFirst()
                .orElse(copy.line());
        boolean observes = known.observer() && copy.id() != source.id();
        return new RaftMember(
                known.id(), known.host(), known.raftPort(), known.peerPort(), observes, known.clientAddress());
    }
}
