package io.paddock.server.http.api;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a few requests of a session at a time, so that one caller cannot occupy all threads. The others wait in the order
 * of their arrival, without a thread. Thread-safe.
 */
final class Turns implements Executor {

    /** The maximum number of requests that run at the same time. */
    static final int RUNNING_MAX = 8;

    private static final Logger LOG = LoggerFactory.getLogger(Turns.class);

    private final Executor threads;

    @GuardedBy("this")
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    @GuardedBy("this")
    private int running;

    Turns(Executor threads) {
        this.threads = threads;
    }

    /** Runs a request when it is its turn. */
    @Override
    public void execute(Runnable request) {
        synchronized (this) {
            if (running == RUNNING_MAX) {
                waiting.add(request);
                return;
            }
            running++;
        }
        run(request);
    }

    private void run(Runnable request) {
        try {
            threads.execute(() -> {
                try {
                    request.run();
                } finally {
                    runNext();
                }
            });
        } catch (RejectedExecutionException stopping) {
            LOG.debug("dropping a request, because the server is stopping", stopping);
        }
    }

    private void runNext() {
        Runnable next;
        synchronized (this) {
            next = waiting.poll();
            if (next == null) {
                running--;
                return;
            }
        }
        run(next);
    }
}
