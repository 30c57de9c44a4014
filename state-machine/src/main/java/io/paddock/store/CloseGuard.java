package io.paddock.store;

import java.nio.file.Path;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.RocksDBException;

/**
 * Prevents the use of a closed RocksDB, which would crash the process. Each use holds a lock shared, and closing holds it
 * exclusively; nobody waits for this lock before that. Thread-safe.
 */
final class CloseGuard {
    private final Path directory;
    private final ReadWriteLock alive = new ReentrantReadWriteLock();
    private boolean isClosed;

    CloseGuard(Path directory) {
        this.directory = directory;
    }

    /** A single use of the database. */
    @FunctionalInterface
    interface Use<T> {
        T run() throws RocksDBException;
    }

    <T> T use(String what, Use<T> use) {
        Lock lock = alive.readLock();
        lock.lock();
        try {
            if (isClosed) {
                throw new StoreException("cannot " + what + ": the store " + directory + " is closed");
            }
            return use.run();
        } catch (RocksDBException e) {
            throw new StoreException("cannot " + what + " in the store " + directory + ": " + e.getMessage(), e);
        } finally {
            lock.unlock();
        }
    }

    /** Waits for the uses in progress and runs {@code release}, at most once. */
    void close(Runnable release) {
        Lock lock = alive.writeLock();
        lock.lock();
        try {
            if (!isClosed) {
                isClosed = true;
                release.run();
            }
        } finally {
            lock.unlock();
        }
    }
}
