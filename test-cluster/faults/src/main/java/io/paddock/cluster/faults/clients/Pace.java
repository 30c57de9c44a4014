package io.paddock.cluster.faults.clients;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * How often clients send requests. All clients follow the same beat, so their requests compete even under a light load.
 *
 * @param beat the time between two requests of a client
 */
public record Pace(Duration beat) {
    /** Waits for the next beat. */
    void await() {
        awaitEvery(1);
    }

    /** Waits for the next beat whose number is a multiple of {@code beats}. */
    void awaitEvery(int beats) {
        long periodNanos = beat.toNanos() * beats;
        LockSupport.parkNanos(periodNanos - Math.floorMod(System.nanoTime(), periodNanos));
    }
}
