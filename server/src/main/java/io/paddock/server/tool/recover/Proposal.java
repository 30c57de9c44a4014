package io.paddock.server.tool.recover;

import static io.paddock.server.tool.recover.Inventory.names;

import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.ServerReport;
import io.paddock.server.ensemble.admission.Standstill;
import io.paddock.server.tool.recover.Inventory.Cause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The advice for an operator, as a pure function of the inventory.
 *
 * @param lines the situation, and the effects of the steps
 * @param steps empty if no order would help
 */
record Proposal(List<String> lines, List<Step> steps) {

    /** The command with {@code --from}, to be run on the machine of a server. */
    record Step(RaftMember server, int from) {}

    static Proposal of(Inventory inventory) {
        if (!inventory.unknownBy(Cause.EARLIER_RELEASE).isEmpty()
                && inventory.ids(copy -> copy.report().isServing()).isEmpty()) {
            return advice(Decision.earlierReleases(inventory));
        }
        List<Integer> mistyped = inventory.ids(copy -> inventory.unrelated().contains(copy.clusterId()));
        if (!mistyped.isEmpty()) {
            return advice("Correct the server.N lines: they lead to " + names(mistyped)
                    + " of another ensemble, which has a server " + inventory.self() + " of its own.");
        }
        List<ServerCopy> candidates = inventory.copies().stream()
                .filter(ServerCopy::hasData)
                .filter(copy -> inventory
                        .ids(other -> other.hasData() && other.replaces(copy))
                        .isEmpty())
                .map(copy -> new Cluster(inventory, copy).best())
                .distinct()
                .toList();
        if (candidates.isEmpty()) {
            return advice(
                    "No data was found. Check that the disks are mounted, and start all servers.",
                    "If all copies are lost, empty the data directories except myid, start the servers, and restore a backup.");
        }
        Cluster chosen = new Cluster(inventory, largest(candidates));
        List<String> lines = new ArrayList<>();
        if (candidates.size() > 1) {
            lines.add("The servers belong to " + candidates.size()
                    + " ensembles, whose trees cannot be merged. That of server "
                    + chosen.source().id() + " has the most data.");
            lines.add("Check that your applications need this one, and save a backup of each.");
        }
        return chosen.serves() || chosen.isRecovering() ? rejoin(chosen, lines) : restart(chosen, lines);
    }

    private static Proposal advice(String... lines) {
        return new Proposal(List.of(lines), List.of());
    }

    /** The terms of different ensembles are unrelated, and the one that serves may be an empty accident. */
    private static ServerCopy largest(List<ServerCopy> candidates) {
        boolean hasSizes = candidates.stream().allMatch(copy -> copy.tree().isPresent());
        return Collections.max(
                candidates,
                Comparator.comparingLong((ServerCopy copy) ->
                                hasSizes ? copy.tree().orElseThrow().znodes() : 0)
                        .thenComparingLong(copy -> copy.report().last().index())
                        .thenComparingInt(copy -> -copy.id()));
    }

    private static Proposal restart(Cluster cluster, List<String> lines) {
        Optional<Standstill> standstill = cluster.standstill();
        if (standstill.isEmpty()
                && cluster.ids(copy -> copy.hasData() && copy.report().copy() != ServerReport.Copy.UNREAD_LOG)
                        .isEmpty()) {
            lines.add("The servers are still starting, or their stores are corrupt. Start any server that is down.");
            lines.add(
                    "If they log 'no server can replace the corrupt store', follow docs/recover/servers.md#all-stores-are-corrupt.");
            return new Proposal(lines, List.of());
        }
        ServerCopy best = cluster.source();
        Decision decision = Decision.continueFrom(cluster);
        standstill.ifPresent(found -> lines.add(found.sentence()));
        if (decision.order().isPresent()) {
            lines.add("Server " + best.id() + " has the best copy.");
        } else if (lines.isEmpty()) {
            lines.add("Nothing needs your decision.");
        }
        lines.addAll(decision.lines());
        return new Proposal(
                lines, decision.order().isPresent() ? List.of(new Step(best.line(), best.id())) : List.of());
    }

    private static Proposal rejoin(Cluster cluster, List<String> lines) {
        Inventory inventory = cluster.inventory();
        ServerCopy source = cluster.source();
        String state = cluster.serves() ? "serves clients" : "is completing a recovery";
        List<Integer> apart = inventory.ids(copy -> copy.isFenced() || copy.isForeignTo(source));
        lines.add(
                apart.isEmpty()
                        ? "Nothing needs your decision: the ensemble " + state + "."
                        : "The ensemble of server " + source.id() + " " + state + " without " + names(apart) + ".");
        List<Step> steps = new ArrayList<>();
        for (int id : apart) {
            ServerCopy loser = inventory.copy(id).orElseThrow();
            Decision decision = Decision.giveUp(loser, cluster);
            lines.addAll(decision.lines());
            decision.order().ifPresent(order -> steps.add(new Step(loser.line(), source.id())));
        }
        List<Integer> down = Stream.concat(
                        inventory.unknownBy(Cause.UNREACHABLE).stream(),
                        inventory.ids(copy -> !copy.isRunning()).stream())
                .filter(id -> cluster.membership().includes(id) && !apart.contains(id))
                .sorted()
                .toList();
        if (!down.isEmpty()) {
            lines.add("Start " + names(down) + ". If a start fails, run this command on that machine.");
        }
        return new Proposal(lines, steps);
    }
}
