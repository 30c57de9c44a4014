package io.paddock.ratis.server.raftlog.segmented;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import io.paddock.ratis.util.SizeInBytes;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes segments with our class, and reads them with Ratis' own. */
class SegmentedRaftLogOutputStreamTest {
    private static final int HEADER_BYTES = 8;
    private static final int SEGMENT_BYTES = 10_000;
    private static final int PREALLOCATED_BYTES = 4_000;
    private static final int BUFFER_BYTES = 20_000;

    @TempDir
    private Path directory;

    private File file;

    @BeforeEach
    void chooseFile() {
        file = directory.resolve("log_inprogress_0").toFile();
    }

    @Test
    void writtenAndAppendedEntriesAreReadBack() throws IOException {
        List<LogEntryProto> entries =
                IntStream.range(0, 20).mapToObj(i -> entry(i, i * 10)).toList();
        try (SegmentedRaftLogOutputStream out = open(false)) {
            for (LogEntryProto entry : entries.subList(0, 12)) {
                out.write(entry);
            }
            out.flush();
            assertThat(read()).isEqualTo(entries.subList(0, 12));
        }
        try (SegmentedRaftLogOutputStream out = open(true)) {
            for (LogEntryProto entry : entries.subList(12, 20)) {
                out.write(entry);
            }
        }
        assertThat(read()).isEqualTo(entries);
    }

    @Test
    void spaceForShortEntriesIsPreallocatedWithinTheSegmentAndReleased() throws IOException {
        try (SegmentedRaftLogOutputStream out = open(false)) {
            assertThat(file.length()).isEqualTo(HEADER_BYTES);
            write(out, entry(0, 100));
            assertThat(file.length()).isEqualTo(HEADER_BYTES + PREALLOCATED_BYTES);
            write(out, entry(1, 5_000));
            long afterLong = file.length();
            assertThat(afterLong).as("no room for others").isBetween(5_108L, 5_200L);
            write(out, entry(2, 1_000));
            assertThat(file.length()).isEqualTo(afterLong + PREALLOCATED_BYTES);
            write(out, entry(3, 2_500));
            write(out, entry(4, 600));
            assertThat(file.length()).isEqualTo(SEGMENT_BYTES);
            assertThat(read()).hasSize(5);
        }
        assertThat(file.length()).isBetween(9_208L, 9_400L);
    }

    @Test
    void noSpaceIsPreallocatedForLongEntries() throws IOException {
        int length = 300_000;
        ByteBuffer buffer = ByteBuffer.allocateDirect(2 * length);
        try (SegmentedRaftLogOutputStream out =
                new SegmentedRaftLogOutputStream(file, false, 3L * length, length, buffer)) {
            write(out, entry(0, length));
            write(out, entry(1, length));
            assertThat(file.length()).isBetween(2L * length, 2L * length + 200);
        }
    }

    @Test
    void anEntryMayExceedTheRestOfTheSegment() throws IOException {
        try (SegmentedRaftLogOutputStream out = open(false)) {
            write(out, entry(0, 15_000));
            assertThat(read()).containsExactly(entry(0, 15_000));
        }
    }

    @Test
    void theChecksumRevealsADamagedEntry() throws IOException {
        try (SegmentedRaftLogOutputStream out = open(false)) {
            write(out, entry(0, 100));
        }
        try (RandomAccessFile damaged = new RandomAccessFile(file, "rw")) {
            damaged.seek(60);
            damaged.write(7);
        }
        assertThatThrownBy(this::read).isInstanceOf(IOException.class).hasMessageContaining("checksum");
    }

    @Test
    void theMarkFollowsFlushes() throws IOException {
        try (SegmentedRaftLogOutputStream out = open(false)) {
            write(out, entry(7, 100));
            out.write(entry(8, 100));
            assertThat(FlushMark.ENTRY.in(directory)).isEqualTo(7);
        }
        FlushMark.VOTE.raise(directory, 5);
        FlushMark.MEMBERS.raise(directory, 3);
        assertThat(HexFormat.of().formatHex(Files.readAllBytes(directory.resolve("flushed"))))
                .isEqualTo("000000000000000826f1ab1b000000000000000514a6120b00000000000000036e39b0cd");
    }

    @Test
    void theMarkOfAnEarlierReleaseCountsAsNone() throws IOException {
        Files.write(directory.resolve("flushed"), HexFormat.of().parseHex("00000000000000779b8496b3"));
        for (FlushMark mark : FlushMark.values()) {
            assertThat(mark.in(directory)).isEqualTo(FlushMark.NONE);
        }
    }

    private static void write(SegmentedRaftLogOutputStream out, LogEntryProto entry) throws IOException {
        out.write(entry);
        out.flush();
    }

    private SegmentedRaftLogOutputStream open(boolean append) throws IOException {
        return new SegmentedRaftLogOutputStream(
                file, append, SEGMENT_BYTES, PREALLOCATED_BYTES, ByteBuffer.allocateDirect(BUFFER_BYTES));
    }

    private List<LogEntryProto> read() throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        try (SegmentedRaftLogInputStream in = new SegmentedRaftLogInputStream(
                file, LogSegmentStartEnd.valueOf(0), SizeInBytes.valueOf(BUFFER_BYTES), null)) {
            for (LogEntryProto entry = in.nextEntry(); entry != null; entry = in.nextEntry()) {
                entries.add(entry);
            }
        }
        return entries;
    }

    private static LogEntryProto entry(long index, int length) {
        byte[] data = new byte[length];
        Arrays.fill(data, (byte) (index + 1));
        return LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(data)))
                .build();
    }
}
