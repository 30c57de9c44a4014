package io.paddock.server.admin.disk;

/** Knows since when a write has waited for a checkpoint. Owned by one thread. Times are in ms since 1970. */
final class UncoveredWrites {
    private static final long NONE = Long.MAX_VALUE;

    private long sinceMs = NONE;

    boolean isEmpty() {
        return sinceMs == NONE;
    }

    void add(long timeMs) {
        sinceMs = Math.min(sinceMs, timeMs);
    }

    void clear() {
        sinceMs = NONE;
    }

    /** Returns whether a write has waited for {@code ageMs}. One from a clock that was ahead counts from this call. */
    boolean haveWaited(long ageMs, long nowMs) {
        if (isEmpty()) {
            return false;
        }
        add(nowMs);
        return nowMs - sinceMs >= ageMs;
    }
}
