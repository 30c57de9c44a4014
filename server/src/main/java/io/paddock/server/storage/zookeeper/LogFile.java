package io.paddock.server.storage.zookeeper;

import io.paddock.tree.Bytes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.Adler32;

/**
 * Reads a {@code log.ZXID} that ZooKeeper may still be writing. Each record has a checksum, a length, and an end mark. Zeros
 * or an incomplete record follow the last one. Not thread-safe.
 */
final class LogFile implements Closeable {
    /** ZKLG. */
    private static final int MAGIC = 0x5a4b4c47;

    private static final int FILE_HEADER_BYTES = 16;
    private static final int PREFIX_BYTES = Long.BYTES + Integer.BYTES;
    private static final byte END_OF_RECORD = 'B';
    private static final int WINDOW_BYTES = 64 << 10;
    /** Two of the longest records that ZooKeeper writes by default. */
    private static final int SEARCH_BYTES = 4 << 20;

    private final Path path;
    private final Optional<Object> identity;
    private final FileChannel channel;
    private ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
    private long windowOffset;
    private long offset = FILE_HEADER_BYTES;
    private boolean hasHeader;

    /** The offset and the checksum of the last record, or 0. */
    private long lastOffset;

    private long lastChecksum;

    LogFile(Path path) throws IOException {
        this.path = path;
        this.identity = identityOf(path);
        this.channel = FileChannel.open(path, StandardOpenOption.READ);
    }

    private static Optional<Object> identityOf(Path path) throws IOException {
        return Optional.ofNullable(
                Files.readAttributes(path, BasicFileAttributes.class).fileKey());
    }

    /** Returns whether {@link #next} has returned a record. */
    boolean hasRecords() {
        return lastOffset > 0;
    }

    /**
     * Returns the next record, if it is complete by now.
     *
     * @throws IOException if the file is damaged
     */
    Optional<LoggedTransaction> next() throws IOException {
        Optional<LoggedTransaction> record = read(false);
        // The window may be older than the record. And a read may overlap the write, which is over by the next one.
        for (int again = 0; again < 2 && record.isEmpty(); again++) {
            window.limit(0);
            record = read(again == 1);
        }
        return record;
    }

    private Optional<LoggedTransaction> read(boolean reportsDamage) throws IOException {
        if (!readHeader() || !fill(offset, PREFIX_BYTES)) {
            return Optional.empty();
        }
        long checksum = window.getLong(indexOf(offset));
        int length = window.getInt(indexOf(offset) + Long.BYTES);
        if (length <= 0 || !fill(offset, PREFIX_BYTES + (long) length + 1)) {
            return Optional.empty();
        }
        int begin = indexOf(offset) + PREFIX_BYTES;
        if (window.get(begin + length) != END_OF_RECORD) {
            return Optional.empty();
        }
        Adler32 own = new Adler32();
        own.update(window.array(), begin, length);
        if (own.getValue() != checksum || length < LoggedTransaction.HEADER_BYTES) {
            if (reportsDamage) {
                throw new IOException(path + " is damaged at byte " + offset);
            }
            return Optional.empty();
        }
        lastOffset = offset;
        lastChecksum = checksum;
        offset += PREFIX_BYTES + (long) length + 1;
        return Optional.of(new LoggedTransaction(Bytes.of(Arrays.copyOfRange(window.array(), begin, begin + length))));
    }

    /** Fails if a whole record follows the place where {@link #next} has found none, as after a corrupt length. */
    void requireEnd() throws IOException {
        if (!fill(offset, PREFIX_BYTES)) {
            return;
        }
        boolean isPadding = window.getLong(indexOf(offset)) == 0;
        long length = Math.min(isPadding ? WINDOW_BYTES : SEARCH_BYTES, channel.size() - offset);
        if (!fill(offset, length)) {
            return;
        }
        for (int at = indexOf(offset) + 1; at < window.limit() - PREFIX_BYTES; at++) {
            if (hasRecordAt(at)) {
                // ZooKeeper may have written both by now.
                window.limit(0);
                if (!readHeader() || !fill(offset, length) || !hasRecordAt(indexOf(offset))) {
                    throw new IOException(path + " is damaged at byte " + offset);
                }
                return;
            }
        }
    }

    /**
     * Reads all records, and fails if the file ends within one. ZooKeeper extends a log with zeros before it writes, so not
     * even a crash leaves such a file.
     */
    void requireWhole() throws IOException {
        Optional<LoggedTransaction> record = next();
        while (record.isPresent()) {
            record = next();
        }
        if (!hasHeader) {
            throw new IOException(path + " is not a ZooKeeper transaction log");
        }
        requireEnd();
        boolean hasRoom = fill(offset, PREFIX_BYTES)
                && offset + PREFIX_BYTES + window.getInt(indexOf(offset) + Long.BYTES) < channel.size();
        if (!hasRoom && offset < channel.size()) {
            throw new IOException(path + " is cut off within the transaction at byte " + offset + "; copy it again");
        }
    }

    private boolean hasRecordAt(int at) {
        int length = window.getInt(at + Long.BYTES);
        int begin = at + PREFIX_BYTES;
        if (length < LoggedTransaction.HEADER_BYTES
                || length >= window.limit() - begin
                || window.getInt(at) != 0
                || window.get(begin + length) != END_OF_RECORD) {
            return false;
        }
        Adler32 own = new Adler32();
        own.update(window.array(), begin, length);
        return own.getValue() == window.getLong(at);
    }

    private boolean readHeader() throws IOException {
        if (!hasHeader && fill(0, FILE_HEADER_BYTES)) {
            hasHeader = window.getInt(0) == MAGIC;
            if (!hasHeader && window.getInt(0) != 0) {
                throw new IOException(path + " is not a ZooKeeper transaction log");
            }
        }
        return hasHeader;
    }

    private int indexOf(long fileOffset) {
        return (int) (fileOffset - windowOffset);
    }

    /** Moves the window over these bytes. Returns false if the file ends before them. */
    private boolean fill(long from, long length) throws IOException {
        if (from >= windowOffset && from + length <= windowOffset + window.limit()) {
            return true;
        }
        if (from + length > channel.size()) {
            return false;
        }
        int capacity = Math.toIntExact(Math.max(length, WINDOW_BYTES));
        window = capacity == window.capacity() ? window.clear() : ByteBuffer.allocate(capacity);
        windowOffset = from;
        int read = 0;
        while (window.position() < length && read >= 0) {
            read = channel.read(window, from + window.position());
        }
        return window.flip().limit() >= length;
    }

    /** Returns false if ZooKeeper has deleted the file, or cut off a record that was read. */
    boolean isUnchanged() throws IOException {
        try {
            window.limit(0);
            return identityOf(path).equals(identity)
                    && (!hasRecords() || (fill(lastOffset, PREFIX_BYTES) && window.getLong(0) == lastChecksum));
        } catch (NoSuchFileException deleted) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
