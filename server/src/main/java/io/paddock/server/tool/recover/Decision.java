package io.paddock.server.tool.recover;

import static io.paddock.server.tool.recover.Inventory.names;

import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.RecoveryOrder;
import io.paddock.server.ensemble.admission.ServerReport;
import io.paddock.server.tool.recover.Inventory.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of {@code --from N}, as a pure function of the inventory.
 *
 * @param order empty if the order would do harm
 * @param lines the effects of the order, or the reason for rejecting it
 */
record Decision(Optional<RecoveryOrder> order, List<String> lines) {

    /** Decides on the order that the local server gets for the copy of server {@code from}. */
    static Decision of(Inventory inventory, int from) {
        Optional<ServerCopy> source = inventory.copy(from);
        if (inventory.unknownBy(Cause.EARLIER_RELEASE).contains(from)) {
            return rejected(earlierReleases(inventory));
        }
        if (source.isEmpty()) {
            boolean isKnown = inventory.unknownBy(Cause.values()).contains(from);
            return rejected("Server " + from
                    + (isKnown ? " does not answer. Start it first." : " is neither listed nor a member."));
        }
        if (!source.get().hasData()) {
            return rejected("Server " + from + " has no data to continue from.");
        }
        Cluster cluster = new Cluster(inventory, source.get());
        return from == inventory.self() ? continueFrom(cluster) : giveUp(inventory.own(), cluster);
    }

    private static Decision rejected(String reason) {
        return new Decision(Optional.empty(), List.of(reason));
    }

    static String earlierReleases(Inventory inventory) {
        return "Upgrade or stop " + names(inventory.unknownBy(Cause.EARLIER_RELEASE))
                + " first: releases before 0.7.0 cannot take part in a recovery.";
    }

    /** Decides on the order for the source itself. */
    static Decision continueFrom(Cluster cluster) {
        Optional<String> obstacle = needlessness(cluster).or(() -> uncertainty(cluster));
        if (obstacle.isPresent()) {
            return rejected(obstacle.get());
        }
        ServerCopy source = cluster.source();
        List<RaftMember> members = cluster.survivors();
        List<Integer> ids = members.stream().map(RaftMember::id).toList();
        List<String> lines = new ArrayList<>();
        lines.add("The ensemble would continue from the copy of server " + source.id() + ", with " + names(ids)
                + " and a new cluster ID.");
        if (cluster.membership().quorum().hasGroups()) {
            lines.add("It would have no groups or weights, until the files or a reconfig set them again.");
        }
        lines.add("Lost: all writes after " + source.end() + ", even if they were acknowledged.");
        List<Integer> newer = cluster.ids(
                copy -> source.report().last().isBefore(copy.report().last()));
        lines.add(
                newer.isEmpty()
                        ? "No server that answers has such writes."
                        : "Warning: a newer copy is on " + names(newer) + ", up to "
                                + cluster.best().end() + ".");
        List<Integer> removed = cluster.membership().servers().stream()
                .map(RaftMember::id)
                .filter(id -> !ids.contains(id))
                .toList();
        if (!removed.isEmpty()) {
            lines.add("Removed: " + names(removed) + ". If you can start or reach them, do that instead.");
            lines.add("Servers that are only cut off may still serve, and the ensemble would split.");
        }
        for (int id : removed) {
            if (isQuorumAlone(id, cluster.membership().quorum())) {
                lines.add("Warning: server " + id
                        + " is a quorum alone, and may have the only copy of acknowledged writes.");
                lines.add(
                        "It can serve next to this ensemble. Stop it, and move its data away before it starts again.");
            }
        }
        RecoveryOrder order = new RecoveryOrder(
                source.id(),
                source.clusterId(),
                members,
                cluster.best().report().last());
        return new Decision(Optional.of(order), lines);
    }

    /** During a membership change, its log may end on either side. */
    private static boolean isQuorumAlone(int server, Quorum quorum) {
        return Stream.of(quorum.current(), quorum.previous())
                .anyMatch(voters -> voters.isQuorumWhere(voter -> voter == server));
    }

