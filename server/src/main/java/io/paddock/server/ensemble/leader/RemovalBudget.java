package io.paddock.server.ensemble.leader;

import java.util.concurrent.TimeUnit;

/** Limits the leader to {@code znode.container.maxPerMinute} removals of unused znodes. Owned by one thread. */
final class RemovalBudget {
    private static final long MINUTE_MS = TimeUnit.MINUTES.toMillis(1);

    private final int perMinuteMax;
    /** In removals times {@link #MINUTE_MS}, so that short intervals lose no fraction. The first removal does not wait. */
    private long credit = MINUTE_MS;

    RemovalBudget(int perMinuteMax) {
        this.perMinuteMax = perMinuteMax;
    }

    /** The number of removals allowed now, {@code sinceMs} after the last call. */
    int after(long sinceMs) {
        long max = perMinuteMax * MINUTE_MS;
        credit = sinceMs >= MINUTE_MS ? max : Math.min(max, credit + perMinuteMax * sinceMs);
        return (int) (credit / MINUTE_MS);
    }

    /** Counts one removal. */
    void spend() {
        credit -= MINUTE_MS;
    }
}
