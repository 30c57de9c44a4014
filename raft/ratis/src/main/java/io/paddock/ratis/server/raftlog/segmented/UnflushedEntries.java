package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.server.raftlog.RaftLog;

/** Finds out whether entries wait for the disk. Ratis needs the log's lock for that, which a stalled append may hold. */
public final class UnflushedEntries {
    private UnflushedEntries() {}

    /** Whether the log has entries that are not flushed. */
    public static boolean areIn(RaftLog log) {
        SegmentedRaftLogCache cache = ((SegmentedRaftLog) log).cache;
        // Read once, unlike in the cache's getEndIndex: an append may close the segment meanwhile.
        LogSegment open = cache.getOpenSegment();
        long last = open == null ? cache.getLastIndexInClosedSegments() : open.getEndIndex();
        return last > log.getFlushIndex();
    }
}
