package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.framework.recipes.shared.SharedCount;
import org.apache.curator.retry.RetryNTimes;

/** Clients that compete in Curator's recipes below {@code /curator}. */
final class CuratorApplication {
    private static final int CLIENTS = 3;
    private static final int ROUNDS = 4;

    private CuratorApplication() {}

    static void run(InetSocketAddress server) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        Callable<Boolean> client = () -> runClient(server);
        try {
            for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(CLIENTS, client), 3, TimeUnit.MINUTES)) {
                assertThat(each.get()).isTrue();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns whether the client has become the leader. */
    private static boolean runClient(InetSocketAddress server) throws Exception {
        try (CuratorFramework client =
                CuratorFrameworkFactory.newClient(CommandRun.text(server), new RetryNTimes(5, 100))) {
            client.start();
            try (CuratorCache cache = CuratorCache.build(client, "/curator");
                    SharedCount count = new SharedCount(client, "/curator/count", 0);
                    LeaderLatch latch = new LeaderLatch(client, "/curator/leader")) {
                cache.start();
                count.start();
                latch.start();
                new DistributedDoubleBarrier(client, "/curator/barrier-" + server.getPort(), CLIENTS).enter();
                for (int round = 0; round < ROUNDS; round++) {
                    count.trySetCount(count.getVersionedValue(), round);
                    compete(client);
                }
                return latch.await(2, TimeUnit.MINUTES);
            }
        }
    }

    private static void compete(CuratorFramework client) throws Exception {
        InterProcessReadWriteLock shared = new InterProcessReadWriteLock(client, "/curator/shared");
        for (InterProcessLock lock : List.of(
                new InterProcessMutex(client, "/curator/mutex"),
                new InterProcessSemaphoreMutex(client, "/curator/semaphore"),
                shared.readLock(),
                shared.writeLock())) {
            lock.acquire();
            new DistributedAtomicLong(client, "/curator/counter", new RetryNTimes(5, 1)).increment();
            lock.release();
        }
        SimpleDistributedQueue queue = new SimpleDistributedQueue(client, "/curator/queue");
        queue.offer(new byte[] {1});
        queue.poll();
    }
}
