package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.feed.ChangeReaders;
import io.paddock.cluster.bench.feed.FollowedZnodes;
import io.paddock.cluster.bench.load.Keyspace;
import io.paddock.cluster.bench.load.LoadRun;
import io.paddock.cluster.bench.load.Row;
import io.paddock.cluster.bench.load.Span;
import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.measure.Facts;
import io.paddock.cluster.bench.measure.Figures;
import io.paddock.cluster.bench.measure.Metric;
import io.paddock.cluster.bench.servers.OwnServers;
import io.paddock.cluster.bench.servers.PaddockServers;
import io.paddock.cluster.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/**
 * Measures writes with and without very many readers of changes, kills the leader meanwhile, and checks that no reader
 * has missed a change or received one twice. Owned by one thread.
 *
 * <p>Each reader follows one of some znodes that change all the time. One more reader follows the whole tree, and takes
 * its events slowly.
 */
final class ChangeFeedBenchmark {
    private static final int SERVERS_MIN = 3;
    private static final int READERS = 10_000;
    private static final int WRITERS = 30;
    private static final int KEYS = 100;
    private static final int FOLLOWED = 1000;
    private static final String ROOT = "/paddock-bench-feed-";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration BEFORE = Duration.ofSeconds(2);
    private static final Duration AFTER = Duration.ofSeconds(8);

    private final SpecialPlan plan;
    private final Facts facts = new Facts();

    ChangeFeedBenchmark(SpecialPlan plan) {
        this.plan = plan;
    }

    Facts run() throws InterruptedException {
        for (int round = 1; round <= plan.rounds(); round++) {
            for (OwnServers side : plan.sides()) {
                int size = Math.max(SERVERS_MIN, side.setup().size());
                try (OwnServers servers = side.with(side.setup().withSize(size))) {
                    servers.start();
                    add("without the HTTP API", side.name(), List.of(measure(servers, "off")));
                }
                try (OwnServers servers = side.with(side.setup()
                        .withSize(size)
                        .with("paddock.httpApi", "true")
                        .with("paddock.changeFeedBytesMax", "2G"))) {
                    if (!(servers instanceof PaddockServers paddock)) {
                        throw new BenchFailure("only Paddock has a change feed");
                    }
                    servers.start();
                    run(paddock);
                }
            }
        }
        return facts;
    }

    private Figures measure(OwnServers servers, String name) {
        try (LoadRun load = LoadRun.prepare(servers, Row.W16.spec(WRITERS, keyspace()), ROOT + name)) {
            return load.measure(new Span(plan.warmup(), plan.span().measured()));
        }
    }

    private void add(String when, String side, List<Figures> figures) {
        facts.add("writes/s " + when, side, mean(Metric.OPERATIONS, figures));
        facts.add("CPU of all servers, s for a million writes, " + when, side, mean(Metric.CPU, figures));
    }

    private static OptionalDouble mean(Metric metric, List<Figures> figures) {
        return figures.stream()
                .flatMapToDouble(each -> each.value(metric).stream())
                .average();
    }

    private Keyspace keyspace() {
        return new Keyspace(KEYS, plan.amounts().valueBytes(), false);
    }

    private void run(PaddockServers servers) throws InterruptedException {
        int count = plan.amounts().sessions().orElse(READERS);
        try (FollowedZnodes followed = FollowedZnodes.start(servers.addresses(), ROOT + "followed", FOLLOWED)) {
            List<String> paths = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                paths.add(followed.paths().get(i % FOLLOWED));
            }
            compareRates(servers, paths);
            try (ChangeReaders readers = new ChangeReaders(servers.httpAddresses(), paths, "/")) {
                awaitOpen(readers, count);
                killLeader(servers);
                awaitOpen(readers, count);
                readers.complete(followed.finish(written("killed")));
                Deadline.in(TIMEOUT).await("all readers have the last changes", () -> readers.incomplete() == 0);
                readers.faults().forEach(plan.progress()::println);
                facts.add(
                        "changes missing or doubled",
                        servers.name(),
                        readers.faults().size());
            }
        }
    }

    /** Measures without readers before and after them, and before any server restarts, so that all are equally warm. */
    private void compareRates(PaddockServers servers, List<String> paths) throws InterruptedException {
        String side = servers.name();
        Figures before = measure(servers, "before");
        try (ChangeReaders readers = new ChangeReaders(servers.httpAddresses(), paths, "/")) {
            awaitOpen(readers, paths.size());
            plan.progress().println(side + ": " + paths.size() + " readers are connected");
            long begin = System.nanoTime();
            long events = readers.events();
            add("with readers", side, List.of(measure(servers, "with")));
            facts.add("events/s", side, (readers.events() - events) * 1e9 / (System.nanoTime() - begin));
        }
        add("without readers", side, List.of(before, measure(servers, "after")));
    }

    private static void awaitOpen(ChangeReaders readers, int count) throws InterruptedException {
        Deadline.in(TIMEOUT).await("all readers are connected", () -> readers.open() > count);
    }

    private void killLeader(PaddockServers servers) {
        int leader = servers.awaitLeader();
        try (LoadRun load = LoadRun.prepare(servers, Row.W16.spec(WRITERS, keyspace()), ROOT + "killed")) {
            double gap = load.measureGap(new Span(BEFORE, BEFORE), () -> servers.kill(leader), AFTER)
                    .value(Metric.GAP_MS)
                    .orElseThrow();
            facts.add("ms without writes after kill -9 of the leader", servers.name(), gap);
        } finally {
            servers.startAgain(leader);
            servers.awaitServing();
        }
    }

    /** Returns the znodes that a load has written. */
    private static List<String> written(String name) {
        List<String> paths = new ArrayList<>();
        for (int session = 0; session < WRITERS; session++) {
            for (int key = 0; key < KEYS; key++) {
                paths.add(ROOT + name + "/s" + session + "/k" + key);
            }
        }
        return paths;
    }
}
