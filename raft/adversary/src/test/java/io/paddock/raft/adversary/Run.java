package io.paddock.raft.adversary;

import io.paddock.simulation.Timeline;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** One run of an ensemble: it starts, faults occur, it recovers, and Raft's guarantees are checked. */
final class Run {

    private static final long NANOS_PER_MS = 1_000_000;

    private final Plan plan;
    private final World world;

    private final Ledger ledger;
    private final Ledger second;
    private final Faults faults;

    /** The most drastic thing that has happened to the ensemble. */
    enum Ending {
        NOTHING_LOST,
        ROLLBACK,
        RECOVERY_ORDER,
        BEYOND_LIMITS
    }

    /**
     * The result of a run.
     *
     * @param violations violations of Raft's guarantees
     */
    record Result(
            Plan plan,
            List<String> violations,
            Ending ending,
            Map<Faults.Fault, Integer> faults,
            int acknowledged,
            int terms,
            int installed,
            long switches,
            long simulatedMs) {

        int count(Ending wanted) {
            return ending == wanted ? 1 : 0;
        }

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
        this.ledger = new Ledger(world, plan.members());
        this.second = new Ledger(world, plan.strangers());
        Stream.concat(plan.members().stream(), plan.outsiders().stream())
                .forEach(member -> ledger.add(new Server(world, plan, ledger, member)));
        plan.strangers().forEach(member -> second.add(new Server(world, plan, second, member)));
        this.faults = new Faults(world, ledger.servers(), plan);
        world.simulation().onUncaught((thread, thrown) -> {
            ledger.violated(thread + " ends with " + thrown);
        });
        world.network().tap(() -> new RequestTap(world.caller(), faults)::sent);
    }

    Timeline timeline() {
        return world.timeline();
    }

    Result run() {

        world.simulation().run(this::script);
        return new Result(
                plan,
                Stream.concat(ledger.violations().stream(), second.violations().stream())
                        .toList(),
                ending(),
                faults.counts(),
                ledger.acknowledged(),
                ledger.terms(),
                ledger.servers().stream().mapToInt(Server::installed).sum(),
                world.simulation().switches(),
                world.simulation().now() / NANOS_PER_MS);
    }

    private Ending ending() {
        if (ledger.isBeyondLimits()) {
            return Ending.BEYOND_LIMITS;
        }
        if (ledger.hasOrders()) {
            return Ending.RECOVERY_ORDER;
        }
        return ledger.hasRollbacks() ? Ending.ROLLBACK : Ending.NOTHING_LOST;
    }

    private void script() {
        Random random = world.simulation().random();
        for (Server server : world.servers().values()) {
            server.setClients(random.nextBoolean());
            server.start();
        }
        Liveness liveness = new Liveness(world, ledger);
        if (plan.hasDisasters() && random.nextInt(5) > 0) {
            liveness.checkAllServe();
        }
        for (int i = 0; i < plan.faults() && !ledger.isClosed(); i++) {
            world.supervise(random.nextInt(plan.faultPauseMsMax()));
            faults.strike();
        }
        world.timeline().note("adversary", "-- ends all faults");
        faults.end();
        if (plan.hasDisasters() && random.nextBoolean()) {
            liveness.checkQuorumServes();
        }
        liveness.checkAllServe();
        if (plan.hasDisasters()) {
            liveness.checkServingMembersVote();
            new Liveness(world, second).checkAllServe();
        }
    }
}
