package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static io.paddock.cluster.fault.Operator.awaitLog;
import static io.paddock.cluster.fault.Operator.createAt;
import static io.paddock.cluster.fault.Operator.logOf;
import static io.paddock.cluster.fault.Operator.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.LogDamage;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.ensemble.TableDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DamagedStoreTest {

    private static final int NOT_STARTED = 1;
    private static final int ZNODES = 12;
    private static final String HEALED = "it votes again";

    @Test
    void aStandaloneServerWithADamagedStoreExitsAndNamesItsNewestBackup() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1))) {
            ServerProcess server = ensemble.server(1);
            server.stop();
            Path backups = Files.createDirectories(server.dataFolder().resolve("backups"));
            Files.createFile(backups.resolve("server-1-20260101T000000Z-0x1.snapshot"));
            Path newest = Files.createFile(backups.resolve("server-1-20260102T000000Z-0x2.snapshot"));
            Path current = server.dataFolder().resolve("store-1").resolve("CURRENT");
            assertThat(current).exists();
            Files.writeString(current, "damaged");

            server.start();

            assertThat(server.awaitExit(soon())).isEqualTo(NOT_STARTED);
            assertThat(logOf(server))
                    .contains("Paddock cannot start: the store is damaged", "the newest backup, " + newest)
                    .contains("delete " + server.dataFolder().resolve("store-is-damaged"));
            assertThat(current).hasContent("damaged");
        }
    }

    @Test
    void aDamagedLeaderDoesNotInfectARebuiltServerAndIsRepairedAlsoAtAStart() throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withConfig("paddock.snapshotLogBytes", "1m")
                .withConfig("paddock.logEntriesKept", "5");
        FaultTrial.run(settings, ensemble -> {
            for (int i = 0; i < ZNODES; i++) {
                createAt(ensemble.server(1), "/n" + i, data(i));
            }
            ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
            ServerProcess rebuilt = ensemble.server(leader.id() % 3 + 1);
            soon().await(
                            "a checkpoint",
                            () -> leader.dataFolder()
                                            .resolve("checkpoints")
                                            .toFile()
                                            .list((folder, name) -> name.matches("\\d+_\\d+"))
                                            .length
                                    > 1);
            rebuilt.kill9();
            rebuilt.wipe();

            assertThat(TableDamage.in(leader)).isPresent();
            rebuilt.start();

            awaitLog(leader, 0, HEALED);
            assertThat(logOf(rebuilt)).doesNotContain("the store of this server is damaged");
            assertComplete(rebuilt);
            assertComplete(leader);

            leader.stop();
            int logged = logOf(leader).length();
            Path table = TableDamage.in(leader).orElseThrow();
            leader.start();

            awaitLog(leader, logged, HEALED);
            assertComplete(leader);
            Path kept = leader.dataFolder().resolve("damaged");
            assertThat(kept.resolve(leader.dataFolder().relativize(table))).exists();
            try (Stream<Path> files = Files.list(kept)) {
                assertThat(files)
                        .as("the note, and one store with its checkpoints and log")
                        .hasSize(4);
            }
            FaultTrial.assertEqualDigests(ensemble);
        });
    }

    @Test
    void aServerRepairsEachOfItsOtherFilesFromTheEnsemble() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 3), ensemble -> {
            ServerProcess server =
                    ensemble.server(ensemble.awaitLeader(FaultTrial.TIMEOUT).id() % 3 + 1);
            Map<String, String> damages = new LinkedHashMap<>();
            damages.put("identity", "");
            damages.put("seen-servers", "paddock seen servers 1\nserver 1 17x\n");
            damages.put("CURRENT", "MANIFEST-999999\n");
            damages.put("raft-meta.conf", "damaged");
            damages.put("raft-meta", "term=1x\nvotedFor=1\n");
            damages.put("votes-after-term", "1x");
            for (Map.Entry<String, String> damage : damages.entrySet()) {
                createAt(server, "/" + damage.getKey(), data(0));
                server.stop();
                int logged = logOf(server).length();
                Files.writeString(ownFile(server, damage.getKey()), damage.getValue());

                server.start();

                awaitLog(server, logged, HEALED);
                server.awaitServing(soon());
                assertThat(read(server, "/" + damage.getKey())).isEqualTo(data(0));
            }
            FaultTrial.assertEqualDigests(ensemble);
        });
    }

    @Test
    void aServerWhoseLastLogEntryIsDamagedDoesNotElectOneThatLacksIt() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 3), ensemble -> {
            ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
            ServerProcess damaged = ensemble.server(leader.id() % 3 + 1);
            ServerProcess behind = ensemble.server(damaged.id() % 3 + 1);
            behind.kill9();
            createAt(leader, "/acknowledged", data(0));
            damaged.kill9();
            leader.kill9();
            assertThat(LogDamage.in(damaged)).isPresent();
            int logged = logOf(damaged).length();

            behind.start();
            damaged.start();
            awaitLog(damaged, logged, "this server waits until the other servers elect a leader without it");
            leader.start();

            awaitLog(damaged, logged, HEALED);
            assertThat(read(damaged, "/acknowledged")).isEqualTo(data(0));
        });
    }

    /** Leaves out checkpoints, and the files of an earlier repair. */
    private static Path ownFile(ServerProcess server, String name) throws IOException {
        try (Stream<Path> files = Files.walk(server.dataFolder())) {
            return files.filter(file -> file.endsWith(name))
                    .filter(file ->
                            !server.dataFolder().relativize(file).toString().matches("(checkpoints|damaged)/.*"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static byte[] data(int seed) {
        byte[] data = new byte[500_000];
        new Random(seed).nextBytes(data);
        return data;
    }

    private static void assertComplete(ServerProcess server) throws Exception {
        for (int i = 0; i < ZNODES; i++) {
            assertThat(read(server, "/n" + i)).isEqualTo(data(i));
        }
    }
}
