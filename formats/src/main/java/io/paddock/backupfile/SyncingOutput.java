package io.paddock.backupfile;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Writes a file, and fsyncs it every few MB: one large fsync would delay those of a Raft log on the same disk. The caller
 * fsyncs the rest. Owned by one thread.
 */
public final class SyncingOutput extends OutputStream {

    private static final long FSYNC_BYTES = 4 << 20;

    private final FileChannel file;
    private long unsyncedBytes;

    /** Closing the stream closes the file. */
    public SyncingOutput(FileChannel file) {
        this.file = file;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length);
        while (rest.hasRemaining()) {
            unsyncedBytes += file.write(rest);
        }
        if (unsyncedBytes >= FSYNC_BYTES) {
            file.force(false);
            unsyncedBytes = 0;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
