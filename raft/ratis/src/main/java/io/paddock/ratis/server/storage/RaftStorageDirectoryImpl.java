package io.paddock.ratis.server.storage;

import io.paddock.ratis.util.AtomicFileOutputStream;
import io.paddock.ratis.util.FileUtils;
import io.paddock.ratis.util.SizeInBytes;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * The directory with a server's log, term and vote. It replaces Ratis' class, which writes the process's name into the lock file, for which the JVM asks
 * the network for the machine's name, and deletes that file at the end: a server that opened the file a moment before would hold a lock that the next one
 * does not see.
 *
 * <p>Not safe for use by several threads.
 */
class RaftStorageDirectoryImpl implements RaftStorageDirectory {

    private static final String LOCK = "in_use.lock";
    private static final String TERM_AND_VOTE = "raft-meta";
    private static final String MEMBERS = TERM_AND_VOTE + ".conf";
    private static final String FIRST_MEMBERS = TERM_AND_VOTE + ".bootstrap";

    /** The state of the directory. */
    enum StorageState {
        UNINITIALIZED,
        NON_EXISTENT,
        NOT_FORMATTED,
        NO_SPACE,
        NORMAL
    }

    private final File root;
    private final SizeInBytes freeBytesMin;
    /** Null while this server does not hold it. */
    private FileLock lock;

    RaftStorageDirectoryImpl(File root, SizeInBytes freeBytesMin) {
        this.root = root;
        this.freeBytesMin = freeBytesMin;
    }

    @Override
    public File getRoot() {
        return root;
    }

    /** Starts again with empty directories. */
    void clearDirectory() throws IOException {
        for (File directory : new File[] {getCurrentDir(), getStateMachineDir()}) {
            FileUtils.deleteFully(directory);
            Files.createDirectories(directory.toPath());
        }
    }

    File getMetaFile() {
        return new File(getCurrentDir(), TERM_AND_VOTE);
    }

    File getMetaTmpFile() {
        return AtomicFileOutputStream.getTemporaryFile(getMetaFile());
    }

    File getMetaConfFile() {
        return new File(getCurrentDir(), MEMBERS);
    }

    /** Ratis looks for this file at each start. It never exists; see {@link FirstMembers}. */
    File getBootstrapConfFile() {
        return new File(getCurrentDir(), FIRST_MEMBERS);
    }

    /** Returns whether the directory has no log that formatting would delete. */
    boolean isCurrentEmpty() throws IOException {
        Path current = getCurrentDir().toPath();
        if (Files.notExists(current)) {
            return true;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(current)) {
            return !files.iterator().hasNext();
        }
    }

    /**
     * Creates the directory if necessary, and checks that it is usable.
     *
     * @throws IOException if it cannot be made, or another server has it
     */
    StorageState analyzeStorage(boolean toLock) throws IOException {
        if (!root.isDirectory()) {
            Files.createDirectories(root.toPath());
        }
        if (!Files.isWritable(root.toPath())) {
            LOG.warn("the directory {} is not writable", root);
            return StorageState.NON_EXISTENT;
        }
        if (toLock) {
            lock();
        }
        if (root.getFreeSpace() < freeBytesMin.getSize()) {
            LOG.warn("less than {} of disk space is free in {}", freeBytesMin, root);
            return StorageState.NO_SPACE;
        }
        try {
            // Ratis would take a file that it cannot examine for a missing one, and forget term and vote.
            Files.readAttributes(getMetaFile().toPath(), BasicFileAttributes.class);
            return StorageState.NORMAL;
        } catch (NoSuchFileException absent) {
            return StorageState.NOT_FORMATTED;
        }
    }

    @Override
    public boolean isHealthy() {
        return getMetaFile().exists();
    }

    /**
     * Keeps other servers out until {@link #unlock} or the end of the process. Waits some seconds for a server that is stopping.
     *
     * @throws IOException if another server has it
     */
    void lock() throws IOException {
        lock = FileUtils.attempt(this::tryLock, () -> "to lock " + root);
    }

    private FileLock tryLock() throws IOException {
        FileChannel file =
                FileChannel.open(root.toPath().resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock taken = file.tryLock();
            if (taken != null) {
                return taken;
            }
        } catch (OverlappingFileLockException own) {
            // By another server of this process.
        } catch (IOException failed) {
            file.close();
            throw failed;
        }
        file.close();
        throw new IOException("another server uses " + root);
    }

    /** Releases the lock, if this server holds it. */
    void unlock() throws IOException {
        if (lock != null) {
            // Closing the file gives the lock back.
            lock.channel().close();
            lock = null;
        }
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
