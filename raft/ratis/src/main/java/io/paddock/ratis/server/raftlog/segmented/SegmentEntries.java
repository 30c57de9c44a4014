package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.raftlog.LogEntryHeader;
import java.util.Arrays;

/**
 * The entries of a segment on the heap, by their position. Ratis has no such class.
 *
 * <p>The newest are objects, because they are being sent and applied. Older ones are packed, many in one array, which
 * the garbage collector copies at once. They are unpacked on request, for example for a follower that was down.
 *
 * <p>One thread at a time changes it. All threads read without a lock; an entry that is cut off meanwhile may be found
 * or not.
 */
final class SegmentEntries {

    private final long headerBytes;

    /** All runs but the last two are packed. A new run replaces the array; only free places of the last run are written. */
    private volatile EntryRun[] runs = {};

    /** Written last, so a thread that has read it finds that many entries. */
    private volatile int count;

    private volatile long endOffset;
    private volatile boolean isHeld;

    /**
     * Creates an empty list.
     *
     * @param headerBytes where the first entry begins in the file
     * @param isHeld whether the entries stay on the heap, not only their terms and offsets; the newest ones stay until
     *     {@link #release}
     */
    SegmentEntries(long headerBytes, boolean isHeld) {
        this.headerBytes = headerBytes;
        this.endOffset = headerBytes;
        this.isHeld = isHeld;
    }

    int count() {
        return count;
    }

    /** Where the next entry begins in the file. */
    long endOffset() {
        return endOffset;
    }

    /** Returns how many bytes of the file the entries on the heap take. */
    long heldBytes() {
        return isHeld ? endOffset - headerBytes : 0;
    }

    void add(LogEntryProto entry) {
        int position = count;
        long begin = endOffset;
        int place = position % EntryRun.LENGTH;
        if (place == 0) {
            runs = withNewRun();
        }
        EntryRun[] all = runs;
        ((RecentRun) all[all.length - 1]).set(place, entry);
        endOffset = begin + LogSegment.fileBytes(entry.getSerializedSize());
        count = position + 1;
    }

    private EntryRun[] withNewRun() {
        EntryRun[] all = Arrays.copyOf(runs, runs.length + 1);
        all[all.length - 1] = new RecentRun(endOffset);
        if (all.length > 2) {
            all[all.length - 3] = older(all[all.length - 3]);
        }
        return all;
    }

    private EntryRun older(EntryRun run) {
        if (!isHeld) {
            return run.released(EntryRun.LENGTH);
        }
        return run instanceof RecentRun recent && recent.isShort() ? PackedRun.of(recent) : run;
    }

    /** Null if it was cut off meanwhile. */
    LogEntryHeader header(int position) {
        EntryRun[] all = runs;
        int run = position / EntryRun.LENGTH;
        return run < all.length ? all[run].header(position % EntryRun.LENGTH) : null;
    }

    /** Null if the heap does not have it. */
    LogEntryProto entry(int position) {
        EntryRun[] all = runs;
        int run = position / EntryRun.LENGTH;
        return run < all.length ? all[run].entry(position % EntryRun.LENGTH) : null;
    }

    /** Keeps only the first entries. Nothing is added after that. */
    void truncate(int rest) {
        if (rest < count) {
            endOffset = runs[rest / EntryRun.LENGTH].offset(rest % EntryRun.LENGTH);
            count = rest;
        }
    }

    /** Drops the contents of the entries, and keeps their terms and offsets. Nothing is added after that. */
    void release() {
        EntryRun[] all = Arrays.copyOf(runs, (count + EntryRun.LENGTH - 1) / EntryRun.LENGTH);
        for (int i = 0; i < all.length; i++) {
            all[i] = all[i].released(Math.min(EntryRun.LENGTH, count - i * EntryRun.LENGTH));
        }
        runs = all;
        isHeld = false;
    }
}
