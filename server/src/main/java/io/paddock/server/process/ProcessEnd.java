package io.paddock.server.process;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Ends the process once its last messages are written, or after three seconds without them. The log, the error output
 * and the status file may each be stuck, so each has its own thread. Any thread.
 */
public final class ProcessEnd {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The error output often shares a terminal with the log, and should come last there. */
    private static final long LOG_FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LogQueue log;
    private final StartReport report;

    public ProcessEnd(LogQueue log, StartReport report) {
        this.log = log;
        this.report = report;
    }

    /**
     * Does not return.
     *
     * @param failure the reason for the {@link StartReport}
     * @param output a line for the error output
     */
    public void halt(int status, Optional<String> failure, Optional<String> output) {
        try {
            long beginNanos = System.nanoTime();
            CompletableFuture<Void> reported = begin("last-report", () -> failure.ifPresent(report::failed));
            await(log.written(), beginNanos + LOG_FIRST_NANOS);
            CompletableFuture<Void> printed = begin("last-output", () -> output.ifPresent(System.err::println));
            await(CompletableFuture.allOf(reported, printed), beginNanos + TIMEOUT_NANOS);
            await(log.finish(), beginNanos + TIMEOUT_NANOS);
        } finally {
            Runtime.getRuntime().halt(status);
        }
    }

    private static CompletableFuture<Void> begin(String name, Runnable writing) {
        try {
            return CompletableFuture.runAsync(writing, task -> new Thread(task, name).start());
        } catch (OutOfMemoryError noThread) {
            // That may be the reason for this stop, and the log can still record it.
            return CompletableFuture.failedFuture(noThread);
        }
    }

    /** Ignores interrupts, because an interrupt may be the reason for this stop. */
    private static void await(CompletableFuture<Void> done, long deadlineNanos) {
        Thread waiting = Thread.currentThread();
        CompletableFuture<Void> _ = done.whenComplete((nothing, failed) -> LockSupport.unpark(waiting));
        while (!done.isDone() && deadlineNanos - System.nanoTime() > 0) {
            Thread.interrupted();
            LockSupport.parkNanos(deadlineNanos - System.nanoTime());
        }
    }
}
