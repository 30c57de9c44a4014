package io.paddock.ratis.server.raftlog.segmented;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * The numbers in the file {@code flushed}, which record how far the other files of the log's directory are fsynced. They
 * reveal a file that is missing, too short or outdated. Ratis has no such class. See docs/internals/formats.md.
 *
 * <p>A mark may be too low, but never too high. It rises after the fsync, usually without one of its own, so a power
 * loss can leave an older one. It falls durably before its file does. Each mark has one writer at a time.
 */
public enum FlushMark {
    /** The index of the last entry. */
    ENTRY(0),
    /** Twice the term, plus one after a vote in it. */
    VOTE(1),
    /** The index in the membership file. */
    MEMBERS(2);

    /** The value of a mark that is missing or corrupt. */
    public static final long NONE = -1;

    private static final String FILE = "flushed";
    private static final int BYTES = Long.BYTES + Integer.BYTES;

    private final int slot;

    FlushMark(int slot) {
        this.slot = slot;
    }

    /** Returns the value in the log's directory, or {@link #NONE}. */
    public long in(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        ByteBuffer all = ByteBuffer.wrap(Files.notExists(file) ? new byte[0] : Files.readAllBytes(file));
        if (all.remaining() < (slot + 1) * BYTES) {
            return NONE;
        }
        ByteBuffer stored = all.slice(slot * BYTES, BYTES);
        return stored.equals(encode(stored.getLong(0))) ? stored.getLong(0) : NONE;
    }

    /** Records a value that is on disk. */
    public void raise(Path directory, long value) throws IOException {
        try (FileChannel channel = open(directory)) {
            write(channel, value);
        }
    }

    /** Records a value so that it survives a power loss. */
    public void store(Path directory, long value) throws IOException {
        try (FileChannel channel = open(directory)) {
            write(channel, value);
            channel.force(false);
        }
    }

    static FileChannel open(Path directory) throws IOException {
        return FileChannel.open(directory.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    void write(FileChannel channel, long value) throws IOException {
        ByteBuffer bytes = encode(value);
        while (bytes.hasRemaining()) {
            channel.write(bytes, (long) slot * BYTES + bytes.position());
        }
    }

    private ByteBuffer encode(long value) {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(value);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.array(), 0, Long.BYTES);
        checksum.update(slot);
        return bytes.putInt((int) checksum.getValue()).flip();
    }
}
