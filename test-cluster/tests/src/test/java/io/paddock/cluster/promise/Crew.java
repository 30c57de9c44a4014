package io.paddock.cluster.promise;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs the parts of one test concurrently. If one part fails, the test fails. */
final class Crew {
    private static final long WAIT_TIMEOUT_SECONDS = 120;

    private final List<Callable<Void>> parts = new ArrayList<>();

    /** Adds a part. */
    void add(Part part) {
        parts.add(() -> {
            part.run();
            return null;
        });
    }

    /** Runs all parts concurrently and returns when all are done. */
    void work() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(parts.size());
        try {
            for (Future<Void> each : threads.invokeAll(parts, WAIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                each.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AssertionError broken) {
                throw broken;
            }
            throw e;
        } finally {
            threads.shutdownNow();
        }
    }

    /** The work of one thread. */
    @FunctionalInterface
    interface Part {
        void run() throws Exception;
    }
}
