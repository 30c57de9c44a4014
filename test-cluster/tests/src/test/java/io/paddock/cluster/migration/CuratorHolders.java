package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.framework.state.SessionConnectionStateErrorPolicy;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.ZooKeeper;

/** A Curator client that holds a lock and a leadership, and a rival that waits for both. */
final class CuratorHolders implements Application {
    private static final String LOCK = "/curator/lock";
    private static final String LATCH = "/curator/latch";

    private final List<ConnectionState> states = new CopyOnWriteArrayList<>();
    private final ExecutorService rivalThread = Executors.newSingleThreadExecutor();
    private final CuratorFramework holder;
    private final CuratorFramework rival;
    private final InterProcessMutex lock;
    private final LeaderLatch leader;
    private final LeaderLatch rivalLeader;
    private final Future<?> rivalLock;
    private final List<String> firstQueues;

    CuratorHolders(String connectString) throws Exception {
        holder = connect(connectString);
        rival = connect(connectString);
        lock = new InterProcessMutex(holder, LOCK);
        lock.acquire();
        leader = new LeaderLatch(holder, LATCH);
        leader.start();
        assertThat(leader.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        rivalLeader = new LeaderLatch(rival, LATCH);
        rivalLeader.start();
        rivalLock = rivalThread.submit(() -> {
            new InterProcessMutex(rival, LOCK).acquire();
            return null;
        });
        Deadline deadline = Deadline.in(TIMEOUT);
        while (queues().size() < 4 && !deadline.hasPassed()) {
            Deadline.pause();
        }
        firstQueues = queues();
        assertThat(firstQueues).hasSize(4);
    }

    private CuratorFramework connect(String connectString) {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(connectString)
                .sessionTimeoutMs(Site.SESSION_TIMEOUT_MS)
                .connectionTimeoutMs(Site.SESSION_TIMEOUT_MS)
                .retryPolicy(new RetryForever(100))
                // By default, a leader resigns as soon as it loses its connection.
                .connectionStateErrorPolicy(new SessionConnectionStateErrorPolicy())
                .build();
        client.getConnectionStateListenable().addListener((source, state) -> states.add(state));
        client.start();
        return client;
    }

    /** Returns the znodes of both clients for the lock and the latch, with their owners. */
    private List<String> queues() throws Exception {
        List<String> places = new ArrayList<>();
        for (String queue : List.of(LOCK, LATCH)) {
            for (String child : holder.getChildren().forPath(queue)) {
                String path = queue + "/" + child;
                places.add(path + " of " + holder.checkExists().forPath(path).getEphemeralOwner());
            }
        }
        return places;
    }

    @Override
    public void check(String stage, List<ZooKeeper> servers) throws Exception {
        holder.setData().forPath(LOCK);
        rival.setData().forPath(LOCK);
        assertThat(states).as(stage).doesNotContain(ConnectionState.LOST);
        assertThat(queues()).as(stage).containsExactlyInAnyOrderElementsOf(firstQueues);
        assertThat(rivalLock).as("the rival's wait for the lock, %s", stage).isNotDone();
        assertThat(rivalLeader.hasLeadership()).as("the rival leads, %s", stage).isFalse();
        assertThat(leader.hasLeadership()).as("the holder leads, %s", stage).isTrue();
    }

    @Override
    public void release() throws Exception {
        lock.release();
        leader.close();
        rivalLock.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(rivalLeader.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    @Override
    public void close() {
        rivalThread.shutdownNow();
        rival.close();
        holder.close();
    }
}
