package io.paddock.shell.command.provision;

import io.paddock.provision.Marker;
import io.paddock.provision.Plan;
import io.paddock.provision.PlanStep;
import io.paddock.provision.Sequences;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.command.Place;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/**
 * Collects the paths at which the two sides of a mirror may differ, as paths of the source.
 *
 * <p>Used by the thread that runs commands; the event threads of the clients call back.
 */
final class MirrorWatch implements AutoCloseable {
    private static final long QUIET_MS = 200;
    private static final long BUSY_MS_MAX = 2_000;
    private static final int PATHS_MAX = 100_000;

    private final Place from;
    private final Place to;
    private final Set<String> changed = ConcurrentHashMap.newKeySet();

    /** The paths of the target at which the next event results from the mirror's own write. */
    private final Set<String> expected = ConcurrentHashMap.newKeySet();

    private final Semaphore events = new Semaphore(0);
    private final Watcher sourceWatcher = this::inSource;
    private final List<Runnable> removals = new ArrayList<>();
    private boolean isSourcePersistent;
    private boolean isTargetPersistent;
    private volatile boolean isLost;

    MirrorWatch(Place from, Place to) {
        this.from = from;
        this.to = to;
    }

    /** Sets a persistent watch on each side that supports it. */
    void start() throws KeeperException, InterruptedException {
        isSourcePersistent = trySet(from, sourceWatcher);
        isTargetPersistent = trySet(to, this::inTarget);
    }

    private boolean trySet(Place place, Watcher watcher) throws KeeperException, InterruptedException {
        ZooKeeper zooKeeper = place.zooKeeper();
        boolean isSet = ChangeWatch.trySet(zooKeeper, place.path(), watcher);
        if (isSet) {
            removals.add(() -> zooKeeper.removeWatches(
                    place.path(), watcher, Watcher.WatcherType.Any, true, (rc, p, ctx) -> {}, null));
        }
        return isSet;
    }

    /** Returns the watcher that each read must leave in a source without persistent watches. */
    Optional<Watcher> oneShotWatcher() {
        return isSourcePersistent ? Optional.empty() : Optional.of(sourceWatcher);
    }

    /** Ignores the events of a plan that the mirror is about to execute. */
    void expect(Plan plan) {
        for (PlanStep change : plan.changes()) {
            if (isTargetPersistent
                    && change.kind() != PlanStep.Kind.SET_ACL
                    && change.kind() != PlanStep.Kind.SET_SEQUENCE) {
                expected.add(change.path());
            }
        }
    }

    /** Waits for a change, and then until no more arrive for a moment. Returns and forgets the changed paths. */
    Set<String> take(long timeoutNanos) throws InterruptedException {
        if (events.tryAcquire(timeoutNanos, TimeUnit.NANOSECONDS)) {
            long busyUntil = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BUSY_MS_MAX);
            do {
                events.drainPermits();
            } while (System.nanoTime() < busyUntil && events.tryAcquire(QUIET_MS, TimeUnit.MILLISECONDS));
        }
        Set<String> taken = new HashSet<>(changed);
        taken.forEach(changed::remove);
        return taken;
    }

    /** Returns whether changes may be missing, so that only a comparison of everything finds them. */
    boolean isLost() {
        return isLost;
    }

    /** Does not wait for the servers, because the end of a session removes its watches too. */
    @Override
    public void close() {
        lose();
        removals.forEach(Runnable::run);
    }

    private void inSource(WatchedEvent event) {
        if (event.getType() == Watcher.Event.EventType.None) {
            moved(event.getState());
        } else {
            add(event.getPath());
        }
    }

    private void inTarget(WatchedEvent event) {
        if (event.getType() == Watcher.Event.EventType.None) {
            moved(event.getState());
            return;
        }
        String path = event.getPath();
        String name = ZnodePaths.name(path);
        boolean isOwn = expected.remove(path) || name.equals(Marker.NAME) || name.equals(Sequences.PASSING);
        if (!isOwn) {
            add(ZnodePaths.under(from.path(), ZnodePaths.relative(to.path(), path)));
        }
    }

    /** Servers do not repeat the events of persistent watches that a disconnected client has missed. */
    private void moved(Watcher.Event.KeeperState state) {
        switch (state) {
            case SyncConnected, ConnectedReadOnly, SaslAuthenticated -> {
                // A loss before this event has had its own.
            }
            default -> lose();
        }
    }

    private void add(String path) {
        if (changed.size() >= PATHS_MAX) {
            lose();
        } else if (!isLost && MirrorSource.isMirrored(path)) {
            changed.add(path);
            events.release();
        }
    }

    private void lose() {
        isLost = true;
        changed.clear();
        events.release();
    }
}
