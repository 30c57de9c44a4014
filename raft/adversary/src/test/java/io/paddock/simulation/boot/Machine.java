package io.paddock.simulation.boot;

import java.util.Map;

/**
 * Provides threads, locks and time to woven code in place of the JVM. Only the running simulated thread calls it. Times
 * are those of its process.
 */
public interface Machine {

    /** Like {@link System#nanoTime}. */
    long nanoTime();

    /** Like {@link System#currentTimeMillis}. */
    long currentTimeMillis();

    /** Like {@link System#exit}, for the caller's process. */
    void exitProcess(int status);

    /** Another thread may get the turn here. */
    void point();

    /** Takes a monitor, and waits for it if necessary. */
    void enter(Object monitor);

    /** Releases a monitor. */
    void exit(Object monitor);

    /** Like {@link Object#wait(long)}, in ns; without a limit if negative. */
    void wait(Object monitor, long nanos) throws InterruptedException;

    /** Like {@link Object#notify}, or {@link Object#notifyAll}. */
    void notify(Object monitor, boolean isForAll);

    /** Like {@link java.util.concurrent.locks.LockSupport#parkNanos(long)}; without a limit if negative. */
    void park(long nanos);

    /** Like {@link java.util.concurrent.locks.LockSupport#unpark}. */
    void unpark(Thread thread);

    /** Like {@link Thread#start}. */
    void start(Thread thread);

    /** Like {@link Thread#sleep(long)}, in ns. */
    void sleep(long nanos) throws InterruptedException;

    /** Like {@link Thread#yield}. */
    void yieldTurn();

    /** Like {@link Thread#join(long)}, in ns; without a limit if negative. */
    void join(Thread thread, long nanos) throws InterruptedException;

    /** Like {@link Thread#interrupt}. */
    void interrupt(Thread thread);

    /** Like {@link Thread#isInterrupted}; the caller's own flag can be cleared. */
    boolean isInterrupted(Thread thread, boolean isCleared);

    /** Like {@link Thread#isAlive}. */
    boolean isAlive(Thread thread);

    /** Like {@link Thread#getState}. */
    Thread.State stateOf(Thread thread);

    /** Like {@link Thread#getAllStackTraces} of the caller's process, without the traces. */
    Map<Thread, StackTraceElement[]> allThreads();

    /**
     * Keeps the turn of the calling thread at each {@link #point} while it initialises a class. {@code more} is 1 at
     * the beginning and -1 at the end.
     */
    void pin(int more);

    /** The copy of a shared object that belongs to the caller's process. */
    Object own(Object shared);

    /** Waits until a new thread gets its first turn. Returns at once if it has begun or is not simulated. */
    void begin(Thread thread);

    /** Called when the calling thread ends. */
    void end();
}
