package io.paddock.raft.ratis;

import com.sun.nio.file.ExtendedOpenOption;
import io.paddock.raft.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reads a file from its device instead of the page cache. Owned by one thread. */
final class DeviceInput extends InputStream {
    /** A multiple of the block size of all usual file systems. */
    private static final int BLOCK_BYTES = 1 << 16;

    private final FileChannel channel;
    private final ByteBuffer block;

    private DeviceInput(FileChannel channel, ByteBuffer block) {
        this.channel = channel;
        this.block = block;
    }

    /** Returns a buffer for one open stream at a time. */
    static ByteBuffer newBlock() {
        return ByteBuffer.allocateDirect(2 * BLOCK_BYTES - 1).alignedSlice(BLOCK_BYTES);
    }

    /** Falls back to the page cache where the file system rejects direct reads. */
    static InputStream open(Path file, ByteBuffer block) throws IOException {
        FileChannel channel;
        try {
            channel = FileChannel.open(file, StandardOpenOption.READ, ExtendedOpenOption.DIRECT);
        } catch (IOException | UnsupportedOperationException rejected) {
            return Files.newInputStream(file);
        }
        try {
            DeviceInput input = new DeviceInput(channel, block);
            input.fill();
            return input;
        } catch (IOException rejected) {
            channel.close();
            if (DurableFiles.isDeviceError(rejected)) {
                throw rejected;
            }
            return Files.newInputStream(file);
        }
    }

    private void fill() throws IOException {
        channel.read(block.clear());
        block.flip();
    }

    /** A short read is the end, because a direct one cannot begin within a block. */
    private boolean hasMore() throws IOException {
        if (block.position() == BLOCK_BYTES) {
            fill();
        }
        return block.hasRemaining();
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? Byte.toUnsignedInt(block.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length > 0 && !hasMore()) {
            return -1;
        }
        int count = Math.min(length, block.remaining());
        block.get(target, offset, count);
        return count;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
