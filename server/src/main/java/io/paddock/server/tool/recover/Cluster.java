package io.paddock.server.tool.recover;

import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.Phase;
import io.paddock.server.ensemble.admission.ServerReport;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The servers of an inventory that have the cluster ID of {@code source}, or none yet. */
record Cluster(Inventory inventory, ServerCopy source) {

    /** Ties go to the lowest id, so that every machine proposes the same server. */
    private static final Comparator<ServerCopy> BY_COPY = Comparator.comparing(ServerCopy::report, ServerReport.BY_COPY)
            .thenComparing(copy -> !copy.isFenced())
            .thenComparing(copy -> copy.report().membership().hasVoter(copy.id()))
            .thenComparing(ServerCopy::isRunning)
            .thenComparing(copy -> -copy.id());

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
        Stream<RaftMember> lines = Stream.concat(
                inventory.copies().stream().map(ServerCopy::line),
                inventory.unknown().stream().map(Inventory.Unknown::line));
        return known.isEmpty() ? LogMembership.of(lines.toList(), LogPosition.START) : known;
    }

    /** Returns whether an earlier order has begun this cluster ID, and enough of its members run to complete it. */
    boolean isRecovering() {
        return copies().anyMatch(copy -> copy.isRunning() && copy.report().isSourceOfBranch())
                && membership().quorum().isMetBy(inventory.ids(ServerCopy::isRunning));
    }

    /** Returns whether admission and an election are enough, once the local server runs. See docs/internals/admission.md. */
    boolean recoversByItself() {
        return isAdmittedByItself() && copies().anyMatch(this::canBeElected);
    }

    /** A candidate counts by the membership in its own log, and gets no vote from a newer log. */
    private boolean canBeElected(ServerCopy candidate) {
        ServerReport report = candidate.report();
        LogMembership used = report.membership().isEmpty() ? membership() : report.membership();
        List<Integer> votes = ids(copy -> !copy.isFenced()
                && !(copy.report().hasLog()
                        && report.last().isBefore(copy.report().last())));
        return !candidate.isFenced()
                && used.hasVoter(candidate.id())
                && used.quorum().isMetBy(votes);
    }

    private boolean isAdmittedByItself() {
        Quorum quorum = membership().quorum();
        List<Integer> intact = ids(ServerCopy::isIntact);
        if (quorum.isMetBy(intact)) {
            return true;
        }
        boolean allAnswer =
                ids(copy -> !copy.isFenced() && !copy.isStandalone()).containsAll(quorum.voters());
        boolean allHaveLogs = ids(copy -> copy.report().hasLog()).containsAll(quorum.voters());
        // A single voter needs no peer for a rollback. If it runs and still waits, it has lost its record.
        boolean waitsAlone = quorum.voters().size() == 1 && quorum.isMetBy(ids(ServerCopy::isRunning));
        return allAnswer && ((allHaveLogs && !waitsAlone) || quorum.meetsEveryOldAndNewQuorum(intact));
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
