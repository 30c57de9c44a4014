package io.paddock.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Status;

/**
 * One compaction that drops deleted records and fits into the free space. RocksDB compacts when new data arrives, so on
 * a full disk it would keep deleted records for ever. Used once, while the database is open.
 *
 * <p>A step compacts the tables that contain one key, on all levels. Compacting everything at once would need room for
 * a second store, because a checkpoint keeps the old tables.
 */
final class CompactionStep {
    private static final long SMALL_TABLE_BYTES = 1 << 20;

    /** New tables without deletions may hold replaced values. They are worth rewriting this many times their size. */
    private static final int AMPLIFICATION_MAX = 8;
    /** Longer than the pause between two steps. */
    private static final long HURRY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final RocksDB database;
    private final List<LiveFileMetaData> tables;
    private final int baseLevel;
    private final int lastLevel;
    private final OptionalLong dataBytes;

    /** @param dataBytes the data of all flushed znodes; empty while a reader keeps deleted ones */
    CompactionStep(RocksDB database, OptionalLong dataBytes) throws RocksDBException {
        this.database = database;
        this.tables = database.getLiveFilesMetaData();
        this.baseLevel = (int) database.getLongProperty("rocksdb.base-level");
        this.lastLevel = database.numberLevels() - 1;
        this.dataBytes = dataBytes;
    }

    /** Runs a useful step at full speed, if there is one that writes at most {@code roomBytes}. */
    void run(long roomBytes, RocksOptions options) throws RocksDBException {
        Optional<byte[]> key = choose(roomBytes);
        if (key.isEmpty()) {
            hurryRunning(roomBytes, options);
            prepare(roomBytes, options);
            return;
        }
        options.setUrgent(true);
        try {
            database.compactRange(key.get(), key.get());
        } finally {
            options.setUrgent(false);
        }
    }

    private Optional<byte[]> choose(long roomBytes) {
        // Older deletions go first, so that a stream of new ones cannot hold them up.
        for (int level = lastLevel - 1; level > 0; level--) {
            for (LiveFileMetaData table : tablesOn(level)) {
                if (table.numDeletions() > 0 && outputBytes(table.smallestKey(), level) <= roomBytes) {
                    return Optional.of(table.smallestKey());
                }
            }
        }
        // Each flush includes the position.
        long output = outputBytes(KeyLayout.POSITION_KEY, 0);
        boolean isUseful =
                hasDeletionsAbove(1) || bytes(tablesOn(0)) >= Math.max(SMALL_TABLE_BYTES, output / AMPLIFICATION_MAX);
        return isUseful && output <= roomBytes ? Optional.of(KeyLayout.POSITION_KEY) : Optional.empty();
    }

    private List<LiveFileMetaData> tablesOn(int level) {
        return tables.stream().filter(table -> table.level() == level).toList();
    }

    private boolean hasDeletionsAbove(int level) {
        return tables.stream().anyMatch(table -> table.level() < level && table.numDeletions() > 0);
    }

    private static long bytes(List<LiveFileMetaData> some) {
        return some.stream().mapToLong(LiveFileMetaData::size).sum();
    }

    /** A step writes no more than it reads. If it sees all deletions, it also writes little more than what remains. */
    private long outputBytes(byte[] key, int level) {
        long input = inputBytes(key);
        if (dataBytes.isEmpty() || hasDeletionsAbove(level)) {
            return input;
        }
        int deeperLevels = lastLevel - baseLevel;
        // The first and the last table on each deeper level reach beyond the deletions.
        long edges = 2 * RocksOptions.TABLE_BYTES * deeperLevels;
        // Large values repeat the key of their znode.
        long remaining = dataBytes.getAsLong() + 2 * bytesWithoutLargeValues();
        return Math.min(input, (deeperLevels + 1) * remaining + edges);
    }

