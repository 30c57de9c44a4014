package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.load.Keyspace;
import io.paddock.cluster.bench.load.LoadRun;
import io.paddock.cluster.bench.load.LoadSpec;
import io.paddock.cluster.bench.load.Row;
import io.paddock.cluster.bench.load.RowRunner;
import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.measure.Facts;
import io.paddock.cluster.bench.measure.Figures;
import io.paddock.cluster.bench.measure.Metric;
import io.paddock.cluster.bench.servers.OwnServers;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Measures how well a limit protects other clients from one that floods the servers with writes. Owned by one thread. */
final class LimitedFlood {
    private static final String ROOT = "/paddock-bench-limit";
    /** The identity of the login {@code ops:secret}. */
    private static final String OPERATOR = "digest:ops:w4PIv8/Wzcq4qj4/MfEQ8pvUSS4=";

    private static final String FLOODED = "/paddock-bench-flood";
    private static final int SESSIONS = 6;
    private static final int KEYS = 100;
    private static final int FLOOD_DEPTH = 1000;
    private static final int FLOOD_BYTES = 1000;
    private static final int RATE = 100;
    private static final int SESSION_TIMEOUT_MS = 30_000;

    private final SpecialPlan plan;
    private final Facts facts = new Facts();
    private final AtomicLong floodWrites = new AtomicLong();

    LimitedFlood(SpecialPlan plan) {
        this.plan = plan;
    }

    Facts run() throws InterruptedException {
        for (int round = 1; round <= plan.rounds(); round++) {
            for (OwnServers side : plan.sides()) {
                try (OwnServers servers = side.with(side.setup()
                        .withSize(plan.amounts().servers().orElse(3))
                        .with("paddock.operators", OPERATOR))) {
                    servers.start();
                    compare(servers);
                } catch (IOException | KeeperException e) {
                    throw new BenchFailure("cannot limit a client on " + side.name() + ": " + e.getMessage(), e);
                }
            }
        }
        return facts;
    }

    private void compare(OwnServers servers) throws IOException, KeeperException, InterruptedException {
        int sessions = plan.amounts().sessions().orElse(SESSIONS);
        int bytes = plan.amounts().valueBytes();
        new RowRunner(servers, ROOT, plan.span(), 1).warm(plan.warmup(), sessions, bytes);
        LoadSpec others = Row.W1.spec(sessions, new Keyspace(KEYS, bytes, false));
        List<OfficialClient> flood = new ArrayList<>();
        try (OfficialClient operator = connect(servers.addresses().get(0))) {
            operator.zookeeper().addAuthInfo("digest", "ops:secret".getBytes(StandardCharsets.UTF_8));
            operator.zookeeper().create(FLOODED, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            double before = measure(others, servers, "before");
            for (InetSocketAddress address : servers.addresses()) {
                flood.add(beginFlood(address));
            }
            measure(others, servers, "flooded");
            request(operator, "limit", "rate=" + RATE + " digest:flood");
            double limited = measure(others, servers, "limited");
            facts.add("connections that the flood has lost", servers.name(), (double)
                    flood.stream().mapToLong(OfficialClient::disconnections).sum());
            request(operator, "removed-limit", "digest:flood");
            flood.forEach(OfficialClient::close);
            // The flood has warmed the servers up further, which must not flatter the limit.
            double normal = Math.min(before, measure(others, servers, "afterwards"));
            facts.add("p99 limited / normal", servers.name(), limited / normal);
        } finally {
            flood.forEach(OfficialClient::close);
        }
    }

    private static OfficialClient connect(InetSocketAddress address) throws IOException, InterruptedException {
        return OfficialClient.connect(address.getHostString() + ":" + address.getPort(), SESSION_TIMEOUT_MS);
    }

    /** Each phase has its own sessions, because a measurement leaves requests in flight. */
    private double measure(LoadSpec others, OwnServers servers, String phase) {
        String side = servers.name();
        long beginNanos = System.nanoTime();
        floodWrites.set(0);
        Figures figures;
        try (LoadRun run = LoadRun.prepare(servers, others, ROOT + "-" + phase)) {
            figures = run.measure(plan.span());
        }
        facts.add(phase + ": writes/s of the flood", side, floodWrites.get() * 1e9 / (System.nanoTime() - beginNanos));
        facts.add(phase + ": writes/s of the others", side, figures.value(Metric.OPERATIONS));
        facts.add(phase + ": p99 us of the others", side, figures.value(Metric.WRITE_P99));
        return figures.value(Metric.WRITE_P99)
                .orElseThrow(() -> new BenchFailure(side + " has answered no write: " + phase));
    }

    private OfficialClient beginFlood(InetSocketAddress address) throws IOException, InterruptedException {
        OfficialClient client = connect(address);
        client.zookeeper().addAuthInfo("digest", "flood:secret".getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < FLOOD_DEPTH; i++) {
            writeUntilClosed(client.zookeeper());
        }
        return client;
    }

    private void writeUntilClosed(ZooKeeper client) {
        client.setData(
                FLOODED,
                new byte[FLOOD_BYTES],
                -1,
                (code, path, context, stat) -> {
                    if (code == KeeperException.Code.OK.intValue()) {
                        floodWrites.incrementAndGet();
                        writeUntilClosed(client);
                    }
                },
                null);
    }

    private static void request(OfficialClient operator, String name, String argument)
            throws KeeperException, InterruptedException {
        operator.zookeeper().setData("/zookeeper/paddock/" + name, argument.getBytes(StandardCharsets.UTF_8), -1);
    }
}
