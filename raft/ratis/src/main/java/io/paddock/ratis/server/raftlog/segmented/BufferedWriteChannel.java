package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.util.function.CheckedBiFunction;
import io.paddock.ratis.util.function.CheckedConsumer;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;

/**
 * The file of the log's open segment, written through a buffer. It replaces Ratis' class, which asks the kernel for the file's length before each
 * entry. The kernel reports the file's times with it, and since Linux 6.13 a file whose times were asked for gets new ones with the next write, so that
 * each flush also writes the inode. This class remembers the length.
 *
 * <p>Owned by the thread that writes the log.
 */
final class BufferedWriteChannel implements Closeable {
    private final String name;
    private final FileChannel channel;
    private final ByteBuffer buffer;

    private long position;

    private long size;

    private boolean forced = true;

    private BufferedWriteChannel(String name, FileChannel channel, ByteBuffer buffer) throws IOException {
        this.name = name;
        this.channel = channel;
        this.buffer = buffer;
        this.position = channel.position();
        this.size = channel.size();
    }

    /**
     * Opens or creates a file, to append to it or to replace its content. Flushes the existing content, because a
     * process that was killed may have left entries in the kernel's memory.
     *
     * @param buffer where entries gather until the next flush; its capacity is the longest entry
     */
    static BufferedWriteChannel open(File file, boolean append, ByteBuffer buffer) throws IOException {
        FileChannel channel = FileChannel.open(
                file.toPath(), StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        try {
            if (append) {
                channel.position(channel.size());
                channel.force(false);
            } else {
                channel.truncate(0);
            }
            return new BufferedWriteChannel(file.getName(), channel, buffer);
        } catch (IOException | RuntimeException e) {
            closeAfter(e, channel);
            throw e;
        }
    }

    /**
     * Puts an entry into the buffer, and writes the buffer to the file first if it is full.
     *
     * @param length bytes that the writer will put
     * @throws IOException if the buffer could never hold them, if the file cannot be written, or the writer's own
     */
    void writeToBuffer(int length, CheckedConsumer<ByteBuffer, IOException> writer) throws IOException {
        if (length > buffer.capacity()) {
            throw new IOException(
                    "An entry of " + length + " bytes does not fit the log's buffer of " + buffer.capacity());
        }
        if (length > buffer.remaining()) {
            emptyBuffer();
        }
        int before = buffer.position();
        writer.accept(buffer);
        if (buffer.position() - before != length) {
            throw new IllegalStateException(
                    "An entry of " + length + " bytes took " + (buffer.position() - before) + " in " + name);
        }
    }

    /** Writes bytes to the file, past the buffer, which must be empty. */
    void writeToChannel(ByteBuffer bytes) throws IOException {
        if (buffer.position() > 0) {
            throw new IllegalStateException(
                    "cannot write past the buffer of " + name + ": it still holds " + buffer.position() + " bytes");
        }
        write(bytes);
    }

    private void write(ByteBuffer bytes) throws IOException {
        forced = false;
        long begin = position;
        try {
            while (bytes.hasRemaining()) {
                position += channel.write(bytes);
            }
        } catch (IOException failed) {
            // On a full disk, half a record would make the next start doubt the end of its log.
            try (channel) {
                channel.truncate(begin);
            } catch (IOException alsoFailed) {
                failed.addSuppressed(alsoFailed);
            }
            throw failed;
        }
        size = Math.max(size, position);
    }

    /**
     * Lets the file grow if the buffer and an entry go beyond its end.
     *
     * @param length of the entry
     * @param preallocate takes the channel and the bytes that must fit behind its position, and leaves that position as it is
     */
    void preallocateIfNecessary(long length, CheckedBiFunction<FileChannel, Long, Long, IOException> preallocate)
            throws IOException {
        long needed = buffer.position() + length;
        if (position + needed > size) {
            preallocate.apply(channel, needed);
            size = channel.size();
        }
    }

    /** All that was written is on disk when this returns. */
    void flush() throws IOException {
        emptyBuffer();
        if (!forced) {
            channel.force(false);
            forced = true;
        }
    }

    /** Returns the written length of the file, without the buffer and the preallocated space. */
    long position() {
        return position;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /** Truncates the preallocated space. The content of the buffer is lost unless it was flushed. */
    @Override
    public void close() throws IOException {
        if (!isOpen()) {
            return;
        }
        try {
            channel.truncate(position);
        } finally {
            channel.close();
        }
    }

    private static void closeAfter(Exception failure, FileChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private void emptyBuffer() throws IOException {
        if (buffer.position() == 0) {
            return;
        }
        buffer.flip();
        write(buffer);
        buffer.clear();
    }

    @Override
    public String toString() {
        return name;
    }
}
