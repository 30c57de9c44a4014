package io.paddock.server.ensemble.replica;

import io.paddock.raft.DeviceReader;
import io.paddock.raft.DurableFiles;
import io.paddock.server.process.SystemErrors;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers across the death of the process which entry it was applying. The JVM ends at once when its heap is used up,
 * so the index must be in a file before. The file is never fsynced, because the entry is not the cause of a crash of the
 * machine.
 *
 * <p>Only entries that were in the log at the start are marked. An entry that kills every start is among them, and a
 * server that has replayed its log never waits for this file.
 *
 * <p>Owned by the apply thread, except for {@link #markUpTo}.
 */
final class ApplyMarker implements AutoCloseable {
    /*
     * Four longs: the version, the entry in progress, the entry at which the last process died, and how many died there.
     * An entry is stored as its index plus one, so that zeros mean none.
     *
     * A mapped file would be quicker, but a store to it stops the whole JVM while its volume is frozen. A FileChannel
     * would close when Ratis interrupts the apply thread.
     */

    private static final Logger LOG = LoggerFactory.getLogger(ApplyMarker.class);
    private static final long VERSION = 1;
    private static final int CURRENT = Long.BYTES;
    private static final int FAILED = 2 * Long.BYTES;
    private static final int FAILURES = 3 * Long.BYTES;
    private static final int BYTES = 4 * Long.BYTES;

    private final Path path;
    private final byte[] bytes;
    private final ByteBuffer marks;
    private volatile long lastIndex = Long.MAX_VALUE;
    private Optional<RandomAccessFile> file = Optional.empty();
    private boolean hasFailed;

    private ApplyMarker(Path path, byte[] bytes) {
        this.path = path;
        this.bytes = bytes;
        this.marks = ByteBuffer.wrap(bytes);
    }

    /** Reads or creates the file, and counts a failure if the last process ended within an entry. */
    static ApplyMarker open(Path path) {
        try {
            return read(path);
        } catch (IOException failed) {
            LOG.warn(
                    "cannot record the entry in progress in {}: {} (delete that file, and restart the server)",
                    path,
                    SystemErrors.explain(failed));
            ApplyMarker unusable = new ApplyMarker(path, new byte[BYTES]);
            unusable.hasFailed = true;
            return unusable;
        }
    }

    private static ApplyMarker read(Path path) throws IOException {
        byte[] stored = DurableFiles.exists(path) ? DeviceReader.readOrZeros(path) : new byte[0];
        byte[] bytes = Arrays.copyOf(stored, BYTES);
        ByteBuffer marks = ByteBuffer.wrap(bytes);
        long current = marks.getLong(CURRENT);
        if (marks.getLong(0) != VERSION) {
            // A write in place would fail at a bad sector.
            Files.deleteIfExists(path);
            marks.putLong(FAILED, 0).putLong(0, VERSION);
        } else if (current != 0) {
            marks.putLong(FAILURES, current == marks.getLong(FAILED) ? marks.getLong(FAILURES) + 1 : 1);
            marks.putLong(FAILED, current);
        }
        marks.putLong(CURRENT, 0);
        try (RandomAccessFile out = new RandomAccessFile(path.toFile(), "rw")) {
            out.write(bytes);
        }
        return new ApplyMarker(path, bytes);
    }

    /** Leaves later entries than this one unmarked. Any thread. */
    void markUpTo(long index) {
        lastIndex = index;
    }

    /** Marks an entry as in progress. Returns how many processes in a row are known to have died at it. */
    long begin(long index) {
        boolean hasKilled = marks.getLong(FAILED) == index + 1;
        if (index <= lastIndex || hasKilled) {
            marks.putLong(CURRENT, index + 1);
            write();
        }
        return hasKilled ? marks.getLong(FAILURES) : 0;
    }

    /** Marks the entry in progress as applied. */
    void end() {
        if (marks.getLong(CURRENT) == 0) {
            return;
        }
        if (marks.getLong(FAILED) == marks.getLong(CURRENT)) {
            marks.putLong(FAILED, 0);
        }
        marks.putLong(CURRENT, 0);
        write();
    }

    /** A full disk must not stop a server for the sake of a diagnosis. */
    private void write() {
        if (hasFailed) {
            return;
        }
        try {
            if (file.isEmpty()) {
                file = Optional.of(new RandomAccessFile(path.toFile(), "rw"));
            }
            file.get().seek(0);
            file.get().write(bytes);
        } catch (IOException failed) {
            hasFailed = true;
            LOG.info("cannot record the entry in progress in {}: {}", path, failed.toString());
        }
    }

    /** Closes the file, after the apply thread has ended. */
    @Override
    public void close() {
        try {
            if (file.isPresent()) {
                file.get().close();
            }
        } catch (IOException failed) {
            LOG.debug("cannot close {}", path, failed);
        }
    }
}
