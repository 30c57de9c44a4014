package io.paddock.simulation;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;

/** Which thread holds each monitor, and which threads wait for it. */
final class Locks {

    /** The monitor of one object. */
    static final class Lock {
        SimulatedThread owner;
        int count;
        final List<SimulatedThread> entering = new ArrayList<>(1);
        final List<SimulatedThread> waiting = new ArrayList<>(1);

        private boolean isUnused() {
            return owner == null && entering.isEmpty() && waiting.isEmpty();
        }
    }

    private final IdentityHashMap<Object, Lock> locks = new IdentityHashMap<>();
    private final List<Lock> spare = new ArrayList<>();
    private final Random random;

    Locks(Random random) {
        this.random = random;
    }

    /** Takes a monitor that is free or that the thread holds already. */
    boolean tryEnter(Object monitor, SimulatedThread thread, int count) {
        Lock lock = locks.get(monitor);
        if (lock == null) {
            lock = spare.isEmpty() ? new Lock() : spare.remove(spare.size() - 1);
            locks.put(monitor, lock);
        }
        if (lock.owner != null && lock.owner != thread) {
            return false;
        }
        lock.owner = thread;
        lock.count += count;
        return true;
    }

    void queue(Object monitor, SimulatedThread thread) {
        locks.get(monitor).entering.add(thread);
    }

    /** Releases a monitor {@code count} times. Returns the thread that may try to take it next, or null. */
    SimulatedThread exit(Object monitor, SimulatedThread thread, int count) {
        Lock lock = locks.get(monitor);
        if (lock == null || lock.owner != thread) {
            return null;
        }
        lock.count -= count;
        if (lock.count > 0) {
            return null;
        }
        lock.owner = null;
        SimulatedThread next = lock.entering.isEmpty() ? null : take(lock.entering);
        forget(monitor, lock);
        return next;
    }

    private SimulatedThread take(List<SimulatedThread> threads) {
        return threads.remove(threads.size() == 1 ? 0 : random.nextInt(threads.size()));
    }

    private void forget(Object monitor, Lock lock) {
        if (lock.isUnused()) {
            locks.remove(monitor);
            spare.add(lock);
        }
    }

    /** Returns how often the thread has entered the monitor. */
    int count(Object monitor, SimulatedThread thread) {
        Lock lock = locks.get(monitor);
        if (lock == null || lock.owner != thread) {
            throw new IllegalMonitorStateException(thread + " does not have the monitor of a " + monitor.getClass());
        }
        return lock.count;
    }

    void await(Object monitor, SimulatedThread thread) {
        locks.get(monitor).waiting.add(thread);
    }

    /** Called when the thread stops waiting for a notification. */
    void stopWaiting(Object monitor, SimulatedThread thread) {
        Lock lock = locks.get(monitor);
        if (lock != null) {
            lock.waiting.remove(thread);
            forget(monitor, lock);
        }
    }

    /** Returns a thread that waits for a notification, or null. */
    SimulatedThread notified(Object monitor) {
        Lock lock = locks.get(monitor);
        return lock == null || lock.waiting.isEmpty() ? null : take(lock.waiting);
    }

    /** Removes the threads of this process from all monitors for which they wait. */
    void forget(SimulatedProcess process) {
        for (Lock lock : locks.values()) {
            lock.entering.removeIf(thread -> thread.process == process);
            lock.waiting.removeIf(thread -> thread.process == process);
        }
    }

    /** Releases the monitors of threads that have ended, and returns the threads that may take them next. */
    List<SimulatedThread> free(SimulatedProcess process) {
        List<SimulatedThread> next = new ArrayList<>();
        for (Lock lock : locks.values()) {
            if (lock.owner != null && lock.owner.process == process) {
                lock.owner = null;
                lock.count = 0;
                if (!lock.entering.isEmpty()) {
                    next.add(take(lock.entering));
                }
            }
        }
        locks.values().removeIf(Lock::isUnused);
        return next;
    }
}
