package io.paddock.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.ratis.conf.RaftProperties;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.protocol.RaftGroupMemberId;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.RaftServerConfigKeys;
import io.paddock.ratis.server.raftlog.segmented.SegmentedRaftLog;
import io.paddock.ratis.server.storage.RaftStorage;
import io.paddock.ratis.statemachine.impl.BaseStateMachine;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import io.paddock.ratis.util.SizeInBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A log whose flushes block until the test releases them. */
@Timeout(60)
final class FlushedAppendTest {

    @TempDir
    private Path directory;

    private final SlowDisk disk = new SlowDisk();
    private RaftStorage storage;
    private SegmentedRaftLog log;

    /** A state machine for which the log waits in each flush, before its own. */
    private static final class SlowDisk extends BaseStateMachine {
        private volatile CompletableFuture<Void> flushed = CompletableFuture.completedFuture(null);
        private volatile CompletableFuture<Void> isFlushing = new CompletableFuture<>();

        @Override
        public CompletableFuture<Void> flush(long index) {
            // The test replaces this future as soon as it is notified.
            CompletableFuture<Void> current = flushed;
            isFlushing.complete(null);
            return current;
        }

        void hold() {
            flushed = new CompletableFuture<>();
            isFlushing = new CompletableFuture<>();
        }

        /** Ends this flush and holds the next one. */
        void holdNext() {
            CompletableFuture<Void> current = flushed;
            hold();
            current.complete(null);
        }

        void awaitFlush() throws Exception {
            isFlushing.get(30, TimeUnit.SECONDS);
        }

        void release() {
            flushed.complete(null);
        }
    }

    @BeforeEach
    void open() throws IOException {
        storage = RaftStorage.newBuilder()
                .setDirectory(directory.toFile())
                .setOption(RaftStorage.StartupOption.FORMAT)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf("0"))
                .build();
        storage.initialize();
        RaftProperties properties = new RaftProperties();
        properties.set(RaftServerConfigKeys.Log.WRITE_BUFFER_SIZE_KEY, "256KB");
        properties.set(RaftServerConfigKeys.Log.Appender.BUFFER_BYTE_LIMIT_KEY, "128KB");
        log = SegmentedRaftLog.newBuilder()
                .setMemberId(RaftGroupMemberId.valueOf(RaftPeerId.valueOf("1"), RaftGroupId.randomId()))
                .setStateMachine(disk)
                .setStorage(storage)
                .setProperties(properties)
                .build();
        log.open(-1, null);
    }

    @AfterEach
    void close() throws IOException {
        disk.release();
        if (log.isOpened()) {
            log.close();
        }
    }

    @Test
    void entriesAfterAConflictAreAnsweredOnceFlushed() throws Exception {
        append(1, 0, 7).get(30, TimeUnit.SECONDS);
        disk.hold();
        var _ = append(1, 8, 8);
        disk.awaitFlush();
        CompletableFuture<Void> answer = append(2, 3, 3);
        // Makes the writer flush both entries of the new term together.
        CompletableFuture<Void> next = append(2, 4, 4);

        disk.holdNext();

        assertIsAnsweredAfterTheFlush(answer);
        next.get(30, TimeUnit.SECONDS);
    }

    @Test
    void entriesAfterAConflictDoNotCountAsFlushedWhileTheWriterIsBehind() throws Exception {
        append(1, 0, 7).get(30, TimeUnit.SECONDS);
        disk.hold();
        var _ = append(1, 8, 8);
        disk.awaitFlush();

        CompletableFuture<Void> answer = append(2, 3, 4);

        assertThat(log.getFlushIndex()).isEqualTo(2);
        disk.release();
        answer.get(30, TimeUnit.SECONDS);
        assertThat(log.getFlushIndex()).isEqualTo(4);
    }

    @Test
    void entriesThatAreSentAgainAreAnsweredOnceFlushed() throws Exception {
        disk.hold();
        CompletableFuture<Void> first = append(1, 0, 2);

        CompletableFuture<Void> second = append(1, 0, 2);

        assertIsAnsweredAfterTheFlush(second);
        first.get(30, TimeUnit.SECONDS);
    }

    /** Ratis waits three seconds, and then closes the file that its writer still uses. */
    @Test
    void closingTheLogWaitsForASlowFlush() throws Exception {
        disk.hold();
        CompletableFuture<Void> answer = append(1, 0, 0);
        disk.awaitFlush();
        FutureTask<Void> closing = new FutureTask<>(() -> {
            log.close();
            return null;
        });

        new Thread(closing, "closing").start();

        assertThatThrownBy(() -> closing.get(4, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        disk.release();
        closing.get(30, TimeUnit.SECONDS);
        answer.get(30, TimeUnit.SECONDS);
    }

    private void assertIsAnsweredAfterTheFlush(CompletableFuture<Void> answer) throws Exception {
        disk.awaitFlush();
        assertThat(answer).isNotDone();

        disk.release();
        answer.get(30, TimeUnit.SECONDS);
    }

    /** Returns the result for which a follower waits before it answers. */
    private CompletableFuture<Void> append(long term, long first, long last) {
        List<LogEntryProto> entries = LongStream.rangeClosed(first, last)
                .mapToObj(index -> LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(index)
                        .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                                .setClientId(ByteString.copyFrom(new byte[16]))
                                .setLogData(ByteString.copyFromUtf8("entry")))
                        .build())
                .toList();
        return CompletableFuture.allOf(log.append(entries).toArray(CompletableFuture[]::new));
    }
}
