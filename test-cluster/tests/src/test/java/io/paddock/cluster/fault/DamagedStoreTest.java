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
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.ensemble.TableDamage;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DamagedStoreTest {

    private static final int NOT_STARTED = 1;
    private static final int ZNODES = 12;
    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final Duration FIRST_CHECK = Duration.ofSeconds(6);
    private static final String HEALED = "this server has caught up";
    private static final String REBUILT = "this server rebuilds its store from ";
    private static final String FETCHED = REBUILT + "the snapshot of another server";

    @Test
    void aStandaloneServerRebuildsItsStoreWhileItCanAndThenNamesItsNewestBackup() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(withShortLog(1))) {
            ServerProcess server = ensemble.server(1);
            createAt(server, "/early", data(0));
            server.stop();
            // As 0.3.0 leaves it.
            Files.writeString(server.dataFolder().resolve("store-is-damaged"), "block checksum mismatch\n");
            assertThat(TableDamage.in(server)).isPresent();
            startUntil(server, REBUILT + "its whole log");
            assertThat(read(server, "/early")).isEqualTo(data(0));

            fill(ensemble);
            server.stop();
            Files.writeString(ownFile(server, "CURRENT"), "damaged");
            startUntil(server, REBUILT + "its checkpoint");
            assertComplete(server);

            Path backup = saveBackup(server);
            server.stop();
            Path backups = Files.createDirectories(server.dataFolder().resolve("backups"));
            Files.createFile(backups.resolve("server-1-20260101T000000Z-0x1.snapshot"));
            Path newest = Files.copy(backup, backups.resolve("server-1-20260102T000000Z-0x2.snapshot"));
            destroyStoreAndCheckpoints(server);
            ServerJvm.start(server);

            assertThat(server.awaitExit(soon())).isEqualTo(NOT_STARTED);
            assertThat(logOf(server))
                    .contains("Paddock cannot start: the store is damaged", "the newest backup, " + newest);
            assertThat(ownFile(server, "CURRENT")).hasContent("damaged");

            restoreOnEmptyServers("a-standalone-store-is-corrupt", ensemble, backup);
        }
    }

    @Test
    void serversWhoseStoresAreAllCorruptContinueFromABackup() throws Exception {
        FaultTrial.run(withShortLog(2).withObservers(1), ensemble -> {
            fill(ensemble);
            Path backup = saveBackup(ensemble.server(1));
            for (ServerProcess server : ensemble.servers()) {
                server.stop();
                destroyStoreAndCheckpoints(server);
            }
            for (ServerProcess server : ensemble.servers()) {
                server.start();
            }
            for (ServerProcess server : ensemble.servers()) {
                awaitLog(server, 0, "no server can replace the corrupt store");
            }
            assertThat(RecoverTool.recover(ensemble.server(1), 0))
                    .contains("docs/recover/servers.md#all-stores-are-corrupt");
            for (ServerProcess server : ensemble.servers()) {
                server.stop();
            }

            restoreOnEmptyServers("all-stores-are-corrupt", ensemble, backup);

            FaultTrial.assertEqualDigests(ensemble);
        });
    }

    @Test
    void aDamagedLeaderDoesNotInfectARebuiltServerAndIsRepairedAlsoAtAStart() throws Exception {
        FaultTrial.run(withShortLog(3).withSteadyLeader(), ensemble -> {
            fill(ensemble);
            ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
            ServerProcess rebuilt = ensemble.server(leader.id() % 3 + 1);
            rebuilt.stop();
            rebuilt.wipe();

            assertThat(TableDamage.in(leader)).isPresent();
            rebuilt.start();

            awaitLog(leader, 0, REBUILT);
            assertThat(logOf(rebuilt)).doesNotContain("the store of this server is damaged");
            assertComplete(rebuilt);
            assertComplete(leader);

            leader.stop();
            int logged = logOf(leader).length();
            Path table = TableDamage.in(leader).orElseThrow();
            leader.start();

            awaitLog(leader, logged, REBUILT);
            assertComplete(leader);
            Path kept = leader.dataFolder().resolve("damaged");
            assertThat(kept.resolve(leader.dataFolder().relativize(table))).exists();
            assertKeptItsVote(leader);
            try (Runbook runbook = new Runbook("one-server-has-corrupt-files")) {
                runbook.awaitHealthy(leader);
            }
            FaultTrial.assertEqualDigests(ensemble);
        });
    }

    @Test
    void aServerWhoseVoteIsNeededServesWithItsCorruptStoreUntilTheOthersCanSpareIt() throws Exception {
        FaultTrial.run(withShortLog(3).withShortPeriods(), ensemble -> {
            fill(ensemble);
            ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
            ServerProcess damaged = ensemble.server(leader.id() % 3 + 1);
            ServerProcess absent = ensemble.server(damaged.id() % 3 + 1);
            absent.stop();

            assertThat(TableDamage.in(damaged)).isPresent();

            soon().await("the next scan", () -> logOf(damaged).contains("the store of this server is damaged"));
            // A compaction that meets the corrupt block forces the restart at once.
            soon().await(
                            "the replacement",
                            () -> logOf(damaged).contains("when the others have a quorum without it")
                                    || logOf(damaged).contains(REBUILT));
            damaged.awaitServing(soon());
            createAt(leader, "/meanwhile", new byte[] {1});
            absent.start();
            awaitLog(damaged, 0, REBUILT);
            assertComplete(damaged);
            assertKeptItsVote(damaged);
        });
    }

    /** The only test that waits for the released pause between two checks of a store. */
    @Test
    void aLaterCheckFindsCorruptionThatNobodyReads() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded(), ensemble -> {
            ServerProcess server = ensemble.server(1);
            createAt(server, "/unread", data(0));
            server.stop();
            server.start();
            server.awaitServing(soon());
            soon().await("the first check is over", Deadline.in(FIRST_CHECK)::hasPassed);

            assertThat(TableDamage.in(server)).isPresent();

            // The scan pauses for 500 times the duration of its last pass, which is minutes on a busy machine.
            Deadline.in(Duration.ofMinutes(10))
                    .await("the next check", () -> logOf(server).contains(REBUILT));
            assertThat(read(server, "/unread")).isEqualTo(data(0));
        });
    }

    @Test
    void aStoreIsFetchedWithoutALeaderAndServersWithoutAnySoundStoreReportThat() throws Exception {
        FaultTrial.run(withShortLog(3), ensemble -> {
            fill(ensemble);
            ServerProcess sound = ensemble.server(1);
            ServerProcess damaged = ensemble.server(2);
            ServerProcess behind = ensemble.server(3);
            behind.stop();
            for (int i = 0; i < ZNODES / 2; i++) {
                createAt(sound, "/later" + i, data(i));
            }
            damaged.stop();
            sound.stop();
            destroyStoreAndCheckpoints(damaged);
            destroyStoreAndCheckpoints(behind);

            behind.start();
            startUntil(damaged, "If the stores of all servers are corrupt, restore a backup");
            assertThat(ownFile(damaged, "CURRENT")).hasContent("damaged");
            // The source must first replace its own checkpoints.
            destroyCurrentFilesIn(sound.dataFolder().resolve("checkpoints"));
            sound.start();

            for (ServerProcess server : List.of(damaged, behind)) {
                awaitLog(server, 0, FETCHED);
                assertComplete(server);
                assertThat(read(server, "/later5")).isEqualTo(data(5));
                assertKeptItsVote(server);
            }
            assertThat(logOf(sound))
                    .contains("creating a new one from the store")
                    .doesNotContain(REBUILT);
            FaultTrial.assertEqualDigests(ensemble);
        });
    }

    @Test
    void aServerRepairsEachOfItsOtherFilesFromTheEnsemble() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded(), ensemble -> {
            ServerProcess server =
                    ensemble.server(ensemble.awaitLeader(FaultTrial.TIMEOUT).id() % 3 + 1);
            Map<String, String> damages = new LinkedHashMap<>();
            damages.put("identity", "");
            damages.put("raft-meta.conf", "damaged");
            damages.put("raft-meta", "term=1x\nvotedFor=1\n");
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
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 3), Set.of(1, 2), ensemble -> {
            ServerProcess leader = Operator.makeLeader(ensemble, 1);
            ServerProcess damaged = ensemble.server(leader.id() % 3 + 1);
            ServerProcess behind = ensemble.server(damaged.id() % 3 + 1);
            behind.stop();
            createAt(leader, "/acknowledged", data(0));
            ServerJvm.kill9(damaged);
            ServerJvm.kill9(leader);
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

    private static EnsembleSettings withShortLog(int servers) {
        return EnsembleSettings.of(ServerKind.PADDOCK, servers)
                .embedded()
                .withConfig("paddock.snapshotLogBytes", "1m")
                .withConfig("paddock.logEntriesKept", "5");
    }

    /** Writes so much that no log reaches back to the first entry. */
    private static void fill(LocalEnsemble ensemble) throws Exception {
        for (int i = 0; i < ZNODES; i++) {
            createAt(ensemble.server(1), "/n" + i, data(i));
        }
        for (ServerProcess server : ensemble.servers()) {
            File log = server.dataFolder().resolve("raft").toFile().listFiles(File::isDirectory)[0];
            soon().await(
                            "a purge",
                            () -> new File(log, "current")
                                            .list((folder, name) -> name.matches("log_(0-.*|inprogress_0)"))
                                            .length
                                    == 0);
        }
    }

    private static Path saveBackup(ServerProcess server) {
        Path file = server.dataFolder().resolveSibling("app.snapshot");
        assertThat(EmbeddedShell.outputOf(server.connectString(), "snapshot", "save", file.toString()))
                .contains("Saved ");
        return file;
    }

    /** Follows the runbooks for corrupt stores. All servers must be down. */
    private static void restoreOnEmptyServers(String page, LocalEnsemble ensemble, Path backup) throws Exception {
        ServerProcess first = ensemble.server(1);
        try (Runbook runbook = new Runbook(page, Map.of("FILE", backup.toString()))) {
            assertThat(runbook.next(first)).contains("can be restored");
            for (ServerProcess server : ensemble.servers()) {
                server.wipe();
                server.start();
            }
            ensemble.awaitServing();
            assertThat(runbook.confirmNext(first)).contains("Restored ");
            assertThat(runbook.next(first)).isEmpty();
            awaitLog(first, 0, "saved a backup of");
            assertComplete(first);
            runbook.awaitHealthy(first);
        }
    }

    private static void startUntil(ServerProcess server, String text) throws Exception {
        int logged = logOf(server).length();
        server.start();
        awaitLog(server, logged, text);
    }

    private static void destroyStoreAndCheckpoints(ServerProcess server) throws IOException {
        destroyCurrentFilesIn(server.dataFolder());
    }

    private static void destroyCurrentFilesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path current : files.filter(file -> file.endsWith("CURRENT")).toList()) {
                Files.writeString(current, "damaged");
            }
        }
    }

    private static void assertKeptItsVote(ServerProcess server) {
        assertThat(logOf(server)).doesNotContain("has lost its data");
        assertThat(server.dataFolder().resolve("damaged/raft")).doesNotExist();
    }

    /** Leaves out checkpoints, and the files of an earlier repair. */
    private static Path ownFile(ServerProcess server, String name) throws IOException {
        try (Stream<Path> files = Files.walk(server.dataFolder())) {
            return files.filter(file -> file.endsWith(name))
                    .filter(file -> !server.dataFolder()
                            .relativize(file)
                            .toString()
                            .matches("(checkpoints|past|store\\.replaced|damaged[.0-9]*)/.*"))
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
        server.awaitServing(soon());
        try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS)) {
            client.zookeeper().sync("/");
            for (int i = 0; i < ZNODES; i++) {
                assertThat(client.zookeeper().getData("/n" + i, false, null)).isEqualTo(data(i));
            }
        }
    }
}
