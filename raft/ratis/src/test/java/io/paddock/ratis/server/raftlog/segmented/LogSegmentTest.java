package io.paddock.ratis.server.raftlog.segmented;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.MetadataProto;
import io.paddock.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.server.raftlog.LogEntryHeader;
import io.paddock.ratis.server.raftlog.RaftLogIOException;
import io.paddock.ratis.server.raftlog.segmented.LogSegment.LogRecord;
import io.paddock.ratis.server.raftlog.segmented.LogSegment.Op;
import io.paddock.ratis.server.storage.RaftStorage;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import io.paddock.ratis.util.SizeInBytes;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a segment with a list of the same entries, and with the file that the log writes. */
class LogSegmentTest {

    private static final long START = 1_000;
    private static final SizeInBytes ENTRY_BYTES_MAX = SizeInBytes.valueOf("1MB");
    private static final int SEGMENT_BYTES = 1 << 23;

    @TempDir
    private Path directory;

    private RaftStorage storage;
    private LogSegment segment;
    private SegmentedRaftLogOutputStream out;
    private final List<LogEntryProto> expected = new ArrayList<>();
    private final long seed = Long.getLong("paddock.seed", 1);
    private final Random random = new Random(seed);

    @BeforeEach
    void open() throws IOException {
        storage = RaftStorage.newBuilder()
                .setDirectory(directory.toFile())
                .setOption(RaftStorage.StartupOption.FORMAT)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf("0"))
                .build();
        storage.initialize();
        segment = LogSegment.newOpenSegment(storage, START, ENTRY_BYTES_MAX, null);
        out = new SegmentedRaftLogOutputStream(
                segment.getFile(), false, SEGMENT_BYTES, 1 << 16, ByteBuffer.allocateDirect(1 << 20));
    }

    @AfterEach
    void close() throws IOException {
        out.close();
        storage.close();
    }

    @Test
    void allEntriesAreFoundWhileTheSegmentGrows() throws IOException {
        assertThat(segment.getLastTermIndex()).isNull();
        assertThat(segment.hasEntries()).isFalse();
        for (int i = 0; i < 50; i++) {
            append(random.nextInt(40));
            assertHoldsWhatIsExpected(segment);
            assertThat(segment.hasCache()).isTrue();
        }
    }

    @Test
    void anEvictedEntryIsReadFromTheFile() throws IOException {
        append(1_000);
        finishFile();
        segment.evictCache();
        assertThat(segment.hasCache()).isFalse();
        assertThat(segment.getTotalCacheSize()).isZero();
        for (LogEntryProto entry : expected) {
            assertThat(segment.getLogRecord(entry.getIndex()).getTermIndex()).isEqualTo(TermIndex.valueOf(entry));
            assertThat(segment.getEntryFromCache(TermIndex.valueOf(entry))).isNull();
        }
        LogEntryProto any = expected.get(random.nextInt(expected.size()));
        assertThat(segment.loadCache(segment.getLogRecord(any.getIndex()))).isEqualTo(any);
        assertHoldsWhatIsExpected(segment);
    }

    @Test
    void aTruncatedSegmentIsReadBeforeAndAfterItsFileIsRenamed() throws IOException {
        append(10);
        finishFile();
        Path earlier = segment.getFile().toPath();
        segment.truncate(START + 8);
        segment.truncate(START + 5);
        expected.subList(5, 10).clear();

        for (Path name : List.of(earlier, segment.getFile().toPath())) {
            Files.move(earlier, name);
            segment.evictCache();

            assertThat(segment.loadCache(segment.getLogRecord(START))).isEqualTo(expected.get(0));
            assertHoldsWhatIsExpected(segment);
        }
    }

    @Test
    void aSegmentIsLoadedFromItsFile() throws IOException {
        append(700);
        out.flush();
        File file = segment.getFile();
        List<LogEntryProto> read = new ArrayList<>();
        LogSegment open = LogSegment.loadSegment(
                storage, file, LogSegmentStartEnd.valueOf(START), ENTRY_BYTES_MAX, false, read::add, null);
        assertThat(read).as("seed %d", seed).isEqualTo(expected);
        assertThat(open.isOpen()).isTrue();
        assertHoldsWhatIsExpected(open);
        assertThat(file).as("room that was made in advance is given back").hasSize(open.getTotalFileSize());

        finishFile();
        for (boolean holdsEntries : new boolean[] {true, false}) {
            LogSegment closed = LogSegment.loadSegment(
                    storage,
                    segment.getFile(),
                    LogSegmentStartEnd.valueOf(START, segment.getEndIndex()),
                    ENTRY_BYTES_MAX,
                    holdsEntries,
                    null,
                    null);
            assertThat(closed.isOpen()).isFalse();
            assertThat(closed.hasCache()).isEqualTo(holdsEntries);
            LogEntryProto last = expected.get(expected.size() - 1);
            assertThat(closed.loadCache(closed.getLogRecord(last.getIndex()))).isEqualTo(last);
            assertHoldsWhatIsExpected(closed);
        }
    }

    @Test
    void anEntryAboveALoweredLimitIsRefusedWithItsCause() throws IOException {
        out.write(entry(START, 1, 5_000));
        out.flush();
        File file = segment.getFile();

        assertThatThrownBy(() -> LogSegment.loadSegment(
                        storage, file, LogSegmentStartEnd.valueOf(START), SizeInBytes.valueOf("1KB"), true, null, null))
                .hasMessageContaining("raise jute.maxbuffer");
        assertThat(file).size().isGreaterThan(5_000);
    }

    @Test
    void aFileWithoutEntriesIsDeleted() throws IOException {
        out.flush();
        assertThat(LogSegment.loadSegment(
                        storage,
                        segment.getFile(),
                        LogSegmentStartEnd.valueOf(START),
                        ENTRY_BYTES_MAX,
                        true,
                        null,
                        null))
                .isNull();
        assertThat(segment.getFile()).doesNotExist();
    }

    @Test
    void aFileWithFewerEntriesThanItsNameDeclaresIsRefused() throws IOException {
        append(10);
        finishFile();
        File file = segment.getFile();
        LogSegmentStartEnd longer = LogSegmentStartEnd.valueOf(START, segment.getEndIndex() + 1);
        assertThatThrownBy(() -> LogSegment.loadSegment(storage, file, longer, ENTRY_BYTES_MAX, true, null, null))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("ends with the entry " + segment.getEndIndex());
        assertThat(file).exists();
    }

    @Test
    void aSegmentCanBeTruncated() throws IOException {
        append(300);
        while (expected.size() > 1) {
            int rest = 1 + random.nextInt(expected.size() - 1);
            LogRecord removed = segment.getLogRecord(START + rest);
            segment.truncate(START + rest);
            expected.subList(rest, expected.size()).clear();
            assertThat(segment.isOpen()).isFalse();
            assertThat(segment.getEntryFromCache(removed.getTermIndex())).isNull();
            assertThat(segment.getLogRecord(START + rest)).isNull();
            assertHoldsWhatIsExpected(segment);
            if (random.nextBoolean()) {
                segment.evictCache();
                assertThat(segment.getTotalFileSize()).isEqualTo(bytes(expected));
                Files.deleteIfExists(segment.getFile().toPath());
                writeFile(segment.getFile(), expected);
                segment.loadCache(segment.getLogRecord(START));
                assertHoldsWhatIsExpected(segment);
            }
        }
        segment.clear();
        assertThat(segment.hasEntries()).isFalse();
        assertThat(segment.getEndIndex()).isEqualTo(START - 1);
    }

    @Test
    void aLookupDoesNotReturnAnEntryOfAnotherTerm() throws IOException {
        append(100);
        TermIndex first = TermIndex.valueOf(expected.get(0));
        assertThat(segment.getEntryFromCache(TermIndex.valueOf(first.getTerm() + 1, first.getIndex())))
                .isNull();
        finishFile();
        segment.evictCache();
        LogRecord stranger = new LogRecord(LogEntryHeader.valueOf(entry(START, 9, 5)));
        assertThatThrownBy(() -> segment.loadCache(stranger)).isInstanceOf(RaftLogIOException.class);
    }

    @Test
    void aGapIsRefused() throws IOException {
        append(3);
        assertThatThrownBy(() -> segment.verifyEntryIndex(START + 4)).hasMessageContaining("expected the entry 1003");
        assertThatThrownBy(() -> segment.appendToOpenSegment(
                        entry(START + 2, 1, 5), Op.WRITE_CACHE_WITHOUT_STATE_MACHINE_CACHE, true))
                .hasMessageContaining("expected the entry 1003");
        segment.close();
        assertThatThrownBy(() -> segment.appendToOpenSegment(
                        entry(START + 3, 1, 5), Op.WRITE_CACHE_WITHOUT_STATE_MACHINE_CACHE, true))
                .hasMessageContaining("to be open");
    }

    @Test
    void aConcurrentReaderFindsEveryAppendedEntry() throws Exception {
        int count = 30_000;
        CompletableFuture<Long> reader = CompletableFuture.supplyAsync(() -> {
            Random choice = new Random(seed);
            long found = 0;
            for (long end = segment.getEndIndex(); end < START + count - 1; end = segment.getEndIndex()) {
                if (end >= START) {
                    long index = end - choice.nextInt((int) Math.min(300, end - START + 1));
                    TermIndex wanted = segment.getLogRecord(index).getTermIndex();
                    assertThat(segment.getEntryFromCache(wanted).getIndex()).isEqualTo(index);
                    found++;
                }
            }
            return found;
        });
        for (int i = 0; i < count; i++) {
            segment.appendToOpenSegment(entry(START + i, 1, 20), Op.WRITE_CACHE_WITHOUT_STATE_MACHINE_CACHE, false);
        }
        assertThat(reader.get()).as("seed %d", seed).isNotNegative();
    }

    /** Appends to the segment, the file and the list. */
    private void append(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            // Some runs of entries are too long to be packed.
            int length = random.nextInt(random.nextInt(100) == 0 ? 200_000 : 400);
            LogEntryProto entry = entry(START + expected.size(), 1 + expected.size() / 500, length);
            segment.appendToOpenSegment(entry, Op.WRITE_CACHE_WITHOUT_STATE_MACHINE_CACHE, true);
            expected.add(entry);
            out.write(entry);
        }
    }

    private void finishFile() throws IOException {
        out.close();
        Path open = segment.getFile().toPath();
        segment.close();
        Files.move(open, segment.getFile().toPath());
        assertThat(segment.getFile()).as("seed %d", seed).hasSize(segment.getTotalFileSize());
    }

    private void assertHoldsWhatIsExpected(LogSegment tested) throws IOException {
        String seeded = "seed " + seed + ", " + expected.size() + " entries";
        assertThat(tested.numOfEntries()).as(seeded).isEqualTo(expected.size());
        assertThat(tested.getEndIndex()).as(seeded).isEqualTo(START + expected.size() - 1);
        assertThat(tested.getTotalFileSize()).as(seeded).isEqualTo(bytes(expected));
        assertThat(tested.getTotalCacheSize())
                .as(seeded)
                .isEqualTo(bytes(expected) - SegmentedRaftLogFormat.getHeaderLength());
        for (LogEntryProto entry : expected) {
            LogRecord record = tested.getLogRecord(entry.getIndex());
            assertThat(record.getTermIndex()).as(seeded).isEqualTo(TermIndex.valueOf(entry));
            assertThat(record.getLogEntryHeader().getLogEntryBodyCase())
                    .as(seeded)
                    .isEqualTo(entry.getLogEntryBodyCase());
            assertThat(tested.getEntryFromCache(record.getTermIndex()))
                    .as(seeded)
                    .isEqualTo(entry);
        }
        assertThat(tested.getLogRecord(START - 1)).as(seeded).isNull();
        assertThat(tested.getLogRecord(START + expected.size())).as(seeded).isNull();
    }

    private static long bytes(List<LogEntryProto> entries) {
        long bytes = SegmentedRaftLogFormat.getHeaderLength();
        for (LogEntryProto entry : entries) {
            bytes += LogSegment.getEntrySize(entry, Op.CHECK_SEGMENT_FILE_FULL);
        }
        return bytes;
    }

    private static void writeFile(File file, List<LogEntryProto> entries) throws IOException {
        try (SegmentedRaftLogOutputStream other = new SegmentedRaftLogOutputStream(
                file, false, SEGMENT_BYTES, 1 << 16, ByteBuffer.allocateDirect(1 << 20))) {
            for (LogEntryProto entry : entries) {
                other.write(entry);
            }
        }
    }

    private LogEntryProto entry(long index, long term, int length) {
        LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
        if (random.nextInt(50) == 0) {
            return entry.setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(index))
                    .build();
        }
        byte[] data = new byte[length];
        random.nextBytes(data);
        return entry.setStateMachineLogEntry(
                        StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(data)))
                .build();
    }
}
