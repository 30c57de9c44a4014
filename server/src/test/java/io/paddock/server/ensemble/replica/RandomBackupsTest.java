package io.paddock.server.ensemble.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.ClusterMetadata;
import io.paddock.command.Command;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.server.ensemble.replica.RestoringServer.Seen;
import io.paddock.server.storage.backup.DryRunVerdict;
import io.paddock.store.StoreCheck;
import io.paddock.store.StoreSettings;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Saves random trees, and restores them on servers with different, tiny caches. Only the first one has a trial. */
@Tag("long")
final class RandomBackupsTest {

    private static final long SEED = Long.getLong("paddock.seed", 1);
    private static final long TIME_MS = 1_800_000_000_000L;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void allServersRestoreTheSavedTreeWhateverTheirCachesHold(RandomTree.Shape shape) throws IOException {
        byte[] file;
        SortedMap<String, Seen> expected;
        long closedAt;
        try (RestoringServer source = new RestoringServer(folder.resolve("source"), StoreSettings.DEFAULT, TIME_MS)) {
            new RandomTree(source, shape, SEED).write();
            file = source.save();
            source.write(new Command.CloseSession());
            closedAt = source.machine().lastZxid();
            expected = source.read();
        }

        List<Long> digests = new ArrayList<>();
        for (StoreSettings caches : caches(new Random(SEED + shape.name().hashCode()))) {
            try (RestoringServer server = new RestoringServer(folder.resolve("s" + digests.size()), caches, TIME_MS)) {
                long upload = server.upload(file);
                if (digests.isEmpty()) {
                    assertThat(server.verify(new RestoreDryRun.Limits(0xfffff, Long.MAX_VALUE))
                                    .stage())
                            .isEqualTo(DryRunVerdict.Stage.PASSED);
                }
                server.apply(ControlCodec.encode(new ControlRecord.RestoreVerified(server.version())));

                assertThat(server.machine().metadata().lastRestore())
                        .as("seed %d, %s", SEED, caches)
                        .isEqualTo(new ClusterMetadata.RestoreOutcome(upload, true));
                assertSame(server, expected, closedAt);
                assertThat(server.store().check(StoreCheck.COMPLETE)).isEmpty();
                digests.add(server.machine().position().digest());
            }
        }
        assertThat(digests).containsOnly(digests.get(0));
    }

    /** The second has room for a part of the names in a wide directory, which is worse than none or all. */
    private static List<StoreSettings> caches(Random random) {
        long generation = 1_000L + random.nextInt(100_000);
        return List.of(
                StoreSettings.DEFAULT.withCaches(1, 1).withGenerations(1, 1, 1),
                StoreSettings.DEFAULT
                        .withCaches(1 + random.nextInt(100_000), 40_000 + random.nextInt(20_000))
                        .withGenerations(generation, 1 + random.nextInt(100), 2 * generation),
                StoreSettings.DEFAULT);
    }

    /** The parents of ephemerals lose them in the restore instead of the end of the session. */
    private static void assertSame(RestoringServer server, SortedMap<String, Seen> expected, long closedAt) {
        SortedMap<String, Seen> restored = server.read();
        assertThat(List.copyOf(restored.keySet())).as("seed %d", SEED).isEqualTo(List.copyOf(expected.keySet()));
        expected.forEach((path, seen) -> {
            ZnodeStat stat = seen.znode().stat();
            long pzxid = stat.pzxid() == closedAt ? server.machine().position().zxid() : stat.pzxid();
            Seen wanted = new Seen(seen.znode().withStat(stat.withChildren(stat.numChildren(), pzxid)), seen.data());
            // The configuration is that of the restoring ensemble.
            if (path.equals("/zookeeper/config")) {
                assertThat(restored.get(path).znode().stat().numChildren()).isEqualTo(stat.numChildren());
            } else {
                assertThat(restored.get(path)).as("seed %d, %s", SEED, path).isEqualTo(wanted);
            }
        });
    }
}
