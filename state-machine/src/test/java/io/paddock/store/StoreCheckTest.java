package io.paddock.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.paddock.acl.Acl;
import io.paddock.machine.StateBuilder;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreCheckTest {

    @TempDir
    Path directory;

    private WriteBehindStore store;
    private StateBuilder builder;

    @BeforeEach
    void fill() {
        store = WriteBehindStore.open(directory.resolve("store"), StoreSettings.DEFAULT, cause -> {});
        builder = new StateBuilder(store, 1, 1);
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            byte[] data = new byte[i % 2 == 0 ? i : 20_000];
            random.nextBytes(data);
            builder.add("/n" + i, new ZnodeStat(1, 1, 1, 0, 0, 0, 0, 0, 0, data.length, 0), Acl.OPEN, Bytes.of(data));
        }
        builder.addOrigin(Integer.MAX_VALUE, 1, 2);
        builder.finish(1, 0);
        store.checkpoint(directory.resolve("checkpoint"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aSoundStoreAndItsCheckpointPassInSeveralSteps() {
        AtomicInteger steps = new AtomicInteger();

        assertThat(store.check(new StoreCheck(StoreCheck.Depth.RECORDS, () -> steps.incrementAndGet() > 0)))
                .isEmpty();

        assertThat(steps).hasValueGreaterThan(3);
        assertThat(StoreCheck.COMPLETE.ofCheckpoint(directory.resolve("checkpoint")))
                .isEmpty();
    }

    @Test
    void aFlippedBitIsFoundAlthoughNobodyReadsTheRecord() throws IOException {
        Path table;
        try (Stream<Path> files = Files.list(directory.resolve("checkpoint"))) {
            table = files.max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
        byte[] bytes = Files.readAllBytes(table);
        bytes[bytes.length / 2] ^= 1;
        Files.write(table, bytes);
        StoreCheck tables = new StoreCheck(StoreCheck.Depth.TABLES, () -> true);

        assertThat(store.check(tables).orElseThrow()).contains("checksum mismatch");
        assertThat(tables.ofCheckpoint(directory.resolve("checkpoint")).orElseThrow())
                .contains("checksum mismatch");
    }

    @Test
    void aStoreWithoutItsFileCurrentIsDamagedAndKeepsItsFiles() throws IOException {
        Path folder = directory.resolve("checkpoint");
        Files.delete(folder.resolve("CURRENT"));
        String[] before = folder.toFile().list();

        for (int start = 0; start < 2; start++) {
            Throwable failure = catchThrowable(() -> WriteBehindStore.open(folder, StoreSettings.DEFAULT, cause -> {})
                    .close());
            assertThat(StoreCheck.damageIn(failure)).isPresent();
        }

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder(before);
    }

    @Test
    void aRecordThatTheDigestDoesNotContainIsFound() {
        store.publishRemoval("/n7", store.znode("/n7"));
        builder.finish(2, 0);
        store.writeAll();

        assertThat(store.check(StoreCheck.COMPLETE).orElseThrow()).startsWith("its records have the digest");
    }

    @Test
    void dataThatDoesNotMatchItsZnodeIsFound() {
        Znode znode = store.znode("/n7");
        store.publish("/n7", znode, Bytes.of(new byte[znode.stat().dataLength()]));
        builder.finish(2, 0);
        store.writeAll();

        assertThat(store.check(StoreCheck.COMPLETE).orElseThrow()).contains("does not match its digest");
    }

    @Test
    void theManifestIsBounded() {
        try (RocksOptions options = RocksOptions.forStore(StoreSettings.DEFAULT)) {
            assertThat(options.options().maxManifestFileSize()).isLessThanOrEqualTo(4 << 20);
        }
    }
}
