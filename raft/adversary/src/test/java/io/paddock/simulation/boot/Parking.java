package io.paddock.simulation.boot;

import java.util.concurrent.locks.LockSupport;

/** Replaces {@link LockSupport}; each method replaces the one of the same name. */
public final class Parking {

    private Parking() {}

    public static void park() {
        park(null);
    }

    public static void park(Object blocker) {
        Machine machine = Turn.mine();
        if (machine == null) {
            LockSupport.park(blocker);
        } else {
            machine.park(-1);
        }
    }

    public static void parkNanos(long nanos) {
        parkNanos(null, nanos);
    }

    public static void parkNanos(Object blocker, long nanos) {
        Machine machine = Turn.mine();
        if (machine == null) {
            LockSupport.parkNanos(blocker, nanos);
        } else if (nanos > 0) {
            machine.park(nanos);
        }
    }

    public static void parkUntil(long deadlineMs) {
        parkUntil(null, deadlineMs);
    }

    public static void parkUntil(Object blocker, long deadlineMs) {
        Machine machine = Turn.mine();
        if (machine == null) {
            LockSupport.parkUntil(blocker, deadlineMs);
        } else {
            parkNanos(blocker, Threads.nanos(deadlineMs - machine.currentTimeMillis(), 0));
        }
    }

    public static void unpark(Thread thread) {
        Machine machine = Turn.mine();
        if (machine == null || thread == null) {
            LockSupport.unpark(thread);
        } else {
            machine.unpark(thread);
        }
    }
}
