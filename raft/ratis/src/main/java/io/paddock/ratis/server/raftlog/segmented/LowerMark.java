package io.paddock.ratis.server.raftlog.segmented;

import java.io.IOException;

/** Lowers {@link FlushMark#ENTRY} before a truncation. The writer has flushed all earlier entries by then. */
final class LowerMark extends SegmentedRaftLog.Task {
    private final SegmentedRaftLogWorker writer;
    private final long lastKept;

    LowerMark(SegmentedRaftLogWorker writer, long lastKept) {
        this.writer = writer;
        this.lastKept = lastKept;
    }

    @Override
    void execute() throws IOException {
        FlushMark.ENTRY.store(writer.storage.getStorageDir().getCurrentDir().toPath(), lastKept);
    }

    @Override
    void failed(IOException failure) {
        writer.stateMachine.event().notifyLogFailed(failure, null);
        super.failed(failure);
    }

    /** The writer ignores the failure of a task for an index that it has passed. */
    @Override
    long getEndIndex() {
        return Long.MAX_VALUE;
    }
}
