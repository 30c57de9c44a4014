package io.paddock.ratis.server.raftlog.segmented;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * Records how much of the open segment is flushed, so that a start can distinguish damage from a write that a crash has
 * interrupted. Ratis has no such class. See docs/internals/formats.md.
 *
 * <p>The mark may be too low, but never too high. It rises after the flush, without a flush of its own, so a power loss
 * can leave an older one. It falls only when a segment is opened, and is flushed before the segment changes.
 *
 * <p>Owned by the thread that writes the log.
 */
public final class FlushMark implements Closeable {

    private static final String FILE = "flushed";
    private static final int BYTES = Long.BYTES + Integer.BYTES;

    private final Path segment;
    private final FileChannel channel;
    private long marked = -1;

    private FlushMark(Path segment, FileChannel channel) {
        this.segment = segment;
        this.channel = channel;
    }

    /** Replaces the mark on disk with one for the start of this segment, because a longer file may have had its name. */
    static FlushMark begin(Path segment) throws IOException {
        FileChannel channel =
                FileChannel.open(segment.resolveSibling(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FlushMark mark = new FlushMark(segment, channel);
        try {
            mark.set(0);
            channel.truncate(BYTES);
            channel.force(false);
            return mark;
        } catch (IOException failed) {
            try (mark) {
                throw failed;
            }
        }
    }

    /** Returns how many bytes of an open segment are known to be flushed; 0 if the mark is missing, damaged or another segment's. */
    public static long of(Path segment) throws IOException {
        Path file = segment.resolveSibling(FILE);
        ByteBuffer stored = ByteBuffer.wrap(Files.notExists(file) ? new byte[0] : Files.readAllBytes(file));
        return stored.remaining() == BYTES && stored.equals(encode(segment, stored.getLong(0))) ? stored.getLong(0) : 0;
    }

    /** Records that the segment is on disk up to {@code length}. */
    void set(long length) throws IOException {
        if (length != marked) {
            ByteBuffer bytes = encode(segment, length);
            while (bytes.hasRemaining()) {
                channel.write(bytes, bytes.position());
            }
            marked = length;
        }
    }

    private static ByteBuffer encode(Path segment, long length) {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(length);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.array(), 0, Long.BYTES);
        checksum.update(String.valueOf(segment.getFileName()).getBytes(StandardCharsets.US_ASCII));
        return bytes.putInt((int) checksum.getValue()).flip();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
