package io.paddock.ratis.server.raftlog.segmented;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.ratis.conf.RaftProperties;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.protocol.RaftGroupMemberId;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.raftlog.RaftLog;
import io.paddock.ratis.server.storage.RaftStorage;
import io.paddock.ratis.util.SizeInBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each term begins a segment. */
@Timeout(120)
final class PendingCutsTest {
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @Test
    void entriesAfterAQueuedTruncationStayOnTheHeap(@TempDir Path directory) throws IOException {
        try (RaftStorage storage = RaftStorage.newBuilder()
                        .setDirectory(directory.toFile())
                        .setOption(RaftStorage.StartupOption.FORMAT)
                        .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                        .build();
                SegmentedRaftLog log = open(storage)) {
            log.append(List.of(entry(1, 0), entry(1, 1), entry(1, 2), entry(2, 3)))
                    .forEach(CompletableFuture::join);
            log.fileLogWorker.addIOTask(new Stall());
            try {
                log.append(List.of(entry(3, 1), entry(4, 2)));
                log.cache.evictCache(null, log.fileLogWorker.getSafeCacheEvictIndex(), RaftLog.INVALID_LOG_INDEX);

                assertThat(log.get(0)).isEqualTo(entry(1, 0));
                assertThat(log.get(1)).isEqualTo(entry(3, 1));
            } finally {
                released.complete(null);
            }
        }
    }

    private static SegmentedRaftLog open(RaftStorage storage) throws IOException {
        storage.initialize();
        SegmentedRaftLog log = SegmentedRaftLog.newBuilder()
                .setMemberId(RaftGroupMemberId.valueOf(RaftPeerId.valueOf("1"), RaftGroupId.emptyGroupId()))
                .setStorage(storage)
                .setProperties(new RaftProperties())
                .build();
        log.open(RaftLog.INVALID_LOG_INDEX, entry -> {});
        return log;
    }

    private static LogEntryProto entry(long term, long index) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance())
                .build();
    }

    private final class Stall extends SegmentedRaftLog.Task {
        @Override
        void execute() {
            released.join();
        }

        @Override
        long getEndIndex() {
            return Long.MAX_VALUE;
        }
    }
}
