package io.paddock.server.process;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ends a stop that hangs. A server may wait for any time while the quorum needs it, so its supervisor cannot tell that
 * from a stop that is stuck in a frozen disk. The server can: each round of that wait renews this deadline.
 *
 * <p>It counts ticks instead of reading a clock, so that a pause of the whole process does not use it up. Thread-safe.
 */
public final class StopDeadline {
    /** The ticks after which a stop without progress hangs. */
    public static final int TICKS_MAX = 300;

    private final AtomicInteger ticks = new AtomicInteger();

    /** Notes that the stop still waits on purpose. */
    public void renew() {
        ticks.set(0);
    }

    /** Counts a tick, and returns whether the stop hangs. */
    boolean tick() {
        return ticks.incrementAndGet() >= TICKS_MAX;
    }

    /** Returns when the stop has made no progress for {@link #TICKS_MAX} seconds. */
    public void await() throws InterruptedException {
        do {
            Thread.sleep(Duration.ofSeconds(1));
        } while (!tick());
    }
}
