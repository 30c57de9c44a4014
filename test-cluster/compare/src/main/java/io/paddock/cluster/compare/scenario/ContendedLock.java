package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.Ids;

/**
 * A lock with an idle holder and a waiter, each of which knows only one server. As in ZooKeeper's recipe, the waiter has the
 * lock once it sees that the holder's ephemeral is gone. Owned by one thread.
 */
final class ContendedLock {
    private final String path;
    private final OfficialClient holder;
    private final int timeoutMs;
    private final CompletableFuture<Long> passedNanos = new CompletableFuture<>();
    private boolean isKept;

    private ContendedLock(String path, OfficialClient holder) {
        this.path = path;
        this.holder = holder;
        this.timeoutMs = holder.zookeeper().getSessionTimeout();
    }

    /** Lets a client of {@code server} take a lock, for which a client of {@code otherServer} then waits. */
    static ContendedLock take(Scene scene, int server, int otherServer, int timeoutMs)
            throws IOException, InterruptedException, KeeperException {
        OfficialClient waiter = scene.client(otherServer, Scene.LONG_SESSION_MS);
        ContendedLock lock = new ContendedLock("/lock-" + timeoutMs, scene.client(server, timeoutMs));
        lock.holder.zookeeper().create(lock.path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        // After a write of its own, the waiter's server has the holder's.
        waiter.zookeeper().create(lock.path + "-next", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        byte[] _ = waiter.zookeeper()
                .getData(
                        lock.path,
                        event -> {
                            if (event.getType() == EventType.NodeDeleted) {
                                lock.passedNanos.complete(System.nanoTime());
                            }
                        },
                        null);
        return lock;
    }

    int timeoutMs() {
        return timeoutMs;
    }

    /** Returns whether the waiter has the lock. */
    boolean hasPassed() {
        return passedNanos.isDone();
    }

    /** Returns whether the waiter has the lock, and the holder does not use it at the moment. */
    boolean hasOnlyNextHolder() {
        return hasPassed() && !holder.isConnected();
    }

    /** Returns whether the outcome is certain, after the fault: the holder knows that it lost the lock, or can still write. */
    boolean settle() throws InterruptedException {
        if (hasPassed()) {
            return holder.isExpired();
        }
        try {
            holder.zookeeper().setData(path + "-next", new byte[0], -1);
            isKept = true;
        } catch (KeeperException disconnectedOrExpired) {
            return false;
        }
        return true;
    }

    /** Returns whether {@link #history} has the outcome. */
    boolean hasOutcome() {
        return isKept || hasPassed();
    }

    LockHistory history() {
        OptionalLong passed = hasPassed() ? OptionalLong.of(passedNanos.join()) : OptionalLong.empty();
        return new LockHistory(timeoutMs, holder.stateChanges(), passed, System.nanoTime());
    }
}
