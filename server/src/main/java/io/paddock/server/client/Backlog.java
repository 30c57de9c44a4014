package io.paddock.server.client;

import java.util.concurrent.TimeUnit;

/**
 * Tells whether a connection stays behind with its answers. Each batch of requests needs several turns, but an
 * application that polls then pauses, and a flood does not. Owned by the event loop of the connection.
 */
final class Backlog {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long sinceNanos;
    private long lastNanos;

    Backlog(long nowNanos) {
        lastNanos = nowNanos - PAUSE_NANOS;
    }

    /** Notes that a turn has left work. Returns true after each second in which that has recurred without a pause. */
    boolean note(long nowNanos) {
        boolean hasPaused = nowNanos - lastNanos >= PAUSE_NANOS;
        boolean hasLasted = !hasPaused && nowNanos - sinceNanos >= LASTING_NANOS;
        lastNanos = nowNanos;
        if (hasPaused || hasLasted) {
            sinceNanos = nowNanos;
        }
        return hasLasted;
    }
}
