package io.paddock.raft.adversary;

import io.paddock.quorum.Vote;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.Phase;
import io.paddock.server.ensemble.admission.RecoveryOrder;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import io.paddock.server.ensemble.admission.ServerReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** Checks that an ensemble serves again after its faults have ended. It acts as the operator where one is needed. */
final class Liveness {

    private static final int STEP_MS = 100;
    private static final int RECOVERY_MS_MAX = 40_000;
    /** For how long an operator watches an ensemble that may need an order. */
    private static final int ORDER_DELAY_MS = 8_000;
    /** A crash can lose an order. */
    private static final int ORDERS_MAX = 6;

    private final World world;
    private final Ledger ledger;
    private final List<Server> servers;
    private final Plan plan;
    private final Random random;
    private int firstWrite;
    private long beginNanos;

    Liveness(World world, Ledger ledger) {
        this.world = world;
        this.ledger = ledger;
        servers = ledger.servers();
        plan = servers.get(0).plan();
        random = world.simulation().random();
    }

    /** Leaves only a quorum running whose servers have their data, if there is one. */
    void checkQuorumServes() {
        ledger.look();
        Set<Integer> chosen = intactServers();
        if (ledger.isClosed()
                || ledger.acknowledged() == 0
                || !ledger.electorates().isCertainMajority(chosen)) {
            return;
        }
        List<Server> order = new ArrayList<>(servers);
        Collections.shuffle(order, random);
        leader().ifPresent(leader -> order.add(0, leader));
        for (Server server : order) {
            if (chosen.remove(server.id()) && !ledger.electorates().isCertainMajority(chosen)) {
                chosen.add(server.id());
            }
        }
        checkServes(chosen);
    }

    /** Leaves only this quorum running. */
    void checkServes(Set<Integer> chosen) {
        world.timeline().note("adversary", "-- leaves only servers " + new TreeSet<>(chosen));
        for (Server server : servers) {
            if (chosen.contains(server.id())) {
                server.start();
            } else {
                server.kill(false);
            }
        }
        firstWrite = ledger.written();
        beginNanos = world.simulation().now();
        require(
                Property.QUORUM_SERVES,
                () -> servers.stream().anyMatch(this::isCurrent),
                "a quorum with its data does not serve");
    }

    /** Takes the leader and as many others down as the membership permits, right after all have reported that they serve. */
    void checkServingMembersVote() {
        leader().flatMap(Server::membersInUse)
                .ifPresent(used -> ledger.electorates().settled(used.members()));
        checkQuorumServes();
    }

