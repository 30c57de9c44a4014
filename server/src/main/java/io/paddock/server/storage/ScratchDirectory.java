package io.paddock.server.storage;

import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** A private directory for temporary files, which may take half of the free disk space. Owned by one thread. */
public final class ScratchDirectory implements Closeable {
    private static final int CHECK_BYTES = 256 << 10;

    private final Path directory;
    private final LongSupplier freeBytes;
    private final long reservedBytes;
    private long uncheckedBytes;

    /** Replaces {@code directory} by an empty one. */
    public ScratchDirectory(Path directory, LongSupplier freeBytes) throws IOException {
        DataDirectory.delete(directory);
        PrivateFiles.createFolders(directory);
        this.directory = directory;
        this.freeBytes = freeBytes;
        this.reservedBytes = freeBytes.getAsLong() / 2;
    }

    /** Returns the path of a file in the directory. */
    public Path resolve(String name) {
        return directory.resolve(name);
    }

    /** Creates a file whose bytes {@link #count}. The stream has no buffer. */
    public OutputStream create(Path file) throws IOException {
        return new FilterOutputStream(Channels.newOutputStream(PrivateFiles.create(file))) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                count(length);
                out.write(bytes, offset, length);
            }
        };
    }

    /** Announces a write to the directory. Fails if the space is used up, or the thread is interrupted. */
    public void count(long bytes) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("this server is stopping");
        }
        uncheckedBytes += bytes;
        if (uncheckedBytes >= CHECK_BYTES) {
            uncheckedBytes = 0;
            if (freeBytes.getAsLong() - bytes < reservedBytes) {
                throw new NoRoomException("it would take more than half of the free disk space");
            }
        }
    }

    /** Deletes the directory. */
    @Override
    public void close() throws IOException {
        DataDirectory.delete(directory);
    }
}
