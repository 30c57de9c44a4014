package io.paddock.cluster.compare.scenario;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Measures the longest time in which this process, and so each of its clients, did not run. Thread-safe. */
final class PauseMeter implements AutoCloseable {
    private static final long PERIOD_MS = 20;

    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile long longestMs;

    PauseMeter() {
        Thread thread = new Thread(this::measure, "pause-meter");
        thread.setDaemon(true);
        thread.start();
    }

    private void measure() {
        long previousNanos = System.nanoTime();
        try {
            while (!closed.await(PERIOD_MS, TimeUnit.MILLISECONDS)) {
                long nowNanos = System.nanoTime();
                long pauseMs = TimeUnit.NANOSECONDS.toMillis(nowNanos - previousNanos) - PERIOD_MS;
                if (pauseMs > longestMs) {
                    longestMs = pauseMs;
                }
                previousNanos = nowNanos;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    long longestMs() {
        return longestMs;
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
