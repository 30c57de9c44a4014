package io.paddock.raft.adversary;

import io.paddock.raft.RaftMember;
import io.paddock.simulation.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** One run of an ensemble: it starts, faults occur, it recovers, and Raft's guarantees are checked. */
final class Run {

    private static final long NANOS_PER_MS = 1_000_000;
    private static final int GAP_MS_MAX = 1_000;
    private static final int RECOVERY_MS_MAX = 60_000;
    /** Ten times as many as a whole run needs. Servers that repeat a request without a pause reach this first. */
    private static final long RECOVERY_SWITCHES_MAX = 300_000;

    private final Plan plan;
    private final World world;
    private final List<Server> servers = new ArrayList<>();
    private final Ledger ledger;
    private final Faults faults;

    /**
     * The result of a run.
     *
     * @param violations violations of Raft's guarantees
     */
    record Result(
            Plan plan,
            List<String> violations,
            Map<Faults.Fault, Integer> faults,
            int acknowledged,
            int terms,
            int installed,
            long switches,
            long simulatedMs) {

        int count(Faults.Fault fault) {
            return faults.getOrDefault(fault, 0);
        }

        @Override
        public String toString() {
            return plan.members().size() + " servers, " + acknowledged + " entries, " + terms + " terms, " + installed
                    + " snapshots installed, " + switches + " switches, " + simulatedMs + " simulated ms, faults "
                    + faults
                    + (violations.isEmpty() ? "" : "\n   VIOLATIONS:\n      " + String.join("\n      ", violations));
        }
    }

    Run(Plan plan) {
        this.plan = plan;
        this.world = World.of(plan.seed(), plan.interference());
        this.ledger = new Ledger(world.timeline(), servers);
        Stream.concat(plan.members().stream(), plan.outsiders().stream())
                .forEach(member -> servers.add(new Server(world, plan, ledger, member, servers)));
        this.faults = new Faults(world, servers, plan);
        world.simulation().onUncaught((thread, thrown) -> {
            ledger.violated(thread + " ends with " + thrown);
        });
        world.network().tap(() -> new RequestTap(ledger, faults)::sent);
    }

    Timeline timeline() {
        return world.timeline();
    }

    Result run() {
        ledger.heardOf(plan.members());
        world.simulation().run(this::script);
        return new Result(
                plan,
                List.copyOf(ledger.violations()),
                faults.counts(),
                ledger.acknowledged(),
                ledger.terms(),
                servers.stream().mapToInt(Server::installed).sum(),
                world.simulation().switches(),
                world.simulation().now() / NANOS_PER_MS);
    }

    private void script() {
        Random random = world.simulation().random();
        for (Server server : servers) {
            server.setClients(random.nextBoolean());
            server.start();
        }
        for (int i = 0; i < plan.faults(); i++) {
            sleep(random.nextInt(GAP_MS_MAX));
            faults.strike();
        }
        world.timeline().note("adversary", "-- ends all faults");
        faults.end();
        recover();
    }

    private void sleep(int ms) {
        try {
            world.simulation().sleep(ms * NANOS_PER_MS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Checks that every server applies an entry that is written after the last fault. */
    private void recover() {
        int before = ledger.acknowledged();
        int waitedMs = 0;
        long lastSwitch = world.simulation().switches() + RECOVERY_SWITCHES_MAX;
        while (ledger.acknowledged() == before || !areEqual()) {
            if (waitedMs > RECOVERY_MS_MAX || world.simulation().switches() > lastSwitch) {
                ledger.violated(
                        ledger.acknowledged() == before
                                ? "no entry can be written any more"
                                : "servers differ for ever");
                servers.forEach(this::describe);
                return;
            }
            sleep(100);
            waitedMs += 100;
            if (ledger.acknowledged() > before) {
                servers.forEach(Server::stopWriting);
            }
        }
    }

    /** Whether all members have the same state. */
    private boolean areEqual() {
        Optional<List<RaftMember>> members = servers.stream()
                .filter(server -> server.isStarted() && server.raft().isLeaderReady())
                .findFirst()
                .flatMap(leader -> leader.raft().settledMembers());
        if (members.isEmpty()) {
            return false;
        }
        List<Server> taking = members.get().stream()
                .map(member -> servers.get(member.id() - 1))
                .toList();
        return taking.stream().allMatch(Server::isStarted)
                && taking.stream()
                                .map(server -> server.state().store())
                                .distinct()
                                .count()
                        == 1;
    }

    private void describe(Server server) {
        server.note(
                server.isStarted()
                        ? "is at " + server.state().store() + ", "
                                + server.raft().status()
                        : "does not take part, up " + server.isUp());
        if (server.isUp()) {
            server.note("threads:" + server.process().describeThreads());
        }
    }
}
