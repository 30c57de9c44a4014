package io.paddock.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.machine.StateBuilder;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompactionOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class CompactionStepTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path directory;

    /** At the slowest pace, the running compaction would take four minutes. */
    @Test
    void aRunningCompactionIsNotThrottledWhileDeletionsWait() throws Exception {
        try (RocksOptions options = RocksOptions.forStore(StoreSettings.DEFAULT);
                RocksDB database =
                        RocksDB.open(options.options().setDisableAutoCompactions(true), directory.toString());
                CompactionOptions output = new CompactionOptions()) {
            // Before the first read, because the limiter keeps the allowance of a faster pace.
            options.pace(CompactionThrottle.SLOWEST);
            addTable(database, options, KeyLayout.DATA);
            String table = database.getLiveFilesMetaData().get(0).fileName();
            addTable(database, options, KeyLayout.EPHEMERAL);
            database.delete(new byte[] {KeyLayout.DATA, 0});
            database.flush(options.flushAndWait());
            FutureTask<List<String>> running = new FutureTask<>(
                    () -> database.compactFiles(output, List.of(table), database.numberLevels() - 1, 0, null));
            new Thread(running).start();

            try {
                long begin = System.nanoTime();
                while (!running.isDone() && System.nanoTime() - begin < TimeUnit.MINUTES.toNanos(1)) {
                    new CompactionStep(database, OptionalLong.empty()).run(20L * MIB, options);
                    // As each write does.
                    options.pace(CompactionThrottle.SLOWEST);
                }
                assertThat(running).isDone();
            } finally {
                options.setUrgent(true);
                running.get();
            }
        }
    }

    private static void addTable(RocksDB database, RocksOptions options, byte prefix) throws RocksDBException {
        byte[] value = new byte[MIB / 8];
        new SplittableRandom(1).nextBytes(value);
        for (int i = 0; i < 128; i++) {
            database.put(options.writeOptions(), new byte[] {prefix, (byte) i}, value);
        }
        database.flush(options.flushAndWait());
    }

    @Tag("long")
    @Test
    void stepsDropDeletedDataFromAStoreThatIsLargerThanTheFreeSpace() {
        int znodes = 600;
        try (WriteBehindStore store =
                WriteBehindStore.open(directory.resolve("store"), StoreSettings.DEFAULT, cause -> {})) {
            StateBuilder builder = new StateBuilder(store, 1, 1);
            SplittableRandom random = new SplittableRandom(1);
            for (int i = 0; i < znodes; i++) {
                byte[] data = new byte[MIB];
                random.nextBytes(data);
                builder.add("/n" + i, new ZnodeStat(1, 1, 1, 0, 0, 0, 0, 0, 0, MIB, 0), Acl.OPEN, Bytes.of(data));
            }
            builder.finish(1, 0);
            store.checkpoint(directory.resolve("filled"));
            store.compact(Long.MAX_VALUE);
            for (int i = 0; i < znodes; i += 3) {
                store.publishRemoval("/n" + i, store.znode("/n" + i));
            }
            builder.finish(2, 0);
            store.checkpoint(directory.resolve("thinned"));

            store.compact(MIB);
            assertThat(store.footprint().tableBytes()).as("without room").isGreaterThan(600L * MIB);
            // A step does not wait for a compaction of RocksDB's own.
            long begin = System.nanoTime();
            while (store.footprint().tableBytes() > 405L * MIB
                    && System.nanoTime() - begin < TimeUnit.MINUTES.toNanos(3)) {
                store.compact(500L * MIB);
            }

            assertThat(store.footprint().tableBytes()).isBetween(400L * MIB, 405L * MIB);
        }
    }
}
