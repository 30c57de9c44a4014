package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.server.raftlog.segmented.SegmentedRaftLogCache.TruncationSegments;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Completes an append once all its entries are flushed. A leader counts them as replicated then.
 *
 * <p>Ratis does so only for entries with a higher index than any before: not after a conflict has cut the log, nor for entries that the leader sends again
 * before the first flush has ended.
 */
final class FlushedAppend {
    private FlushedAppend() {}

    static List<CompletableFuture<Long>> appendImpl(SegmentedRaftLog log, List<LogEntryProto> entries) {
        List<CompletableFuture<Long>> written = log.appendImpl$ratis(entries);
        if (!written.isEmpty() || entries.isEmpty()) {
            return written;
        }
        // All are in the log already. Its writer flushes before it turns to a task that is no entry.
        return List.of(log.fileLogWorker.addIOTask(new EmptyTask()).getFuture());
    }

    /** Entries after the truncation count as not flushed, even if earlier ones with the same indices were. */
    static SegmentedRaftLog.Task truncate(SegmentedRaftLogWorker writer, TruncationSegments segments, long index) {
        writer.addIOTask(new LowerMark(writer, index - 1));
        SegmentedRaftLog.Task cut = writer.truncate$ratis(segments, index);
        writer.pendingCuts.add(cut, index);
        CompletableFuture<Void> _ =
                cut.getFuture().thenRun(() -> writer.writeTasks.updateIndex(writer.getFlushIndex()));
        return cut;
    }
}
