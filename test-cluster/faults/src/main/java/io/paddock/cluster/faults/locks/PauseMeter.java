package io.paddock.cluster.faults.locks;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Records when this process does not run, from the delays of a thread that only waits. Owned by one thread. */
final class PauseMeter {
    static final long BEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A longer time between two beats is a pause. */
    static final long GAP_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(70);

    private final Thread thread;
    private volatile boolean isStopped;

    PauseMeter(Journal journal) {
        long beginNanos = System.nanoTime();
        thread = new Thread(() -> measure(journal, beginNanos), "pause-meter");
        thread.setDaemon(true);
        thread.start();
    }

    private void measure(Journal journal, long beginNanos) {
        long lastNanos = beginNanos;
        boolean isLast = false;
        while (!isLast) {
            isLast = isStopped;
            LockSupport.parkNanos(BEAT_NANOS);
            long nowNanos = System.nanoTime();
            if (nowNanos - lastNanos > GAP_NANOS_MAX) {
                journal.addPause(new Span(lastNanos + BEAT_NANOS, nowNanos));
            }
            lastNanos = nowNanos;
        }
    }

    /** Returns when all pauses until now are recorded. */
    void stop() throws InterruptedException {
        isStopped = true;
        thread.join();
    }
}
