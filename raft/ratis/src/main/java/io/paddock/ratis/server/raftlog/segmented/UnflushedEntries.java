package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.server.raftlog.RaftLog;

/** Finds out whether entries wait for the disk. Ratis needs the log's lock for that, which a stalled append may hold. */
public final class UnflushedEntries {
    private UnflushedEntries() {}

    /** Whether the log has entries that are not flushed. */
    public static boolean areIn(RaftLog log) {
        return ((SegmentedRaftLog) log).cache.getEndIndex() > log.getFlushIndex();
    }
}
