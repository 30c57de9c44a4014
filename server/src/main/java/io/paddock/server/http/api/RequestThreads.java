package io.paddock.server.http.api;

import io.paddock.server.process.OptionalWork;
import io.paddock.server.request.read.ZnodePermissions;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Runs each request of the API on a virtual thread, so that its handler may wait without occupying a platform thread.
 *
 * <p>Threads then no longer limit the requests, so {@link Turns} do. Short writes only wait for the log, which is the faster
 * the more of them share a batch. Any other request may need megabytes, the disk or much CPU time, so few of those run at
 * once. Neither kind waits for the other. Thread-safe.
 */
public final class RequestThreads implements Executor, AutoCloseable {
    /** The limit for the requests that run at once and are no short writes. */
    static final int COSTLY_MAX = 16;

    static final int COSTLY_OF_CALLER_MAX = 8;

    /** The limit for the body of a short write. */
    static final int SHORT_BYTES = 16 << 10;

    private static final int SHORT_MAX = 512;
    private static final int SHORT_OF_CALLER_MAX = 128;
    private static final int SPARE_CARRIERS = 2;
    private static final String CARRIERS = "jdk.virtualThreadScheduler.parallelism";

    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("http-api").factory());
    private final OptionalWork answering = new OptionalWork("answer a request of the HTTP API");
    private final Turns costly = new Turns(COSTLY_MAX, COSTLY_OF_CALLER_MAX);
    private final Turns shortWrites = new Turns(SHORT_MAX, SHORT_OF_CALLER_MAX);

    /**
     * Lets Java start more carrier threads than costly requests and the loads of short writes can occupy.
     * Java preempts no virtual thread that computes or
     * reads the disk. Without a free carrier, a request that is next in line for the publish lock could not take it, and
     * would delay the apply thread. Call this before the process has its first virtual thread.
     */
    public static void reserveCarriers() {
        int carriers = Math.max(
                COSTLY_MAX + ZnodePermissions.LOADS_MAX + SPARE_CARRIERS,
                Runtime.getRuntime().availableProcessors());
        System.getProperties().putIfAbsent(CARRIERS, Integer.toString(carriers));
    }

    @Override
    public void execute(Runnable request) {
        threads.execute(() -> answering.run(request));
    }

    Turns costly() {
        return costly;
    }

    Turns shortWrites() {
        return shortWrites;
    }

    /** Interrupts the requests, without waiting for them. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
