package io.paddock.ratis.server.raftlog.segmented;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Does not count entries as flushed that follow a truncation which the log's writer has not carried out yet. Until then
 * Ratis reports the flush of the entries that they replace, and a server that is elected meanwhile would count its own
 * copy of entries that it has not written.
 */
final class PendingCuts {

    /** Nearly always empty. */
    private final Queue<Cut> cuts = new ConcurrentLinkedQueue<>();

    private record Cut(SegmentedRaftLog.Task task, long index) {}

    /** Called before any entry from {@code index} on is appended again. */
    void add(SegmentedRaftLog.Task task, long index) {
        cuts.add(new Cut(task, index));
    }

    static long getFlushIndex(SegmentedRaftLogWorker writer) {
        long last = writer.pendingCuts.lastKeptIndex();
        // Read last: a truncation lowers the index before it is done.
        return Math.min(last, writer.getFlushIndex$ratis());
    }

    /** The heap has the only copy of those entries, so they must not be evicted either. */
    static long getSafeCacheEvictIndex(SegmentedRaftLogWorker writer) {
        long last = writer.pendingCuts.lastKeptIndex();
        return Math.min(last, writer.getSafeCacheEvictIndex$ratis());
    }

    private long lastKeptIndex() {
        long last = Long.MAX_VALUE;
        if (!cuts.isEmpty()) {
            cuts.removeIf(cut -> cut.task().getFuture().isDone());
            for (Cut cut : cuts) {
                last = Math.min(last, cut.index() - 1);
            }
        }
        return last;
    }
}
