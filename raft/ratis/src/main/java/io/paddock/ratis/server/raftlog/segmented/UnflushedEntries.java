package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.server.raftlog.RaftLog;

/** Finds out whether entries wait for the disk. Ratis needs the log's lock for that, which a stalled append may hold. */
public final class UnflushedEntries {
    private UnflushedEntries() {}

    /** Returns the last entry of the log, flushed or not. */
    public static long lastIndexOf(RaftLog log) {
        SegmentedRaftLogCache cache = ((SegmentedRaftLog) log).cache;
        // Read once, unlike in the cache's getEndIndex: an append may close the segment meanwhile.
        LogSegment open = cache.getOpenSegment();
        return open == null ? cache.getLastIndexInClosedSegments() : open.getEndIndex();
    }
}
