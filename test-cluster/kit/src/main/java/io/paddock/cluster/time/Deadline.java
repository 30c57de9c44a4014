package io.paddock.cluster.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The latest time until which a caller waits. Immutable. Several waits may share one deadline, so that a sequence of
 * steps has one limit.
 */
public final class Deadline {
    /** Long enough to leave the processor to the server, which often needs it to fulfil the condition. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Duration span;
    private final long endNanos;

    private Deadline(Duration span, long endNanos) {
        this.span = span;
        this.endNanos = endNanos;
    }

    /** Returns a deadline that passes {@code span} from now. */
    public static Deadline in(Duration span) {
        return new Deadline(span, System.nanoTime() + span.toNanos());
    }

    /** Returns whether the deadline has passed. */
    public boolean hasPassed() {
        return System.nanoTime() - endNanos >= 0;
    }

    /** Returns the remaining time, which is never negative. */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()));
    }

    /**
     * Waits until the condition holds. Polls it in the caller's thread.
     *
     * @param what the condition as a statement, for the failure message
     * @throws DeadlinePassedException when the deadline passes first
     */
    public void await(String what, Condition condition) throws InterruptedException {
        while (!condition.holds()) {
            if (hasPassed()) {
                throw new DeadlinePassedException("expected within " + span.toMillis() + " ms: " + what);
            }
            pause();
        }
    }

    /** Pauses between two attempts. */
    public static void pause() throws InterruptedException {
        LockSupport.parkNanos(POLL_NANOS);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** A condition that may become true over time. */
    @FunctionalInterface
    public interface Condition {
        /** Returns whether the condition holds now. */
        boolean holds() throws InterruptedException;
    }
}
