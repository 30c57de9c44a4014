package io.paddock.provision.file;

import io.paddock.shell.outcome.ShellFailure;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Keeps a second export out of a directory, until it is closed or its process ends. Used by one thread.
 *
 * <p>The locked file is deleted afterwards, but another process may have opened it by then. The holder therefore writes
 * a byte to the deleted file, and only the lock of an empty file counts.
 */
final class ExportLock implements Closeable {
    private final Path file;
    private final FileChannel channel;

    private ExportLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Fails instead of waiting, after which older data could replace newer data. */
    static ExportLock acquire(Path directory) throws IOException {
        Path file = directory.resolve(".export-lock");
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        if (tryLock(channel) && channel.size() == 0) {
            return new ExportLock(file, channel);
        }
        channel.close();
        throw ShellFailure.refused("Another export holds " + file + "; try again when it has ended");
    }

    private static boolean tryLock(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException inThisProcess) {
            return false;
        } catch (IOException unsupported) {
            // Some network file systems have no locks, and a single export needs none.
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            Files.deleteIfExists(file);
            channel.write(ByteBuffer.allocate(1));
        }
    }
}
