package io.paddock.server.request.state;

import io.paddock.outcome.Change;
import io.paddock.path.ZnodePath;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Wakes the threads of this server that wait for a change of a znode. A waiter learns nothing but that it should read again,
 * so permissions are the business of that read.
 *
 * <p>Watches cannot do this job. They belong to a connection, which the HTTP calls of one caller share and outlive, and they
 * stay silent about a znode that the client may no longer read.
 *
 * <p>A waiter that follows a znode and then reads it misses no change, because changes are announced under the publish
 * lock. Thread-safe.
 */
public final class ChangeWaiters {

    private final Map<Subject, Set<Waiter>> waiters = new ConcurrentHashMap<>();
    private volatile long replacedZxid;

    /** The changes that wake a waiter. Each constant includes the ones before it. */
    public enum Interest {
        /** The creation, the data and the deletion of the znode. */
        ZNODE,
        CHILD_NAMES,
        CHILD_DATA
    }

    /** What a waiter follows. */
    public record Subject(String path, Interest interest) {}

    ChangeWaiters(long zxid) {
        this.replacedZxid = zxid;
    }

    /** Wakes the waiters of a change. Does not block. */
    public void changed(Change change) {
        if (waiters.isEmpty()) {
            return;
        }
        String path = change.path();
        wake(path, Interest.CHILD_NAMES);
        wake(path, Interest.CHILD_DATA);
        if (change.kind() != Change.Kind.CHILDREN_CHANGED) {
            wake(path, Interest.ZNODE);
        }
        if (change.kind() == Change.Kind.DATA_CHANGED && !ZnodePath.isRoot(path)) {
            wake(ZnodePath.parentOf(path), Interest.CHILD_DATA);
        }
    }

    private void wake(String path, Interest interest) {
        waiters.getOrDefault(new Subject(path, interest), Set.of()).forEach(Waiter::wake);
    }

    void replaced(long zxid) {
        replacedZxid = zxid;
        waiters.values().forEach(ofSubject -> ofSubject.forEach(Waiter::wake));
    }

    /**
     * Returns the zxid at which this server has loaded its state. Stats do not reveal every change up to there, because a
     * backup may have been restored with its old zxids.
     */
    public long replacedZxid() {
        return replacedZxid;
    }

    /** Returns a waiter that follows nothing yet. */
    public Waiter newWaiter() {
        return new Waiter();
    }

    /** Owned by the thread that waits, except for {@link #wake}. */
    public final class Waiter implements AutoCloseable {
        private final Semaphore signals = new Semaphore(0);
        private List<Subject> subjects = List.of();

        private Waiter() {}

        /** Follows these subjects from now on, and no others. */
        public void follow(List<Subject> next) {
            close();
            subjects = List.copyOf(next);
            for (Subject subject : subjects) {
                waiters.compute(subject, (_, known) -> {
                    Set<Waiter> all = known == null ? ConcurrentHashMap.newKeySet(1) : known;
                    all.add(this);
                    return all;
                });
            }
        }

        /** Ends the current or the next wait. Any thread. */
        public void wake() {
            if (signals.availablePermits() == 0) {
                signals.release();
            }
        }

        /** Returns whether it was woken since the last call, or within this time. */
        public boolean await(long nanos) throws InterruptedException {
            return signals.tryAcquire(nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public void close() {
            for (Subject subject : subjects) {
                waiters.computeIfPresent(subject, (_, all) -> all.remove(this) && all.isEmpty() ? null : all);
            }
            subjects = List.of();
        }
    }
}
