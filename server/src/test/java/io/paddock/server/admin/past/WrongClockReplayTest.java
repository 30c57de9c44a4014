package io.paddock.server.admin.past;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.command.Batch;
import io.paddock.command.Command;
import io.paddock.command.CommandCodec;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EntryCodec;
import io.paddock.command.Request;
import io.paddock.past.Moment;
import io.paddock.past.PastQuery;
import io.paddock.past.PastRecord;
import io.paddock.server.ensemble.leader.Present;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.past.PastFiles;
import io.paddock.session.Owner;
import io.paddock.tree.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays a log with writes 50, 40, 30, 20 and 10 minutes ago. For the third one, the clock was eight hours ahead. */
final class WrongClockReplayTest {
    private static final long SESSION = 5;
    private static final long SESSION_ZXID = 0x1_0000_0001L;

    @TempDir
    private Path directory;

    private final long nowMs = System.currentTimeMillis();
    private final ByteArrayOutputStream segment = new ByteArrayOutputStream();
    private int entries;

    @ParameterizedTest
    @ValueSource(ints = {7, 8})
    void aMomentBeforeAJumpOfUnknownSizeIsRejected(int format) throws Exception {
        PastFiles files = write(format);

        assertThatThrownBy(() -> zxidAt(files, 25))
                .isInstanceOf(QueryRejectedException.class)
                .hasMessageContaining("choose a zxid from 0x100000003 to 0x100000004");
    }

    @Test
    void aMomentAfterTheCorrectionIsResolved() throws Exception {
        assertThat(zxidAt(write(8), 15)).isEqualTo(SESSION_ZXID + 4);
    }

    @Test
    void aListThatMayHaveChangesFromOutsideItsPeriodIsRejected() throws Exception {
        PastFiles files = write(8);

        assertThatThrownBy(() -> changes(files, ago(25), Moment.END, 0))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("choose a zxid from 0x100000003 to 0x100000004");
        assertThatThrownBy(() -> changes(files, Moment.BEGINNING, ago(25), 0))
                .hasMessageContaining("choose a zxid from 0x100000003 to 0x100000004");
    }

    @Test
    void theNewestChangesAreListedIfTheyCertainlyBelongToThePeriod() throws Exception {
        assertThat(changes(write(8), ago(25), Moment.END, 2)).containsExactly(SESSION_ZXID + 4, SESSION_ZXID + 5);
    }

    @Test
    void theLogOfAStoppedServerDoesNotEndAtATimeFromTheFuture() throws Exception {
        assertThat(changes(write(8), Moment.ofZxid(SESSION_ZXID + 1), ago(15), 0))
                .containsExactly(SESSION_ZXID + 2, SESSION_ZXID + 3, SESSION_ZXID + 4);
    }

    private List<Long> changes(PastFiles files, Moment since, Moment until, int last)
            throws IOException, InterruptedException {
        List<Long> zxids = new ArrayList<>();
        String remark = Replay.offline(
                files,
                new PastQuery(PastQuery.Kind.LOG, "/", since, until, last),
                scratch(),
                record -> zxids.add(((PastRecord.Changed) record).zxid()));
        assertThat(remark).isEmpty();
        return zxids;
    }

    private long zxidAt(PastFiles files, int minutesAgo) throws IOException, InterruptedException {
        Path scratch = scratch();
        DataDirectory work = new DataDirectory(scratch, scratch);
        PastQuery query = new PastQuery(PastQuery.Kind.ZNODE, "/", ago(minutesAgo));
        return new Replay(files, query, Viewer.UNRESTRICTED, Optional.empty(), percent -> {})
                .resolve(files.linkBase(Moment.BEGINNING, work.store(1)), work, Present.at(nowMs))
                .query()
                .at()
                .value();
    }

    private Path scratch() throws IOException {
        return Files.createTempDirectory(directory, "scratch");
    }

    private Moment ago(int minutes) {
        return Moment.ofTime(nowMs - TimeUnit.MINUTES.toMillis(minutes));
    }

    private PastFiles write(int format) throws IOException {
        segment.writeBytes("RaftLog1".getBytes(StandardCharsets.US_ASCII));
        List<byte[]> formats = new ArrayList<>();
        for (int next = 2; next <= format; next++) {
            formats.add(ControlCodec.encode(new ControlRecord.SetFormat(next)));
        }
        append(60, formats);
        append(60, new Command.CreateSession(Bytes.of(new byte[16]), 30_000));
        for (int minutesAgo : List.of(50, 40, 30 - 8 * 60, 20, 10)) {
            append(minutesAgo, new Command.SetData("/", Bytes.EMPTY, -1));
        }
        Path log = Files.createDirectories(directory.resolve("log"));
        Files.write(log.resolve("log_inprogress_0"), segment.toByteArray());
        return PastFiles.in(new DataDirectory(directory, directory), log);
    }

    private void append(int minutesAgo, Command command) {
        Request request = new Request(SESSION, new Owner(1, 1), List.of(), command);
        append(minutesAgo, List.of(CommandCodec.encodeBatch(new Batch(1, 1, entries, false, List.of(request)))));
    }

    /** A record of Ratis: a protocol buffer with term, index and data, whose lengths all fit into one byte here. */
    private void append(int minutesAgo, List<byte[]> batches) {
        byte[] data = EntryCodec.encodeEntry(ago(minutesAgo).value(), batches);
        int length = data.length;
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        List.of(length + 8, 0x08, 1, 0x10, entries++, 0x1a, length + 2, 0x0a, length)
                .forEach(record::write);
        record.writeBytes(data);
        CRC32C checksum = new CRC32C();
        checksum.update(record.toByteArray());
        segment.writeBytes(record.toByteArray());
        segment.writeBytes(ByteBuffer.allocate(Integer.BYTES)
                .putInt((int) checksum.getValue())
                .array());
    }
}
