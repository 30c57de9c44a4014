package io.paddock.cluster.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.PreferredServer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryUntilElapsed;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * Curator's recipes in a namespace. One session begins on the first server, holds a lock and a leadership, and has a
 * cache. Its peer begins on the second server, waits for the leadership, and writes.
 */
final class CuratorTenant implements TenantApplication {
    private static final int TIMEOUT_SECONDS = 60;
    private static final int SESSION_MS = 40_000;

    private final List<ConnectionState> states = new CopyOnWriteArrayList<>();
    private final List<Throwable> backgroundErrors = new CopyOnWriteArrayList<>();
    private final CuratorFramework holder;
    private final CuratorFramework peer;
    private final InterProcessMutex lock;
    private final LeaderLatch latch;
    private final LeaderLatch peerLatch;
    private final CuratorCache cache;

    CuratorTenant(String servers, String root, String login) {
        holder = connect(servers, 0, root, login);
        peer = connect(servers, 1, root, login);
        lock = new InterProcessMutex(holder, "/lock");
        latch = new LeaderLatch(holder, "/latch");
        peerLatch = new LeaderLatch(peer, "/latch");
        cache = CuratorCache.build(holder, "/watched");
    }

    private CuratorFramework connect(String servers, int position, String root, String login) {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(servers)
                .zookeeperFactory((hosts, timeoutMs, watcher, canBeReadOnly) ->
                        new ZooKeeper(hosts, timeoutMs, watcher, canBeReadOnly, new PreferredServer(hosts, position)))
                .namespace(root.substring(1))
                .authorization("digest", login.getBytes(UTF_8))
                .sessionTimeoutMs(SESSION_MS)
                .retryPolicy(new RetryUntilElapsed(SESSION_MS, 100))
                .build();
        client.getConnectionStateListenable().addListener((source, state) -> states.add(state));
        client.getUnhandledErrorListenable().addListener((message, error) -> backgroundErrors.add(error));
        client.start();
        return client;
    }

    @Override
    public void awaitStart() throws Exception {
        holder.create().forPath("/watched");
        cache.start();
        assertThat(lock.acquire(TIMEOUT_SECONDS, SECONDS)).isTrue();
        latch.start();
        assertThat(latch.await(TIMEOUT_SECONDS, SECONDS)).isTrue();
        peerLatch.start();
    }

    @Override
    public void work(String name) throws Exception {
        byte[] value = name.getBytes(UTF_8);
        peer.setData().forPath("/watched", value);
        peer.create().idempotent().forPath("/watched/" + name, value);
        for (String path : List.of("/watched", "/watched/" + name)) {
            Deadline.in(Duration.ofSeconds(TIMEOUT_SECONDS))
                    .await("the cache has " + name + " in " + path, () -> isCached(path, value));
        }

        assertThat(new InterProcessMutex(peer, "/lock").acquire(0, SECONDS)).isFalse();
        assertThat(latch.await(TIMEOUT_SECONDS, SECONDS)).isTrue();
        assertThat(peerLatch.hasLeadership()).isFalse();
        assertThat(states).doesNotContain(ConnectionState.LOST);
        assertThat(backgroundErrors).noneMatch(KeeperException.NoAuthException.class::isInstance);
    }

    private boolean isCached(String path, byte[] value) {
        return cache.get(path)
                .filter(znode -> Arrays.equals(znode.getData(), value))
                .isPresent();
    }

    @Override
    public String read(String path) throws Exception {
        CuratorFramework unconfined = holder.usingNamespace(null);
        return String.join(
                " ",
                resultOf(() -> unconfined.getData().forPath(path)),
                resultOf(() -> unconfined.getChildren().forPath(path)),
                resultOf(() -> unconfined.checkExists().forPath(path)));
    }

    private static String resultOf(Callable<?> request) throws Exception {
        try {
            assertThat(request.call()).isNotNull();
            return "ok";
        } catch (KeeperException.NoAuthException denied) {
            return "NoAuth";
        }
    }

    @Override
    public void release() throws Exception {
        lock.release();
        latch.close();
        assertThat(new InterProcessMutex(peer, "/lock").acquire(TIMEOUT_SECONDS, SECONDS))
                .isTrue();
        assertThat(peerLatch.await(TIMEOUT_SECONDS, SECONDS)).isTrue();
    }

    @Override
    public void close() {
        cache.close();
        holder.close();
        peer.close();
    }
}
