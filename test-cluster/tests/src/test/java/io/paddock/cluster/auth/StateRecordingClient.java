package io.paddock.cluster.auth;

import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** The official client with its own settings; it records all states of its connection. Safe for all threads. */
public final class StateRecordingClient implements AutoCloseable {
    private final List<KeeperState> states = new CopyOnWriteArrayList<>();
    private final ZooKeeper zookeeper;

    /** Starts to connect; does not wait. */
    public StateRecordingClient(String connectString, int timeoutMs, ZKClientConfig config) throws IOException {
        zookeeper = new ZooKeeper(connectString, timeoutMs, this::heard, config);
    }

    private void heard(WatchedEvent event) {
        states.add(event.getState());
    }

    /** Waits until the client has reported this state, which may be long ago. */
    public StateRecordingClient await(KeeperState state, Deadline deadline) throws InterruptedException {
        deadline.await("the client reaches the state " + state + ", not only " + states, () -> states.contains(state));
        return this;
    }

    /** Whether the client has reported this state. */
    public boolean hasSeen(KeeperState state) {
        return states.contains(state);
    }

    /** The client itself. */
    public ZooKeeper zookeeper() {
        return zookeeper;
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