    private long inputBytes(byte[] key) {
        byte[] first = key;
        byte[] last = key;
        long sum = 0;
        int firstOutput = lastLevel;
        for (int level = 0; level <= lastLevel; level++) {
            List<LiveFileMetaData> read = level == 0 ? tablesOn(0) : overlapping(level, first, last);
            if (!overlapping(level, first, last).isEmpty()) {
                firstOutput = Math.min(firstOutput, Math.max(baseLevel, level + 1));
            }
            // Further down, only one of the new tables moves on.
            sum += level > firstOutput ? Math.min(RocksOptions.OVERLAP_BYTES_MAX, bytes(read)) : bytes(read);
            for (LiveFileMetaData table : overlapping(level, first, last)) {
                first = Arrays.compareUnsigned(table.smallestKey(), first) < 0 ? table.smallestKey() : first;
                last = Arrays.compareUnsigned(table.largestKey(), last) > 0 ? table.largestKey() : last;
            }
        }
        return sum;
    }

    private List<LiveFileMetaData> overlapping(int level, byte[] first, byte[] last) {
        return tablesOn(level).stream()
                .filter(table -> Arrays.compareUnsigned(table.smallestKey(), last) <= 0
                        && Arrays.compareUnsigned(table.largestKey(), first) >= 0)
                .toList();
    }

    /** Large values have the lowest keys, and znodes the highest. */
    private long bytesWithoutLargeValues() {
        try (Slice from = new Slice(KeyLayout.endOf(new byte[] {KeyLayout.DATA}));
                Slice to = new Slice(KeyLayout.endOf(new byte[] {KeyLayout.ZNODE}))) {
            return database.getApproximateSizes(List.of(new Range(from, to)), SizeApproximationFlag.INCLUDE_FILES)[0];
        }
    }

    /** Deletions wait for RocksDB's own compactions, which can take hours at the pace of an idle store. */
    private void hurryRunning(long roomBytes, RocksOptions options) {
        List<LiveFileMetaData> input =
                tables.stream().filter(LiveFileMetaData::beingCompacted).toList();
        if (hasDeletionsAbove(lastLevel) && !input.isEmpty() && bytes(input) <= roomBytes) {
            options.hurry(HURRY_NANOS);
        }
    }

    /** No step fits or is needed, so this does smaller work that keeps a later one possible. */
    private void prepare(long roomBytes, RocksOptions options) throws RocksDBException {
        // Each checkpoint adds a small table, and their number would make RocksDB begin a compaction that does not fit.
        List<LiveFileMetaData> small = tablesOn(0).stream()
                .sorted(Comparator.comparingLong(LiveFileMetaData::largestSeqno).reversed())
                .takeWhile(table -> table.size() < SMALL_TABLE_BYTES)
                .toList();
        if (small.size() > 2 && canMerge(small, roomBytes)) {
            merge(small, 0, options);
            return;
        }
        if (baseLevel == lastLevel || !hasDeletionsAbove(1)) {
            return;
        }
        // New deletions must pass the whole base level. It shrinks as its tables move down.
        for (LiveFileMetaData table : tablesOn(baseLevel)) {
            List<LiveFileMetaData> input =
                    new ArrayList<>(overlapping(baseLevel + 1, table.smallestKey(), table.largestKey()));
            input.add(table);
            if (canMerge(input, roomBytes)) {
                merge(input, baseLevel + 1, options);
                return;
            }
        }
    }

    private static boolean canMerge(List<LiveFileMetaData> input, long roomBytes) {
        return bytes(input) <= roomBytes && input.stream().noneMatch(LiveFileMetaData::beingCompacted);
    }

    private void merge(List<LiveFileMetaData> input, int level, RocksOptions options) throws RocksDBException {
        options.setUrgent(true);
        try (CompactionOptions output = new CompactionOptions()
                .setCompression(CompressionType.LZ4_COMPRESSION)
                .setOutputFileSizeLimit(RocksOptions.TABLE_BYTES)) {
            database.compactFiles(
                    output, input.stream().map(LiveFileMetaData::fileName).toList(), level, 0, null);
        } catch (RocksDBException failed) {
            // RocksDB aborts if a compaction of its own has taken one of the tables.
            if (failed.getStatus() == null || failed.getStatus().getCode() != Status.Code.Aborted) {
                throw failed;
            }
        } finally {
            options.setUrgent(false);
        }
    }
}
