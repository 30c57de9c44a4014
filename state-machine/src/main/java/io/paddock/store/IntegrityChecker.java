package io.paddock.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** Carries out a {@link StoreCheck} on an open database. Thread-safe. */
final class IntegrityChecker {
    private final RocksDB database;
    private final CloseGuard guard;
    private final Set<DigestCount> counts = ConcurrentHashMap.newKeySet();

    IntegrityChecker(RocksDB database, CloseGuard guard) {
        this.database = database;
        this.guard = guard;
    }

    /** Returns the first corruption that it finds. */
    Optional<String> check(StoreCheck check) {
        try {
            for (Path table : check.depth() == StoreCheck.Depth.DIGEST ? List.<Path>of() : tables()) {
                if (!check.pace().goesOn()) {
                    return Optional.empty();
                }
                checkTable(table);
            }
            return check.depth() == StoreCheck.Depth.TABLES ? Optional.empty() : checkRecords(check);
        } catch (StoreException failed) {
            return Optional.of(StoreCheck.damageIn(failed).orElseThrow(() -> failed));
        }
    }

    private List<Path> tables() {
        return guard.use("list tables", database::getLiveFilesMetaData).stream()
                .map(table -> Path.of(table.path(), table.fileName()))
                .toList();
    }

    private void checkTable(Path file) {
        try {
            verify(file);
        } catch (StoreException failed) {
            // A compaction may have replaced the file.
            if (tables().contains(file)) {
                throw failed;
            }
        }
    }

    /** Reads the device if the file system allows that: the database and the kernel would answer from their caches. */
    static void verify(Path file) {
        try {
            if (!verify(file, true)) {
                verify(file, false);
            }
        } catch (RocksDBException e) {
            throw new StoreException("cannot verify " + file + ": " + e.getMessage(), e);
        }
    }

    /** Returns false if the file cannot be opened for direct reads. RocksDB has no code for that error. */
    private static boolean verify(Path file, boolean isDirect) throws RocksDBException {
        try (RocksOptions options = RocksOptions.forLooking();
                SstFileReader reader = new SstFileReader(options.options().setUseDirectReads(isDirect))) {
            try {
                reader.open(file.toString());
            } catch (RocksDBException failed) {
                if (isDirect && StoreCheck.damageIn(failed).isEmpty()) {
                    return false;
                }
                throw failed;
            }
            reader.verifyChecksum();
            return true;
        }
    }

    private Optional<String> checkRecords(StoreCheck check) {
        DigestCount count = guard.use("check", () -> {
            DigestCount begun = new DigestCount(database);
            counts.add(begun);
            return begun;
        });
        try {
            while (check.pace().goesOn()) {
                if (guard.use("check", count::step)) {
                    return count.damage();
                }
                check.onZnodes().accept(count.znodes());
            }
            return Optional.empty();
        } finally {
            // First, because closing the store releases only those that are listed.
            count.release();
            counts.remove(count);
        }
    }

    /** Returns whether a running check keeps RocksDB from dropping old records. */
    boolean holdsSnapshot() {
        return !counts.isEmpty();
    }

    /** Releases the native resources of running checks, before the database closes. */
    void release() {
        counts.forEach(DigestCount::release);
    }
}
