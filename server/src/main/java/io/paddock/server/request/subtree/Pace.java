package io.paddock.server.request.subtree;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Decides how long a reading rests after a page. A long reading takes a core and causes frequent collections, which would
 * delay writes. So it rests while clients write. Smaller pages would help too, but cost a distant client more round trips.
 *
 * <p>Thread-safe.
 */
final class Pace {
    /** Readings of up to some ten thousand znodes never rest. */
    private static final long FREE_NANOS = Duration.ofMillis(200).toNanos();

    private static final int REST_FACTOR = 4;

    /** Other readings may wait for the thread, and a slow disk needs no rest. */
    private static final long REST_NANOS_MAX = Duration.ofMillis(25).toNanos();

    private final LongSupplier zxid;
    private long lastZxid;
    private long spentNanos;

    /** @param zxid returns the last published zxid */
    Pace(LongSupplier zxid) {
        this.zxid = zxid;
        this.lastZxid = zxid.getAsLong();
    }

    /** Returns the length of the rest after a page that took this long. */
    synchronized long restNanosAfter(long pageNanos) {
        long before = lastZxid;
        lastZxid = zxid.getAsLong();
        spentNanos += pageNanos;
        return spentNanos > FREE_NANOS && lastZxid != before ? Math.min(REST_FACTOR * pageNanos, REST_NANOS_MAX) : 0;
    }
}
