package io.paddock.simulation.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** An open file or directory of a {@link Disk}. */
final class SimulatedFileChannel extends FileChannel {

    private final Disk disk;
    private final Node node;
    private final boolean isAppending;
    private long position;
    private boolean isLocked;

    SimulatedFileChannel(Disk disk, Node node, boolean isAppending) {
        this.disk = disk;
        this.node = node;
        this.isAppending = isAppending;
    }

    /** As in the JVM, an interrupt closes the file. */
    private StoredFile file() throws IOException {
        disk.simulation.checkAlive();
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (disk.simulation.isInterrupted()) {
            close();
            throw new ClosedByInterruptException();
        }
        if (node instanceof StoredFile file) {
            return file;
        }
        throw new IOException("Is a directory");
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int count = read(target, position);
        position += Math.max(0, count);
        return count;
    }

    @Override
    public int read(ByteBuffer target, long at) throws IOException {
        byte[] bytes = new byte[target.remaining()];
        int count = file().read((int) at, bytes, 0, bytes.length);
        if (count > 0) {
            target.put(bytes, 0, count);
        }
        return count;
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        position = isAppending ? size() : position;
        int count = write(source, position);
        position += count;
        return count;
    }

    @Override
    public int write(ByteBuffer source, long at) throws IOException {
        StoredFile file = file();
        disk.check("write");
        byte[] bytes = new byte[source.remaining()];
        source.get(bytes);
        file.write((int) at, bytes);
        return bytes.length;
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public FileChannel position(long wanted) {
        position = wanted;
        return this;
    }

    @Override
    public long size() throws IOException {
        return file().length();
    }

    @Override
    public FileChannel truncate(long length) throws IOException {
        StoredFile file = file();
        disk.check("truncate");
        disk.cut(file, (int) length);
        position = Math.min(position, length);
        return this;
    }

    @Override
    public void force(boolean isMetadataIncluded) throws IOException {
        if (node instanceof Directory directory) {
            disk.flush(directory);
        } else {
            disk.flush(file());
        }
    }

    @Override
    public long transferTo(long at, long count, WritableByteChannel target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long at, long count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long at, long length) throws IOException {
        if (!mode.equals(MapMode.READ_ONLY)) {
            throw new UnsupportedOperationException("a map for writing");
        }
        ByteBuffer bytes = ByteBuffer.allocate((int) length);
        read(bytes, at);
        // Only a real file can be mapped.
        Path copy = Files.createTempFile("mapped", null);
        try (FileChannel real = FileChannel.open(copy, StandardOpenOption.WRITE, StandardOpenOption.READ)) {
            real.write(bytes.flip());
            return real.map(mode, 0, length);
        } finally {
            Files.delete(copy);
        }
    }

    @Override
    public FileLock lock(long at, long length, boolean isShared) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock tryLock(long at, long length, boolean isShared) throws IOException {
        if (!disk.lock(file())) {
            throw new OverlappingFileLockException();
        }
        isLocked = true;
        return new FileLock(this, at, length, isShared) {
            @Override
            public boolean isValid() {
                return isLocked;
            }

            @Override
            public void release() {
                unlock();
            }
        };
    }

    private void unlock() {
        if (isLocked) {
            isLocked = false;
            disk.unlock((StoredFile) node);
        }
    }

    @Override
    protected void implCloseChannel() {
        unlock();
    }
}