    private Set<Integer> intactServers() {
        return servers.stream()
                .filter(ledger::hasData)
                .filter(server -> !isFenced(server))
                .map(Server::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isFenced(Server server) {
        return server.storedRecord().condition() == Condition.FENCED;
    }

    /** Starts all servers. Each member must serve, and apply a new write. */
    void checkAllServe() {
        world.timeline().note("adversary", "-- starts all servers");
        servers.forEach(Server::start);
        firstWrite = ledger.written();
        beginNanos = world.simulation().now();
        int ordersMax = plan.hasDisasters() ? ORDERS_MAX : 0;

        for (int i = 0; i < ordersMax && !await(this::allServe, ORDER_DELAY_MS); i++) {
            if (!emptyStrays()) {
                leader().ifPresentOrElse(this::bringBackOthers, this::branchIfNeeded);
            }
        }
        require(
                Property.ALL_SERVE,
                this::allServe,
                leader().isEmpty() ? "no entry can be written any more" : "a member never serves");
    }

    /** Gives the servers that have joined the other ensemble an empty disk. Returns whether it has found any. */
    private boolean emptyStrays() {
        List<Server> strays = servers.stream()
                .filter(server -> ledger.isForeign(server.clusterId()))
                .toList();
        if (!strays.isEmpty()) {
            servers.forEach(Server::correctLines);
            strays.forEach(Server::wipe);
            strays.forEach(Server::start);
        }
        return !strays.isEmpty();
    }

    private Optional<Server> leader() {
        return servers.stream().filter(Server::leads).max(Comparator.comparingLong(Server::clusterId));
    }

    private boolean isCurrent(Server server) {
        return server.isServing()
                && ledger.hasWriteSince(server, firstWrite)
                && !server.running().orElseThrow().hasReadBefore(beginNanos);
    }

    private boolean allServe() {
        return leader().flatMap(leader -> world.read(leader.raft()::settledMembers))
                .filter(members -> servers.stream()
                        .filter(server -> includes(members, server))
                        .allMatch(this::isCurrent))
                .isPresent();
    }

    private static boolean includes(List<RaftMember> members, Server server) {
        return members.stream().anyMatch(member -> member.id() == server.id());
    }

    /** Servers that are fenced or have another cluster ID need an order. An empty one needs correct lines. */
    private void bringBackOthers(Server leader) {
        for (Server server : servers) {
            correctLines(server);
            if (isFenced(server) || ClusterId.differ(server.clusterId(), leader.clusterId())) {
                give(server, new RecoveryOrder(leader.id(), leader.clusterId(), List.of(), LogPosition.START));
            }
        }
    }

    /** Only a server with its record must cope with a wrong line. Returns whether a line has changed. */
    private boolean correctLines(Server server) {
        boolean needsLines = server.clusterId() == ClusterId.NONE
                || server.storedRecord().membership().isEmpty();
        return needsLines && server.correctLines();
    }

    /** Continues from the best copy, unless the ensemble has to recover by itself. */
    private void branchIfNeeded() {
        Map<Integer, ServerReport> reports = new TreeMap<>();
        boolean isCorrected = false;
        for (Server server : servers) {
            isCorrected |= correctLines(server);
            server.report().ifPresent(report -> reports.put(server.id(), report));
        }
        if (isCorrected || reports.isEmpty()) {
            return;
        }
        int source = Collections.max(reports.keySet(), Comparator.comparing(reports::get, ServerReport.BY_COPY));
        ServerReport best = reports.get(source);
        if (mustRecoverAlone(reports) || bringOverMembers(source, best)) {
            return;
        }
        List<RaftMember> members = servers.stream()
                .filter(server -> server.id() == source
                        || (reports.containsKey(server.id())
                                && (random.nextInt(4) > 0
                                        || reports.get(server.id()).hasLog())))
                .map(server -> server.id() == source
                        ? Reconfiguration.withRole(server.member(), false)
                        : server.member().withVote(Vote.PLAIN))
                .toList();
        servers.forEach(server -> server.list(members));
        give(servers.get(source - 1), new RecoveryOrder(source, best.clusterId(), members, best.last()));
    }

    /** Only the members of its parent follow a branch without an order. Returns whether it has any others. */
    private boolean bringOverMembers(int source, ServerReport best) {
        List<Server> apart = best.branch().stream()
                .flatMap(branch -> servers.stream()
                        .filter(server -> best.membership().includes(server.id())
                                && ClusterId.differ(server.clusterId(), best.clusterId())
                                && server.clusterId() != branch.parent()))
                .toList();
        apart.forEach(
                server -> give(server, new RecoveryOrder(source, best.clusterId(), List.of(), LogPosition.START)));
        return !apart.isEmpty();
    }

    private boolean mustRecoverAlone(Map<Integer, ServerReport> reports) {
        boolean hasEnoughData =
                servers.stream().allMatch(server -> server.data().isIntact())
                        || ledger.electorates().isCertainMajority(intactServers())
                        || allVotersHaveLogs(reports);
        if (hasEnoughData) {
            noteLimits();
        }
        return hasEnoughData && !ledger.excuses(Property.QUORUM_SERVES);
    }

    /** Recognises the limits that keep the voters from electing a leader. */
    private void noteLimits() {
        Map<Integer, ServerReport> reports = new TreeMap<>();
        servers.forEach(server -> server.report().ifPresent(report -> reports.put(server.id(), report)));
        if (needsFencedVoter(reports)) {
            ledger.reaches(Limit.ROLLBACK_NEEDS_FENCED_SERVER, "no voter can be elected");
        }
        noteRemovedVoter(reports);
    }

    /** A rollback to the time before a removal fences the removed server, and may need its vote. */
    private boolean needsFencedVoter(Map<Integer, ServerReport> reports) {
        IntPredicate isUnfenced = id -> !isFenced(servers.get(id - 1));
        return reports.values().stream()
                .filter(report -> report.phase() != Phase.FENCED && report.hasLog())
                .max(ServerReport.BY_COPY)
                .filter(best -> best.rollback().isPresent()
                        && !best.membership().quorum().isMetWhere(isUnfenced))
                .isPresent();
    }

    /** Recognises the limit that only a removed voter has the end of the change, and the old quorum needs its vote. */
    private void noteRemovedVoter(Map<Integer, ServerReport> reports) {
        reports.keySet().stream()
                .filter(id -> reports.get(id).membership().hasVoter(id))
                .map(reports::get)
                .max(ServerReport.BY_COPY)
                .filter(best -> leader().isEmpty() && best.membership().quorum().isChanging())
                .filter(best -> best.membership().quorum().previous().ids().stream()
                        .anyMatch(id -> reports.containsKey(id)
                                && best.last().isBefore(reports.get(id).last())))
                .ifPresent(best -> ledger.reaches(Limit.REMOVED_VOTER_HAS_NEWEST_LOG, "no voter can be elected"));
    }

    /** A single voter also needs its record. */
    private boolean allVotersHaveLogs(Map<Integer, ServerReport> reports) {
        LogMembership newest = reports.keySet().stream()
                .filter(id -> isProbed(id, reports))
                .map(reports::get)
                .map(ServerReport::membership)
                .reduce(LogMembership.NONE, LogMembership::orNewer);
        List<ServerReport> withLogs = newest.quorum().voters().stream()
                .filter(reports::containsKey)
                .filter(voter -> newest.quorum().voters().size() > 1
                        || !servers.get(voter - 1)
                                .admission()
                                .orElseThrow()
                                .record()
                                .membership()
                                .isEmpty())
                .map(reports::get)
                .filter(report -> report.hasLog() && report.phase() != Phase.FENCED)
                .toList();
        return withLogs.size() == newest.quorum().voters().size()
                && withLogs.stream().map(ServerReport::clusterId).distinct().count() == 1;
    }

    /** Nobody learns of the membership in the record of a server that is neither a member nor listed. */
    private boolean isProbed(int id, Map<Integer, ServerReport> reports) {
        return reports.values().stream().anyMatch(report -> report.membership().includes(id))
                || servers.stream().anyMatch(other -> other.id() != id && includes(other.lines(), servers.get(id - 1)));
    }

    private void give(Server server, RecoveryOrder order) {
        if (!ledger.hasOrders()) {
            servers.forEach(any -> any.crashSoon(random.nextInt(3)));
        }
        ledger.orders();
        server.give(order);
    }

    private void require(Property property, BooleanSupplier condition, String otherwise) {
        if (!await(condition, ledger.excuses(property) ? ORDER_DELAY_MS : RECOVERY_MS_MAX)) {
            noteLimits();
            ledger.violated(property, otherwise);
            servers.forEach(Liveness::describe);
        }
    }

    /** Returns false if the time has passed. */
    private boolean await(BooleanSupplier condition, int ms) {
        long lastSwitch = world.simulation().switches() + plan.recoverySwitchesMax() * ms / RECOVERY_MS_MAX;
        for (int waitedMs = 0; !ledger.isClosed() && !condition.getAsBoolean(); waitedMs += STEP_MS) {
            if (waitedMs > ms || world.simulation().switches() > lastSwitch) {
                return false;
            }
            // The logs are so short that each snapshot could be outdated before it arrives.
            ledger.setWrites(leader().filter(this::isCurrent).isEmpty());
            world.supervise(STEP_MS);
            ledger.setWrites(true);
        }
        return true;
    }

    private static void describe(Server server) {
        server.note("ends with " + server.report() + ", " + server.admission() + ", lines " + server.lines());
        if (server.isStarted()) {
            server.note("is at " + server.state().store() + ", " + server.raft().status());
        }
        if (server.isUp()) {
            server.note("threads:" + server.process().describeThreads());
        }
    }
}
