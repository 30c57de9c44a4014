package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.crowd.Census;
import io.paddock.cluster.bench.crowd.Crowd;
import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.measure.Facts;
import io.paddock.cluster.bench.servers.OwnServers;
import io.paddock.cluster.bench.servers.PaddockServers;
import io.paddock.cluster.bench.servers.ServerLogs;
import io.paddock.cluster.bench.servers.ServerSetup;
import io.paddock.cluster.bench.servers.ZooKeeperServers;
import io.paddock.cluster.time.DeadlinePassedException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Takes very many sessions with watches through the death of a follower and of the leader. Owned by one thread. */
final class ManySessions {
    private final SpecialPlan plan;
    private final int sessions;
    private final Facts facts = new Facts();
    private final Map<String, Integer> expired = new LinkedHashMap<>();

    ManySessions(SpecialPlan plan) {
        this.plan = plan;
        this.sessions = plan.amounts().sessions().orElseThrow();
    }

    Facts run() throws InterruptedException {
        Crowd.requireDescriptors(sessions, plan.amounts().servers().orElseThrow(), Crowd.descriptorsMax());
        try {
            ServerLogs logs = ServerLogs.create(plan.progress());
            for (int round = 1; round <= plan.rounds(); round++) {
                for (OwnServers side : plan.sides()) {
                    plan.progress().println("round " + round + " of " + plan.rounds() + ": " + side.name());
                    runSide(side, logs);
                }
            }
            if (expired.values().stream().allMatch(count -> count == 0)) {
                logs.delete();
            }
        } catch (IOException | DeadlinePassedException e) {
            throw new BenchFailure(e.toString(), e);
        }
        // A median would hide the losses of a single round.
        expired.forEach((side, count) -> facts.add("sum of all rounds: expired sessions", side, count));
        return facts;
    }

    private void runSide(OwnServers side, ServerLogs logs) throws IOException, InterruptedException {
        Map<String, String> config = new TreeMap<>(Map.of(
                "clientPortListenBacklog",
                "4096",
                "tickTime",
                "2000",
                "maxSessionTimeout",
                Integer.toString(Crowd.TIMEOUT_MS)));
        config.putAll(side.setup().config());
        int size = side.setup().size();
        // ZooKeeper would log a stack trace for each connection that it closes during an election.
        OwnServers product = side instanceof ZooKeeperServers zooKeeper ? zooKeeper.withoutLogging() : side;
        try (OwnServers servers =
                        product.with(new ServerSetup(size, side.setup().heap(), config));
                Crowd crowd = new Crowd()) {
            if (servers instanceof PaddockServers paddock) {
                paddock.logTo(logs);
            }
            servers.start();
            long beginNanos = System.nanoTime();
            crowd.open(sessions, servers.addresses());
            report(servers, "opening the sessions, s", (System.nanoTime() - beginNanos) / 1e9);
            int follower = (servers.awaitLeader() + 1) % size;
            kill(servers, crowd, follower, "killed a follower: ");
            servers.startAgain(follower);
            servers.awaitServing();
            Census last = kill(servers, crowd, servers.awaitLeader(), "killed the leader: ");
            expired.merge(servers.name(), last.expired(), Integer::sum);
        }
    }

    private Census kill(OwnServers servers, Crowd crowd, int victim, String label)
            throws IOException, InterruptedException {
        Census before = crowd.watch();
        TimeUnit.NANOSECONDS.sleep(plan.span().settling().toNanos());
        crowd.avoid(victim);
        long beginNanos = System.nanoTime();
        servers.kill(victim);
        crowd.sync();
        report(servers, label + "until all are served, ms", (System.nanoTime() - beginNanos) / 1e6);
        // A session that the servers have lost track of expires only after its timeout.
        TimeUnit.NANOSECONDS.sleep(plan.span().measured().toNanos());
        Census held = crowd.sync();
        report(servers, label + "reconnects", held.reconnects() - before.reconnects());
        report(servers, label + "expired sessions", held.expired() - before.expired());
        Census fired = crowd.fire(servers.addresses().get(servers.awaitLeader()));
        report(servers, label + "watches that fired", fired.events() - held.events());
        report(
                servers,
                label + "errors and wrong events",
                fired.faults() - before.faults() + held.events() - before.events());
        return fired;
    }

    private void report(OwnServers servers, String label, double value) {
        facts.add(label, servers.name(), value);
        plan.progress().printf(Locale.ROOT, "  %s=%.1f%n", label, value);
    }
}
