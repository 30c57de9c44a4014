package io.paddock.store;

import java.util.concurrent.TimeUnit;

/**
 * Controls how fast RocksDB compacts files. A compaction uses a processor for a second or more. So while few writes
 * arrive and few files wait, it runs very slowly, and it becomes faster the more there will be to compact. Only for the
 * writer.
 */
final class CompactionThrottle {

    private static final long MIB = 1L << 20;

    /**
     * In bytes per second, like the other constants. This takes about 3 % of a processor after many ephemerals have
     * expired, which is the worst case of work per byte on disk.
     */
    static final long SLOWEST = MIB / 16;

    /** Faster than any disk and processor. */
    static final long FASTEST = 4096 * MIB;

    /** At a lower rate, it takes minutes until many files wait. */
    private static final long LITTLE = 4 * MIB;

    /** Data is compacted several times, each time together with the data of the next level. */
    private static final int TIMES_WRITTEN = 16;

    /** With this many files in the first level, compaction is late. */
    private static final int FILES_MANY = 20;

    private static final long SPAN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long beganNanos;
    private long written;
    private long pace = SLOWEST;

    CompactionThrottle(long nowNanos) {
        this.beganNanos = nowNanos;
    }

    /**
     * Returns the new pace.
     *
     * @param bytes how much was just written
     * @param files the number of files in the first level
     * @param nowNanos the time of a monotonic clock
     */
    long afterWriting(long bytes, int files, long nowNanos) {
        written += bytes;
        long nanos = nowNanos - beganNanos;
        if (nanos >= SPAN_NANOS) {
            double perSecond = (double) written * TimeUnit.SECONDS.toNanos(1) / nanos;
            pace = perSecond < LITTLE ? SLOWEST : Math.min(FASTEST, (long) (TIMES_WRITTEN * perSecond));
            beganNanos = nowNanos;
            written = 0;
        }
        return files >= FILES_MANY ? FASTEST : pace;
    }
}
