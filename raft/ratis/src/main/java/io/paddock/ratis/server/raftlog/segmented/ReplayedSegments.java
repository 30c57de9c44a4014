package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Lets a restarted server evict the segments that it has replayed. Ratis keeps all after the snapshot on the heap until it
 * closes another segment, although their files are complete.
 */
final class ReplayedSegments {

    private ReplayedSegments() {}

    static void openImpl(SegmentedRaftLog log, long snapshotIndex, Consumer<LogEntryProto> consumer)
            throws IOException {
        log.openImpl$ratis(snapshotIndex, consumer);
        log.fileLogWorker.safeCacheEvictIndex.updateToMax(log.cache.getLastIndexInClosedSegments(), unlogged -> {});
    }
}
