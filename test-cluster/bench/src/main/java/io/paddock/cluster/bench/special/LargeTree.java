package io.paddock.cluster.bench.special;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.steady.SteadyPlan;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Creates and reads the large tree of the steady load. A znode's number is the seed of its random value. Immutable. */
final class LargeTree {
    private static final int SESSIONS = 12;
    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final int MULTI_ZNODES = 100;
    private static final int PROGRESS_ZNODES = 500_000;
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(3);

    private final SteadyPlan plan;
    private final PrintStream progress;

    LargeTree(SteadyPlan plan, PrintStream progress) {
        this.plan = plan;
        this.progress = progress;
    }

    /** Creates the leaves as fast as the servers answer. Their parents must exist. */
    void load(List<InetSocketAddress> servers) throws InterruptedException {
        AtomicInteger created = new AtomicInteger();
        share(servers, plan.parents(), (client, parent) -> {
            List<Op> parts = new ArrayList<>();
            for (int number = parent; number < plan.znodes(); number += plan.parents()) {
                parts.add(Op.create(
                        plan.leaf(number), value(number), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
                if (parts.size() == MULTI_ZNODES || number + plan.parents() >= plan.znodes()) {
                    create(client, parts);
                    int count = created.addAndGet(parts.size());
                    if (count % PROGRESS_ZNODES < parts.size()) {
                        progress.println("    " + count + " of " + plan.znodes() + " znodes");
                    }
                    parts.clear();
                }
            }
        });
    }

    private void create(ZooKeeper client, List<Op> parts) throws KeeperException, InterruptedException {
        Deadline deadline = Deadline.in(RETRY_TIMEOUT);
        boolean isRepeated = false;
        while (true) {
            try {
                client.multi(parts);
                return;
            } catch (KeeperException.NodeExistsException e) {
                if (isRepeated) {
                    return;
                }
                throw e;
            } catch (KeeperException.ConnectionLossException e) {
                if (deadline.hasPassed()) {
                    throw e;
                }
                progress.println("    a loading session lost its connection, and repeats its request");
                isRepeated = true;
            }
        }
    }

    /** Reads and verifies random leaves. Of those that the steady load has overwritten, it knows only the length. */
    void read(List<InetSocketAddress> servers, int countMax, long seed) throws InterruptedException {
        int[] numbers = new SplittableRandom(seed)
                .ints(Math.min(countMax, plan.znodes()), 0, plan.znodes())
                .toArray();
        share(servers, numbers.length, (client, place) -> {
            Stat stat = new Stat();
            byte[] found = client.getData(plan.leaf(numbers[place]), false, stat);
            verify(numbers[place], found, stat.getVersion());
        });
    }

    void verify(int number, byte[] found, int version) {
        boolean isRight = version == 0 ? Arrays.equals(found, value(number)) : found.length == plan.valueBytes();
        if (!isRight) {
            throw new BenchFailure(plan.leaf(number) + " has a wrong value in version " + version);
        }
    }

    byte[] value(int number) {
        byte[] value = new byte[plan.valueBytes()];
        new SplittableRandom(number).nextBytes(value);
        return value;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The completion service returns them again.
    private static void share(List<InetSocketAddress> servers, int count, Task task) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(SESSIONS, new DefaultThreadFactory("large-tree", true));
        CompletionService<Void> results = new ExecutorCompletionService<>(threads);
        AtomicInteger next = new AtomicInteger();
        try {
            for (int session = 0; session < SESSIONS; session++) {
                String address = address(servers.get(session % servers.size()));
                results.submit(() -> {
                    try (OfficialClient client = OfficialClient.connect(address, SESSION_TIMEOUT_MS)) {
                        for (int number = next.getAndIncrement(); number < count; number = next.getAndIncrement()) {
                            task.run(client.zookeeper(), number);
                        }
                    }
                    return null;
                });
            }
            for (int session = 0; session < SESSIONS; session++) {
                results.take().get();
            }
        } catch (ExecutionException e) {
            throw new BenchFailure("a client of the large tree failed: " + e.getCause(), e);
        } finally {
            threads.shutdownNow();
        }
    }

    static String address(InetSocketAddress server) {
        return server.getAddress().getHostAddress() + ":" + server.getPort();
    }

    private interface Task {
        void run(ZooKeeper client, int number) throws KeeperException, InterruptedException;
    }
}
