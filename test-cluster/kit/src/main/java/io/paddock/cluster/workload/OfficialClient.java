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

    private final List<StateChange> changes = new CopyOnWriteArrayList<>();
    private final ZooKeeper zookeeper;

    /** A state that the client reported, with the time by {@link System#nanoTime}. */
    public record StateChange(KeeperState state, long nanos) {}

    private OfficialClient(String connectString, int timeoutMs) throws IOException {
        zookeeper = new ZooKeeper(connectString, timeoutMs, this::heard);
    }

    private OfficialClient(String connectString, int timeoutMs, PreferredServer first) throws IOException {
        zookeeper = new ZooKeeper(connectString, timeoutMs, this::heard, false, first);
    }

    /** Opens a session and waits until it is connected. */
    public static OfficialClient connect(String connectString, int timeoutMs) throws IOException, InterruptedException {
        return new OfficialClient(connectString, timeoutMs).connected(connectString);
    }

    /** Does the same, but begins with the server at this position of the connect string, modulo the number of servers. */
    public static OfficialClient connect(String connectString, int timeoutMs, int position)
            throws IOException, InterruptedException {
        return new OfficialClient(connectString, timeoutMs, new PreferredServer(connectString, position))
                .connected(connectString);
    }

    private OfficialClient connected(String connectString) throws InterruptedException {
        Deadline.in(CONNECT_TIMEOUT).await("a session on " + connectString, () -> count(KeeperState.SyncConnected) > 0);
        return this;
    }

    private void heard(WatchedEvent event) {
        if (event.getType() == EventType.None) {
            changes.add(new StateChange(event.getState(), System.nanoTime()));
        }
    }

    private long count(KeeperState state) {
        return changes.stream().filter(change -> change.state() == state).count();
    }

    /** Returns the states that the client has reported. */
    public List<StateChange> stateChanges() {
        return List.copyOf(changes);
    }

    /** Returns whether the client's last report is that it is connected. */
    public boolean isConnected() {
        return changes.get(changes.size() - 1).state() == KeeperState.SyncConnected;
    }

    /** Returns the ZooKeeper client. */
    public ZooKeeper zookeeper() {
        return zookeeper;
    }

    /** Returns whether the client reported that its session expired. */
    public boolean isExpired() {
        return count(KeeperState.Expired) > 0;
    }

    /** Returns how often the client reported that it lost its connection. */
    public long disconnections() {
        return count(KeeperState.Disconnected);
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
