package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.load.BulkRun;
import io.paddock.cluster.bench.load.Keyspace;
import io.paddock.cluster.bench.load.LoadRun;
import io.paddock.cluster.bench.load.Row;
import io.paddock.cluster.bench.load.RowRunner;
import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.measure.Facts;
import io.paddock.cluster.bench.measure.Figures;
import io.paddock.cluster.bench.measure.Metric;
import io.paddock.cluster.bench.servers.OwnServers;
import io.paddock.cluster.bench.servers.ServerSetup;
import io.paddock.cluster.bench.servers.ZooKeeperServers;
import java.io.IOException;
import java.util.Locale;

/**
 * Measures the cost of snapshots. It applies the same writes to a server without snapshots, to one with the default
 * frequency, and to one with frequent snapshots. Owned by one thread.
 */
final class SnapshotStall {
    private static final int ZNODES = 200_000;
    private static final int VALUE_BYTES = 100;
    private static final int SESSIONS = 30;
    private static final int KEYS = 100;

    private static final String SNAPSHOTS_MADE = "zk_cnt_snapshottime";

    /** How often a server writes a snapshot. */
    private enum Frequency {
        NEVER("without snapshots"),
        USUALLY("with snapshots as they come"),
        OFTEN("with many snapshots");

        private final String words;

        Frequency(String words) {
            this.words = words;
        }

        ServerSetup setup(OwnServers side) {
            ServerSetup one = side.setup().withSize(1);
            boolean isZooKeeper = side instanceof ZooKeeperServers;
            // A transaction of these writes has some 200 bytes, so both products write a snapshot after about the same
            // number of writes.
            return switch (this) {
                case NEVER ->
                    isZooKeeper ? one.with("snapCount", "2000000000") : one.with("paddock.snapshotLogBytes", "1000G");
                case USUALLY -> one;
                case OFTEN ->
                    isZooKeeper ? one.with("snapCount", "80000") : one.with("paddock.snapshotLogBytes", "16M");
            };
        }
    }

    private final SpecialPlan plan;
    private final Facts facts = new Facts();

    SnapshotStall(SpecialPlan plan) {
        this.plan = plan;
    }

    Facts run() {
        for (int round = 1; round <= plan.rounds(); round++) {
            for (OwnServers side : plan.sides()) {
                for (Frequency frequency : Frequency.values()) {
                    run(side.with(frequency.setup(side)), frequency.words);
                }
            }
        }
        return facts;
    }

    private void run(OwnServers stopped, String how) {
        try (OwnServers server = stopped) {
            server.start();
            int sessions = plan.amounts().sessions().orElse(SESSIONS);
            int bytes = plan.amounts().valueBytes();
            new BulkRun(
                            server,
                            "/paddock-bench-ballast",
                            plan.amounts().znodes().orElse(ZNODES),
                            VALUE_BYTES)
                    .load();
            new RowRunner(server, "/paddock-bench-snapshot", plan.span(), 1).warm(plan.warmup(), sessions, bytes);
            try (LoadRun load = LoadRun.prepare(
                    server, Row.W16.spec(sessions, new Keyspace(KEYS, bytes, false)), "/paddock-bench-snapshot")) {
                double before = snapshots(server);
                Figures figures = load.measure(plan.span());
                facts.add("snapshots " + how, server.name(), snapshots(server) - before);
                note(server.name(), how, figures);
            }
        }
    }

    /** Returns how many snapshots the server has written since its start. */
    private static double snapshots(OwnServers server) {
        try {
            return Double.parseDouble(server.words(0).monitor().getOrDefault(SNAPSHOTS_MADE, "0"));
        } catch (IOException e) {
            throw new BenchFailure(server.name() + " does not report how many snapshots it made", e);
        }
    }

    private void note(String side, String how, Figures figures) {
        facts.add("writes/s " + how, side, figures.value(Metric.OPERATIONS));
        facts.add("p50 us " + how, side, figures.value(Metric.WRITE_P50));
        facts.add("p99 us " + how, side, figures.value(Metric.WRITE_P99));
        facts.add("p99.9 us " + how, side, figures.value(Metric.WRITE_P999));
        facts.add("errors " + how, side, figures.value(Metric.ERRORS));
        plan.progress()
                .printf(
                        Locale.ROOT,
                        "%s %s: p99.9 %.0f us%n",
                        side,
                        how,
                        figures.value(Metric.WRITE_P999).orElse(0));
    }
}
