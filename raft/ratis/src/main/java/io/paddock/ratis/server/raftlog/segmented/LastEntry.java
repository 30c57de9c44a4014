package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.server.raftlog.RaftLog;

/** Finds the end of the log, for which Ratis takes two fair locks, about twenty times for each entry. */
public final class LastEntry {

    private LastEntry() {}

    /** Takes no lock while the open segment has an entry. Only for a leader, whose log is never cut. */
    public static long nextIndexOfLeader(RaftLog log) {
        LogSegment open = ((SegmentedRaftLog) log).cache.getOpenSegment();
        return open != null && open.hasEntries() ? open.getEndIndex() + 1 : log.getNextIndex();
    }

    /** The caller has the log's lock. The second one guards only the closed segments. */
    static TermIndex inOpenSegmentFirst(SegmentedRaftLogCache cache) {
        LogSegment open = cache.getOpenSegment();
        TermIndex last = open == null ? null : open.getLastTermIndex();
        return last == null ? cache.getLastTermIndex() : last;
    }
}
