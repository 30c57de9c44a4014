package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.server.raftlog.RaftLog;

/** Ends a segment before it is full, because only whole segments are purged. */
public final class SegmentEnd {
    private SegmentEnd() {}

    /** Lets the next entry of this log begin another segment. Any thread. */
    public static void request(RaftLog log) {
        LogSegment open = ((SegmentedRaftLog) log).getRaftLogCache().getOpenSegment();
        if (open != null) {
            open.markFull();
        }
    }
}
