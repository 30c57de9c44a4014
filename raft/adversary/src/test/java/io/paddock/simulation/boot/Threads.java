package io.paddock.simulation.boot;

import java.util.Map;
import java.util.concurrent.Executor;

/** Replaces {@link Thread}; each method replaces the one of the same name. */
public final class Threads {

    private Threads() {}

    static long nanos(long ms, int nanos) {
        return ms > Long.MAX_VALUE / 2_000_000 ? Long.MAX_VALUE / 2 : ms * 1_000_000 + nanos;
    }

    public static void start(Thread thread) {
        Machine machine = Turn.mine();
        if (machine == null) {
            thread.start();
        } else {
            machine.start(thread);
        }
    }

    /** Returns the executor for the tasks of a future that names none. */
    public static Executor threadPerTask() {
        return task -> start(new Thread(task));
    }

    public static void sleep(long ms) throws InterruptedException {
        sleep(ms, 0);
    }

    public static void sleep(long ms, int nanos) throws InterruptedException {
        Machine machine = Turn.mine();
        if (machine == null) {
            Thread.sleep(ms, nanos);
        } else {
            machine.sleep(nanos(ms, nanos));
        }
    }

    @SuppressWarnings({"NamedLikeContextualKeyword", "ThreadPriorityCheck"})
    public static void yield() {
        Machine machine = Turn.mine();
        if (machine == null) {
            Thread.yield();
        } else {
            machine.yieldTurn();
        }
    }

    public static void onSpinWait() {
        Threads.yield();
    }

    public static void join(Thread thread) throws InterruptedException {
        join(thread, 0);
    }

    public static void join(Thread thread, long ms) throws InterruptedException {
        Machine machine = Turn.mine();
        if (machine == null) {
            thread.join(ms);
        } else {
            machine.join(thread, ms == 0 ? -1 : nanos(ms, 0));
        }
    }

    public static void interrupt(Thread thread) {
        Machine machine = Turn.mine();
        if (machine == null) {
            thread.interrupt();
        } else {
            machine.interrupt(thread);
        }
    }

    public static boolean isInterrupted(Thread thread) {
        Machine machine = Turn.mine();
        return machine == null ? thread.isInterrupted() : machine.isInterrupted(thread, false);
    }

    public static boolean interrupted() {
        Machine machine = Turn.mine();
        return machine == null ? Thread.interrupted() : machine.isInterrupted(Thread.currentThread(), true);
    }

    public static boolean isAlive(Thread thread) {
        Machine machine = Turn.mine();
        return machine == null ? thread.isAlive() : machine.isAlive(thread);
    }

    public static Thread.State getState(Thread thread) {
        Machine machine = Turn.mine();
        return machine == null ? thread.getState() : machine.stateOf(thread);
    }

    public static Map<Thread, StackTraceElement[]> getAllStackTraces() {
        Machine machine = Turn.mine();
        return machine == null ? Thread.getAllStackTraces() : machine.allThreads();
    }
}
