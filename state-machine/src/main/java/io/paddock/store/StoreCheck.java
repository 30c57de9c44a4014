package io.paddock.store;

import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * How to search a store for damage. RocksDB verifies a block only when somebody reads it, so a check first reads every
 * table file with its checksums. It can then recompute the digest from all records.
 *
 * @param depth how much to check
 * @param pace called between small steps
 * @param onZnodes gets the number of znodes that the digest covers so far
 */
public record StoreCheck(Depth depth, Pace pace, LongConsumer onZnodes) {

    /** Checks everything at full speed. */
    public static final StoreCheck COMPLETE = new StoreCheck(Depth.RECORDS, () -> true);

    private static final Pattern MISSING_MANIFEST = Pattern.compile("MANIFEST-\\d+: No such file");

    /** Creates a check that reports no progress. */
    public StoreCheck(Depth depth, Pace pace) {
        this(depth, pace, znodes -> {});
    }

    /** The extent of a check. */
    public enum Depth {
        /** The checksums of the table files. */
        TABLES,
        /** Those, and whether the records add up to the digest. */
        RECORDS,
        /** Only the digest, after each table has passed {@link #ofTable}. */
        DIGEST
    }

    /** Slows a check down, or ends it. */
    @FunctionalInterface
    public interface Pace {
        /** May wait. Returns false to end the check without a finding. */
        boolean goesOn();
    }

    /**
     * Checks a checkpoint without changing it, and returns the first damage.
     *
     * @throws StoreException if it cannot be read for another reason
     */
    public Optional<String> ofCheckpoint(Path directory) {
        try (RocksStateStore store = RocksStateStore.openToRead(directory)) {
            return store.check(this);
        } catch (StoreException failed) {
            return Optional.of(damageIn(failed).orElseThrow(() -> failed));
        }
    }

    /**
     * Checks the blocks of one table, and returns the first damage.
     *
     * @throws StoreException if it cannot be read for another reason
     */
    public static Optional<String> ofTable(Path file) {
        try {
            IntegrityChecker.verify(file);
            return Optional.empty();
        } catch (StoreException failed) {
            return Optional.of(damageIn(failed).orElseThrow(() -> failed));
        }
    }

    /**
     * Returns the damage that has caused a failure. Failures of the system, such as too many open files, prove nothing
     * about the store.
     */
    public static Optional<String> damageIn(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof RocksDBException rocks && rocks.getStatus() != null && isDamage(rocks.getStatus())) {
                return Optional.of(String.valueOf(rocks.getMessage()).strip().replaceAll("\\s+", " "));
            }
        }
        return Optional.empty();
    }

    /** Without the file CURRENT, RocksDB would begin an empty store, and later delete the tables. */
    static void requireCurrent(Path store) throws IOException, RocksDBException {
        Path current = store.resolve("CURRENT");
        List<Path> files;
        try (Stream<Path> listed = Files.list(store)) {
            files = listed.toList();
        }
        if (files.contains(current)) {
            // RocksDB takes a file that it cannot access for a missing one.
            current.getFileSystem().provider().checkAccess(current, AccessMode.READ);
        } else if (files.stream().anyMatch(file -> file.toString().endsWith(".sst"))) {
            String damage = current + " is missing";
            throw new RocksDBException(damage, new Status(Status.Code.Corruption, Status.SubCode.None, damage));
        }
    }

    /** RocksDB reports a missing manifest, or a damaged name of it in the file CURRENT, as an error of the system. */
    private static boolean isDamage(Status status) {
        return status.getCode() == Status.Code.Corruption
                || (status.getCode() == Status.Code.IOError
                        && MISSING_MANIFEST
                                .matcher(String.valueOf(status.getState()))
                                .find());
    }
}
