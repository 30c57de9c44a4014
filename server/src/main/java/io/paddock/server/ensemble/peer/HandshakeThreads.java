package io.paddock.server.ensemble.peer;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.paddock.server.process.OnDemandThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the steps of TLS and SASL that compute for long, or check whether a certificate was revoked. Their number is
 * limited, because anybody can start a handshake. Thread-safe.
 */
final class HandshakeThreads implements Executor {
    private static final int AT_ONCE = 8;

    private final ExecutorService threads =
            OnDemandThreads.atMost(AT_ONCE, new DefaultThreadFactory("peer-handshake", true));
    private final AtomicInteger unfinished = new AtomicInteger();

    @Override
    public void execute(Runnable step) {
        unfinished.incrementAndGet();
        try {
            threads.execute(() -> {
                try {
                    step.run();
                } finally {
                    unfinished.decrementAndGet();
                }
            });
        } catch (RejectedExecutionException closed) {
            unfinished.decrementAndGet();
            throw closed;
        }
    }

    /** Returns whether a step runs or waits. That lasts only milliseconds, unless CPU time is short. */
    boolean isBusy() {
        return unfinished.get() > 0;
    }

    /** Drops the waiting steps. */
    void close() {
        threads.shutdownNow();
    }
}
