package io.paddock.cluster.workload;

import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;

/**
 * ZooKeeper's official client with a session, and the session states that it reported. Thread-safe.
 *
 * <p>Closing the client ends the session. An interrupt during that is kept for the caller.
 */
public final class OfficialClient implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);

    private final List<KeeperState> states = new CopyOnWriteArrayList<>();
    private final ZooKeeper zookeeper;

    private OfficialClient(String connectString, int timeoutMs) throws IOException {
        zookeeper = new ZooKeeper(connectString, timeoutMs, this::heard);
    }

    /** Opens a session and waits until it is connected. */
    public static OfficialClient connect(String connectString, int timeoutMs) throws IOException, InterruptedException {
        OfficialClient client = new OfficialClient(connectString, timeoutMs);
        Deadline.in(CONNECT_TIMEOUT)
                .await("a session on " + connectString, () -> client.states.contains(KeeperState.SyncConnected));
        return client;
    }

    private void heard(WatchedEvent event) {
        if (event.getType() == EventType.None) {
            states.add(event.getState());
        }
    }

    /** Returns the ZooKeeper client. */
    public ZooKeeper zookeeper() {
        return zookeeper;
    }

    /** Returns whether the client reported that its session expired. */
    public boolean isExpired() {
        return states.contains(KeeperState.Expired);
    }

    /** Returns how often the client reported that it lost its connection. */
    public long disconnections() {
        return states.stream().filter(KeeperState.Disconnected::equals).count();
    }

    @Override
    public void close() {
        try {
            zookeeper.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
