package io.paddock.store;

import io.paddock.store.RocksBacklog.Limits;
import java.util.concurrent.TimeUnit;

/**
 * How long a client must wait after its writes, so that the store keeps up. RocksDB's own delay would hold up the log's
 * entries for many seconds, and so every client. Immutable; times are by a monotonic clock.
 *
 * <p>The delay covers each reason for RocksDB's stalls: files in level 0, pending compaction bytes and full memtables. The
 * store uses no write buffer manager. The delay also covers unwritten generations, which pile up during a checkpoint.
 *
 * <p>Each server delays its own connections, and one whose clients write megabytes reads the delays of the other voters
 * from their status. The leader cannot delay forwarded batches instead, because a batch mixes the writes of all clients of
 * a server.
 */
final class WriteDelay {
    /*
     * Tables that wait for compaction take minutes to pile up. Their delay doubles until it balances the writers.
     *
     * Memtables and unwritten generations are buffers that fill within a second, also on a good disk, where they empty as
     * quickly. So size alone is no measure. Their delay spreads the remaining room over a multiple of the time that the
     * disk has taken so far: the longer it takes, the longer the room lasts.
     */

    private static final long MIB = 1L << 20;

    /** The size of the first level counts too, because RocksDB also merges files within it. */
    private static final long FIRST_LEVEL_BYTES_MIN = 256 * MIB;

    private static final long FIRST_LEVEL_BYTES_MAX = 512 * MIB;
    private static final double NEAR_PRESSURE = -0.25;
    private static final int DOUBLINGS = 8;
    private static final double FIRST_MS_PER_BYTE = 1.0 / 50_000;
    /** An ordinary write of 1 KB waits 5 ms at most. */
    private static final double MS_PER_BYTE_MAX = 1.0 / 200;

    /** A buffer delays nobody before this part of it is used. For memtables, that is the next flush, so the disk never idles. */
    private static final int FREE_SHARE = 4;
    /** Nor while the disk takes no longer than a good one. */
    private static final long BRIEF_MS = 200;

    private static final int WAITS_TO_LAST = 4;
    /** Keeps the pauses at a full buffer in proportion to the wait for the disk. */
    private static final long ROOM_BYTES_MIN = MIB;

    private final Limits limits;
    private final RocksBacklog backlog;
    private final long flushBeganNanos;
    private final long lastFlushNanos;
    /** 0 where tables begin to delay clients, and 1 at a limit. */
    private final double pressure;

    private WriteDelay(Limits limits, RocksBacklog backlog, long flushBeganNanos, long lastFlushNanos) {
        this.limits = limits;
        this.backlog = backlog;
        this.flushBeganNanos = flushBeganNanos;
        this.lastFlushNanos = lastFlushNanos;
        this.pressure = pressure(limits, backlog);
    }

    /** Returns the delay before the first measurement. */
    static WriteDelay none(Limits limits) {
        return new WriteDelay(limits, RocksBacklog.NONE, 0, 0);
    }

    private static double pressure(Limits limits, RocksBacklog backlog) {
        int filesMin = (limits.compactedFiles() + limits.slowdownFiles()) / 2;
        double ofFiles = share(backlog.firstLevelFiles(), filesMin, limits.slowdownFiles());
        double ofBytes = share(backlog.firstLevelBytes(), FIRST_LEVEL_BYTES_MIN, FIRST_LEVEL_BYTES_MAX);
        double ofPending =
                share(backlog.pendingBytes(), limits.slowdownPendingBytes() / 2, limits.slowdownPendingBytes());
        return Math.max(ofFiles, Math.max(ofBytes, ofPending));
    }

    private static double share(long value, long min, long max) {
        return (double) (value - min) / (max - min);
    }

    /** Returns the delay after a new measurement. */
    WriteDelay after(RocksBacklog measured, long nowNanos) {
        if (!isFlushing()) {
            return new WriteDelay(limits, measured, nowNanos, lastFlushNanos);
        }
        long tookNanos = measured.fullMemtables() == 0 ? nowNanos - flushBeganNanos : lastFlushNanos;
        return new WriteDelay(limits, measured, flushBeganNanos, tookNanos);
    }

    boolean isFlushing() {
        return backlog.fullMemtables() > 0;
    }

    /** Returns whether clients wait for compactions now or soon. These must then run at full speed. */
    boolean isNear() {
        return pressure >= NEAR_PRESSURE;
    }

    /** Returns false if the delay is 0 at any time, which saves a look at the clock. */
    boolean isPossible() {
        return pressure >= 0 || isFlushing();
    }

    double msPerByte(long nowNanos) {
        double ofTables = pressure < 0 ? 0 : FIRST_MS_PER_BYTE * Math.pow(2, DOUBLINGS * pressure);
        return Math.max(Math.min(MS_PER_BYTE_MAX, ofTables), ofMemtables(nowNanos));
    }

    /** The buffer is all memtables except the one that is being flushed. */
    private double ofMemtables(long nowNanos) {
        if (!isFlushing()) {
            return 0;
        }
        return ofBuffer(
                (backlog.fullMemtables() - 1) * limits.memtableBytes() + backlog.activeBytes(),
                (limits.fullMemtablesMax() - 1) * limits.memtableBytes(),
                Math.max(lastFlushNanos, nowNanos - flushBeganNanos));
    }

    /** Returns the delay for a buffer that has been waiting for the disk for some time. */
    static double ofBuffer(long usedBytes, long capacityBytes, long waitedNanos) {
        long lateMs = TimeUnit.NANOSECONDS.toMillis(waitedNanos) - BRIEF_MS;
        if (lateMs <= 0 || usedBytes < capacityBytes / FREE_SHARE) {
            return 0;
        }
        double roomBytes = Math.max(ROOM_BYTES_MIN, capacityBytes - usedBytes);
        return Math.min(MS_PER_BYTE_MAX, WAITS_TO_LAST * lateMs / roomBytes);
    }
}
