package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.load.BulkRun;
import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.measure.Facts;
import io.paddock.cluster.bench.servers.MigratingServers;
import io.paddock.cluster.bench.servers.OwnServers;
import io.paddock.cluster.bench.servers.PaddockServers;
import io.paddock.cluster.bench.servers.ServerSetup;
import io.paddock.cluster.bench.servers.ZooKeeperServers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;

/**
 * Migrates loaded ZooKeepers to Paddock while clients write, and measures the pause that their sessions see. Each round
 * starts new servers. Owned by one thread.
 */
final class Takeover {
    private static final int SERVERS = 3;
    private static final int ZNODES = 1_000_000;
    private static final double NANOS_PER_MS = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;

    private final SpecialPlan plan;
    private final Facts facts = new Facts();

    Takeover(SpecialPlan plan) {
        this.plan = plan;
    }

    Facts run() throws InterruptedException {
        for (int round = 1; round <= plan.rounds(); round++) {
            for (OwnServers side : plan.sides()) {
                if (side instanceof PaddockServers paddock) {
                    run(paddock);
                }
            }
        }
        return facts;
    }

    private void run(PaddockServers side) throws InterruptedException {
        ServerSetup setup = side.setup().withSize(plan.amounts().servers().orElse(SERVERS));
        int znodes = plan.amounts().znodes().orElse(ZNODES);
        List<ReturningWriter> writers = new ArrayList<>();
        try (ZooKeeperServers zookeeper = new ZooKeeperServers(setup);
                MigratingServers paddock = new MigratingServers(side.home(), zookeeper)) {
            zookeeper.start();
            plan.progress().println(side.name() + ": loading " + znodes + " znodes into ZooKeeper");
            BulkRun bulk = new BulkRun(
                    zookeeper, "/paddock-bench-takeover", znodes, plan.amounts().valueBytes());
            bulk.load();
            for (int number = 0; number < plan.amounts().sessions().orElse(setup.size()); number++) {
                writers.add(ReturningWriter.start(zookeeper.addresses(), number));
            }
            prepare(paddock, side.name());
            paddock.requestSwitch();
            measurePause(zookeeper, writers, side.name());
            paddock.awaitSwitch();
            plan.progress().println(side.name() + ": reading all back");
            bulk.readBack();
        } catch (IOException failed) {
            throw new BenchFailure("the migration to " + side.name() + " failed: " + failed.getMessage(), failed);
        } finally {
            writers.forEach(ReturningWriter::close);
        }
    }

    private void prepare(MigratingServers paddock, String side) throws IOException, InterruptedException {
        plan.progress().println(side + ": preparing");
        long beginNanos = System.nanoTime();
        paddock.prepare();
        facts.add("prepare, all servers at once, s", side, (System.nanoTime() - beginNanos) / NANOS_PER_SECOND);
    }

    private void measurePause(ZooKeeperServers zookeeper, List<ReturningWriter> writers, String side)
            throws InterruptedException {
        writers.forEach(ReturningWriter::measure);
        stopAtOnce(zookeeper);
        long stoppedNanos = System.nanoTime();
        writers.forEach(ReturningWriter::finish);
        LongSummaryStatistics waitNanos = new LongSummaryStatistics();
        long gapNanos = 0;
        for (ReturningWriter writer : writers) {
            ReturningWriter.LastWrite write = writer.awaitLastWrite();
            waitNanos.accept(write.answeredNanos() - stoppedNanos);
            gapNanos = Math.max(gapNanos, write.gapNanos());
        }
        double firstMs = waitNanos.getMin() / NANOS_PER_MS;
        facts.add("from the exit of the last ZooKeeper until a session writes, ms", side, firstMs);
        facts.add("the same until every session has written, ms", side, waitNanos.getMax() / NANOS_PER_MS);
        facts.add("longest span of a session without a write answered, ms", side, gapNanos / NANOS_PER_MS);
        plan.progress()
                .printf(Locale.ROOT, "%s: a session writes %.0f ms after the exit of ZooKeeper%n", side, firstMs);
    }

    /** If the servers stopped one by one, Paddock could begin before the last one is gone, and would look faster. */
    private static void stopAtOnce(ZooKeeperServers zookeeper) {
        int size = zookeeper.setup().size();
        IntStream.range(0, size).mapToObj(zookeeper::process).forEach(ProcessHandle::destroy);
        IntStream.range(0, size).forEach(zookeeper::stop);
    }
}
