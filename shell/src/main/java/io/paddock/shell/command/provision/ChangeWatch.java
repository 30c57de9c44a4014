package io.paddock.shell.command.provision;

import io.paddock.provision.tree.ZnodePaths;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;

/** Detects changes in a subtree while a command reads it. Events arrive before the replies to later reads. */
final class ChangeWatch implements AutoCloseable {
    private static final int ATTEMPTS_MAX = 5;

    private final ZooKeeper zooKeeper;
    private final String path;
    private final AtomicBoolean hasChanged = new AtomicBoolean();
    private final Watcher watcher;
    private boolean isSet;

    private ChangeWatch(ZooKeeper zooKeeper, String path) {
        this.zooKeeper = zooKeeper;
        this.path = path;
        // A lost connection may hide changes.
        this.watcher = event -> {
            boolean isOurs = event.getType() == EventType.None || !ZnodePaths.isWithin("/zookeeper", event.getPath());
            if (isOurs && event.getType() != EventType.PersistentWatchRemoved) {
                hasChanged.set(true);
            }
        };
    }

    /** Starts watching. ZooKeeper before 3.6 has no such watch, so there every subtree counts as changed. */
    static ChangeWatch on(ZooKeeper zooKeeper, String path) throws KeeperException, InterruptedException {
        ChangeWatch watch = new ChangeWatch(zooKeeper, path);
        watch.isSet = trySet(zooKeeper, path, watch.watcher);
        if (!watch.isSet) {
            watch.hasChanged.set(true);
        }
        return watch;
    }

    /** Sets a persistent recursive watch. Returns false if the server has no such watches. */
    static boolean trySet(ZooKeeper zooKeeper, String path, Watcher watcher)
            throws KeeperException, InterruptedException {
        try {
            zooKeeper.addWatch(path, watcher, AddWatchMode.PERSISTENT_RECURSIVE);
            return true;
        } catch (KeeperException.UnimplementedException old) {
            awaitNewConnection(zooKeeper);
            return false;
        }
    }

    /** ZooKeeper 3.4 closes the connection after a request that it does not know. */
    private static void awaitNewConnection(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
        for (int i = 1; i < ATTEMPTS_MAX; i++) {
            try {
                zooKeeper.exists("/", false);
                return;
            } catch (KeeperException.ConnectionLossException closed) {
                // The next request waits for the new connection.
            }
        }
        zooKeeper.exists("/", false);
    }

    boolean hasChanged() {
        return hasChanged.get();
    }

    /** Does not wait for the server, because the end of the session removes the watch too. */
    @Override
    public void close() {
        if (isSet) {
            zooKeeper.removeWatches(path, watcher, Watcher.WatcherType.Any, true, (rc, p, ctx) -> {}, null);
        }
    }
}
