package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.raftlog.LogEntryHeader;

/** Recent entries, which are not packed yet. */
final class RecentRun implements EntryRun {

    /** Longer runs are not packed: they have few objects for their bytes, and copying them would be slow. */
    private static final long SHORT_BYTES_MAX = 1 << 16;

    private final long offset;
    private final LogEntryProto[] entries = new LogEntryProto[LENGTH];
    private final LogEntryHeader[] headers = new LogEntryHeader[LENGTH];

    /** @param offset where the first begins in the file */
    RecentRun(long offset) {
        this.offset = offset;
    }

    void set(int place, LogEntryProto entry) {
        entries[place] = entry;
        headers[place] = LogEntryHeader.valueOf(entry);
    }

    /** Whether a full run is worth packing. */
    boolean isShort() {
        return offset(LENGTH) - offset <= SHORT_BYTES_MAX;
    }

    @Override
    public LogEntryHeader header(int place) {
        return headers[place];
    }

    @Override
    public LogEntryProto entry(int place) {
        return entries[place];
    }

    @Override
    public long offset(int place) {
        long end = offset;
        for (int i = 0; i < place; i++) {
            end += LogSegment.fileBytes(entries[i].getSerializedSize());
        }
        return end;
    }

    @Override
    public EntryRun released(int count) {
        return PackedRun.withoutEntries(this, count);
    }
}