    private static Optional<String> needlessness(Cluster cluster) {
        Inventory inventory = cluster.inventory();
        if (cluster.serves()) {
            return Optional.of("The ensemble of server " + cluster.source().id()
                    + " serves clients, and a recovery would split it.");
        }
        List<Integer> successors = inventory.ids(copy -> copy.replaces(cluster.source()));
        if (!successors.isEmpty()) {
            return Optional.of("The ensemble has already continued from the copy of " + names(successors) + ".");
        }
        if (cluster.isRecovering()) {
            return Optional.of("An earlier recovery is in progress. Wait for it.");
        }
        if (cluster.standstill().isPresent()) {
            return Optional.empty();
        }
        if (cluster.ids(copy -> !copy.isRunning() && !copy.isFenced()).isEmpty()) {
            return Optional.of(
                    "Enough voters run with their data to elect a leader. If none appears, check their logs and Raft ports.");
        }
        boolean lacksLines =
                inventory.own().isStandalone() && cluster.membership().servers().size() > 1;
        return Optional.of("Enough voters have their data. Start server " + inventory.self()
                + (lacksLines ? " with its server.N lines." : "."));
    }

    private static Optional<String> uncertainty(Cluster cluster) {
        Inventory inventory = cluster.inventory();
        if (!inventory.unknownBy(Cause.EARLIER_RELEASE).isEmpty()) {
            return Optional.of(earlierReleases(inventory));
        }
        List<Integer> unread = cluster.ids(copy -> copy.report().copy() == ServerReport.Copy.UNREAD_LOG);
        if (!unread.isEmpty()) {
            return Optional.of("The start of " + names(unread)
                    + " is not complete, so the copies cannot be compared. Let it finish; if it cannot, stop it.");
        }
        List<Integer> rejecting = inventory.unknownBy(Cause.REJECTING);
        if (!rejecting.isEmpty() && inventory.ids(ServerCopy::isRunning).isEmpty()) {
            return Optional.of("The ensemble may be serving: this command was rejected by " + names(rejecting)
                    + ". Give it the TLS and SASL settings of the servers.");
        }
        return Optional.empty();
    }

    /** Decides on the order for a server other than the source. */
    static Decision giveUp(ServerCopy loser, Cluster cluster) {
        ServerCopy source = cluster.source();
        if (cluster.inventory().unrelated().contains(source.clusterId())) {
            return rejected("The ensemble of server " + source.id() + " has a server " + loser.id()
                    + " of its own. Correct the server.N lines.");
        }
        if (!cluster.serves() && !cluster.isRecovering()) {
            return rejected("The ensemble of server " + source.id() + " does not serve, so server " + loser.id()
                    + " keeps its copy. Run this command on server " + source.id() + " first.");
        }
        // After a crash in the first moments of an ensemble, the cluster ID may be only in the log.
        boolean isUnidentified = !loser.isRunning()
                && loser.hasData()
                && !ClusterId.isNamed(loser.clusterId())
                && ClusterId.isNamed(source.clusterId());
        if (!loser.isFenced() && !loser.isForeignTo(source) && !isUnidentified) {
            return rejected("Server " + loser.id() + " already belongs to the ensemble of server " + source.id()
                    + ", and catches up by itself while it runs.");
        }
        if (source.isFenced()) {
            return rejected("Server " + source.id() + " is fenced. Choose a server that serves.");
        }
        if (loser.isStandalone()) {
            return rejected("Server " + loser.id() + " is standalone. Add the server.N lines first.");
        }
        List<String> lines = new ArrayList<>();
        lines.add("Server " + loser.id() + " would move its copy to the directory 'damaged', and fetch that of server "
                + source.id() + ".");
        lines.add(
                loser.hasData()
                        ? "Lost: its writes up to " + loser.end() + " that server " + source.id() + " lacks."
                        : "Lost: nothing, because it has no usable data.");
        if (loser.report().isServing()) {
            lines.add("Warning: it serves clients now. They lose their sessions, and its present ensemble may stop.");
        }
        return new Decision(
                Optional.of(new RecoveryOrder(source.id(), source.clusterId(), List.of(), LogPosition.START)), lines);
    }
}
