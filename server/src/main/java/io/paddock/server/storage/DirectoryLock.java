package io.paddock.server.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Prevents two servers from using the same directory. The operating system releases the lock when the process ends for
 * any reason. Thread-safe.
 */
public final class DirectoryLock implements AutoCloseable {

    public static final String FILE = "server.lock";

    private final FileChannel file;

    private DirectoryLock(FileChannel file) {
        this.file = file;
    }

    /**
     * Locks {@code directory}.
     *
     * @throws IOException if another process holds the lock, or the system refuses it
     */
    public static DirectoryLock take(Path directory) throws IOException {
        Path path = directory.resolve(FILE);
        FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (!tryLock(file)) {
                String holder = Files.readString(path).strip();
                throw new IOException("another server, process " + holder + ", already uses " + directory
                        + ". Stop it, or give each server a directory of its own");
            }
            file.truncate(0);
            file.write(ByteBuffer.wrap((ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII)));
            return new DirectoryLock(file);
        } catch (IOException failed) {
            file.close();
            throw failed;
        }
    }

    /** Returns whether a server uses the directory. Changes no file. Only for a process that has not locked it. */
    public static boolean isHeld(Path directory) throws IOException {
        try (FileChannel file = FileChannel.open(directory.resolve(FILE), StandardOpenOption.READ)) {
            return file.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (NoSuchFileException neverUsed) {
            return false;
        }
    }

    private static boolean tryLock(FileChannel file) throws IOException {
        try {
            // The lock is held until the file is closed.
            FileLock lock = file.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException heldHere) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
