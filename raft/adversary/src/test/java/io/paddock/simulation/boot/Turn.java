package io.paddock.simulation.boot;

import java.util.concurrent.locks.LockSupport;

/**
 * Knows which simulated thread runs; all others are parked. Woven classes of the JDK call this package, so the
 * bootstrap loader must find it. Threads that are not simulated use the JVM directly.
 */
public final class Turn {

    private static volatile Thread holder;
    private static volatile Machine machine;

    private Turn() {}

    /** Woven code gets threads, locks and time from {@code wanted}, or from the JVM if that is null. */
    public static void use(Machine wanted) {
        machine = wanted;
    }

    /** The thread that runs. */
    public static Thread holder() {
        return holder;
    }

    /** The machine if the caller has the turn, else null. */
    static Machine mine() {
        return Thread.currentThread() == holder ? machine : null;
    }

    /** Woven into the beginning of each {@code run()}. */
    public static void begin() {
        Machine known = machine;
        if (known != null) {
            known.begin(Thread.currentThread());
        }
    }

    /** Woven into the end of each thread. */
    public static void end() {
        Machine mine = mine();
        if (mine != null) {
            mine.end();
        }
    }

    /** Woven into the beginning and the end of each class' initialisation. */
    public static void pin(int more) {
        Machine mine = mine();
        if (mine != null) {
            mine.pin(more);
        }
    }

    /** Woven in before each access that other threads may see. */
    public static void point() {
        Machine mine = mine();
        if (mine != null) {
            mine.point();
        }
    }

    /** Woven in after calls that return a singleton, of which each process gets a copy. */
    public static Object own(Object shared) {
        Machine mine = mine();
        return mine == null ? shared : mine.own(shared);
    }

    /** Waits until the caller has the turn. */
    public static void await() {
        Thread current = Thread.currentThread();
        while (holder != current) {
            LockSupport.park(Turn.class);
        }
    }

    /** Gives the turn to another thread. The caller must then wait for its next turn. */
    public static void pass(Thread next) {
        holder = next;
        LockSupport.unpark(next);
    }
}
