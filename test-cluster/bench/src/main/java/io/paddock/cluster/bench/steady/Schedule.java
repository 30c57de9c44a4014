package io.paddock.cluster.bench.steady;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/** Runs steps at a constant rate. A late step does not move the later ones, and none is skipped. Immutable. */
final class Schedule {
    private final int perSecond;
    private final LongSupplier clock;
    private final LongConsumer pause;

    Schedule(int perSecond) {
        this(perSecond, System::nanoTime, LockSupport::parkNanos);
    }

    /** The clock and the pause count nanoseconds. A pause may end early or late. */
    Schedule(int perSecond, LongSupplier clock, LongConsumer pause) {
        this.perSecond = perSecond;
        this.clock = clock;
        this.pause = pause;
    }

    /** Returns how many steps are due within this time. */
    long stepsIn(Duration time) {
        return time.multipliedBy(perSecond).toSeconds();
    }

    /** Runs steps in the caller's thread, numbered from 0, up to the first number that is not wanted. */
    void run(LongPredicate isWanted, Step step) throws InterruptedException {
        long startNanos = clock.getAsLong();
        for (long number = 0; isWanted.test(number); number++) {
            long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(number) / perSecond;
            for (long left = dueNanos - clock.getAsLong(); left > 0; left = dueNanos - clock.getAsLong()) {
                pause.accept(left);
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            step.run(number, dueNanos);
        }
    }

    /** An action that must not block. */
    @FunctionalInterface
    interface Step {
        void run(long number, long dueNanos);
    }
}
