package io.paddock.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.machine.StateBuilder;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompactionStepTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path directory;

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
            // A step does nothing while a throttled compaction of RocksDB's own has its tables.
            long begin = System.nanoTime();
            while (store.footprint().tableBytes() > 405L * MIB
                    && System.nanoTime() - begin < TimeUnit.MINUTES.toNanos(3)) {
                store.compact(500L * MIB);
            }

            assertThat(store.footprint().tableBytes()).isBetween(400L * MIB, 405L * MIB);
        }
    }
}
