package io.paddock.store;

import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How long a client must wait after its writes, so that compactions keep up. RocksDB's own delay would hold up the log's
 * entries for many seconds, and so every client. This one doubles until it balances the writers.
 *
 * <p>It depends on bytes, because RocksDB also merges files within the first level.
 *
 * @param waitingMib the size of the first level
 * @param measuredNanos when that was measured, by a monotonic clock
 */
record WriteDelay(long waitingMib, long measuredNanos) {

    static final WriteDelay NONE = new WriteDelay(0, 0);

    private static final Pattern FIRST_LEVEL = Pattern.compile("(?m)^ *0 +\\d+ +(\\d+)$");
    /** No setting: only tests pretend a backlog, which would take gigabytes of writes. */
    private static final long ADDED_MIB = Long.getLong("io.paddock.addedBacklogMib", 0);

    private static final long NEAR_MIB = 192;
    private static final long FIRST_MIB = 256;
    private static final double MIB_PER_DOUBLING = 32;
    private static final double FIRST_BYTES_PER_MS = 50_000;
    /** An ordinary write of 1 KB waits 5 ms at most. */
    private static final double BYTES_PER_MS_MIN = 200;
    /** Only a write measures again, while compactions continue without one. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Reads RocksDB's property {@code rocksdb.levelstats}, which has a line with level, files and MiB for each level. */
    static WriteDelay of(String levels, long nowNanos) {
        Matcher line = FIRST_LEVEL.matcher(levels);
        if (!line.find()) {
            throw new StoreException("expected the size of the first level but RocksDB reports " + levels);
        }
        return new WriteDelay(Long.parseLong(line.group(1)) + ADDED_MIB, nowNanos);
    }

    /** Returns whether clients wait now or soon. Compactions must then run at full speed. */
    boolean isNear() {
        return waitingMib >= NEAR_MIB;
    }

    double msPerByte(long nowNanos) {
        if (waitingMib < FIRST_MIB || nowNanos - measuredNanos > VALID_NANOS) {
            return 0;
        }
        double slowdown = Math.pow(2, (waitingMib - FIRST_MIB) / MIB_PER_DOUBLING);
        return 1 / Math.max(BYTES_PER_MS_MIN, FIRST_BYTES_PER_MS / slowdown);
    }
}
