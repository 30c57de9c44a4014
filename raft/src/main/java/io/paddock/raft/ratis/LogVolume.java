package io.paddock.raft.ratis;

import io.paddock.raft.LogLimits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * How much log was applied since the last snapshot, and up to where it may be purged. Owned by the apply thread; the two counters may be read
 * by any.
 *
 * <p>Ratis can keep a number of entries back when it purges, but not a number of bytes. So the index that a snapshot reports to Ratis is not
 * that of the checkpoint but an older one, chosen here: it only serves to purge.
 */
public final class LogVolume {

    private static final long SAMPLE_BYTES = 256 * 1024;
    private static final long SAMPLE_ENTRIES = 1_000;

    /** The log is held for a transfer over this many snapshots at most, so that a stalled one cannot fill the disk. */
    private static final int HELD_SNAPSHOTS_MAX = 16;

    private record Sample(long index, long bytes, long entries) {}

    private final LogLimits limits;
    private final LongSupplier needed;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long totalBytes;
    private long totalEntries;
    private long sampledBytes;
    private long sampledEntries;
    private long floor;
    private volatile long bytesSinceSnapshot;
    private volatile long entriesSinceSnapshot;
    private volatile long retainedBytesMax = Long.MAX_VALUE;
    private volatile long released = -1;

    /** @param needed returns the first entry that servers need which fetch a snapshot */
    public LogVolume(LogLimits limits, LongSupplier needed) {
        this.needed = needed;
        this.limits = limits;
    }

    /** Begins after the entry at {@code index}, all before being covered by a snapshot. */
    void restartAfter(long index) {
        samples.clear();
        floor = index;
        sampledBytes = totalBytes;
        sampledEntries = totalEntries;
        bytesSinceSnapshot = 0;
        entriesSinceSnapshot = 0;
    }

    // Only the apply thread writes the counters.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    void add(long index, int bytes) {
        totalBytes += bytes;
        totalEntries++;
        bytesSinceSnapshot += bytes;
        entriesSinceSnapshot++;
        if (totalBytes - sampledBytes >= SAMPLE_BYTES || totalEntries - sampledEntries >= SAMPLE_ENTRIES) {
            samples.addLast(new Sample(index, totalBytes, totalEntries));
            sampledBytes = totalBytes;
            sampledEntries = totalEntries;
        }
    }

    /** Lowers {@link LogLimits#retainedBytes} for the next snapshots. Any thread. */
    public void retainAtMost(long bytes) {
        retainedBytesMax = bytes;
    }

    /** Keeps no entry up to this one for lagging followers. Any thread. */
    public void releaseUpTo(long index) {
        released = index;
    }

    public boolean isSnapshotDue() {
        return bytesSinceSnapshot >= limits.snapshotBytes() || entriesSinceSnapshot >= limits.snapshotEntries();
    }

    public long bytesSinceSnapshot() {
        return bytesSinceSnapshot;
    }

    /**
     * There is a snapshot at {@code snapshotIndex}: up to where the log is not needed any more. Never less than the last time, as Ratis demands.
     */
    long snapshotTaken(long snapshotIndex) {
        long firstNeeded = needed.getAsLong();
        floor = Math.max(floor, Math.min(released, Math.min(snapshotIndex, firstNeeded - 1)));
        while (!samples.isEmpty()
                && isBeyondRetention(samples.peekFirst())
                && !isHeld(samples.peekFirst(), firstNeeded)) {
            Sample sample = samples.removeFirst();
            floor = Math.max(floor, Math.min(sample.index(), snapshotIndex));
        }
        bytesSinceSnapshot = 0;
        entriesSinceSnapshot = 0;
        return floor;
    }

    private boolean isHeld(Sample sample, long firstNeeded) {
        return sample.index() >= firstNeeded
                && (totalBytes - sample.bytes()) / HELD_SNAPSHOTS_MAX < limits.snapshotBytes()
                && (totalEntries - sample.entries()) / HELD_SNAPSHOTS_MAX < limits.snapshotEntries();
    }

    private boolean isBeyondRetention(Sample sample) {
        return totalBytes - sample.bytes() >= Math.min(limits.retainedBytes(), retainedBytesMax)
                || totalEntries - sample.entries() >= limits.retainedEntries();
    }
}
