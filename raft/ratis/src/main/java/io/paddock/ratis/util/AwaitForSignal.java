package io.paddock.ratis.util;

import java.util.concurrent.TimeUnit;

/**
 * A signal for one waiting thread. If that is not waiting yet, its next wait returns at once. Ratis' class loses such a
 * signal, so an entry could stay unsent until the next heartbeat, or unapplied for 100 ms. Guarded by this.
 */
public class AwaitForSignal {

    private final String name;
    private boolean isSignalled;

    public AwaitForSignal(Object name) {
        this.name = name.toString();
    }

    /** Waits for a signal since the last wait. */
    public synchronized void await() throws InterruptedException {
        while (!isSignalled) {
            wait();
        }
        isSignalled = false;
    }

    /** Like {@link #await()}, but returns false after the timeout. */
    public synchronized boolean await(long time, TimeUnit unit) throws InterruptedException {
        if (time <= 0) {
            return false;
        }
        long deadline = System.nanoTime() + unit.toNanos(time);
        while (!isSignalled) {
            long leftMs = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime() + 999_999);
            if (leftMs <= 0) {
                return false;
            }
            wait(leftMs);
        }
        isSignalled = false;
        return true;
    }

    /** Ends the current or the next wait. */
    public synchronized void signal() {
        isSignalled = true;
        notifyAll();
    }

    @Override
    public String toString() {
        return name;
    }
}
