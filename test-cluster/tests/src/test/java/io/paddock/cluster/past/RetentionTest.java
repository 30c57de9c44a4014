package io.paddock.cluster.past;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleted values leave the files, on request and with time. */
final class RetentionTest {

    private final Random random = new Random(Long.getLong("paddock.seed", 1));

    @Test
    void aPurgeLeavesNoTraceOnAnyServerAndNamesTheRemainingCopies() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .embedded()
                .withSteadyLeader()
                .withConfig("paddock.diskReserveBytes", "0")
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", "0"))) {
            ServerProcess first = ensemble.awaitLeader(Duration.ofMinutes(2));
            ServerProcess absent = ensemble.server(first.id() % 3 + 1);
            soon().await(
                            "the newest format",
                            () -> run(first, "get /zookeeper/paddock").contains("sequence.raise=true"));
            List<String> values =
                    Stream.generate(() -> DiskSearch.value(random)).limit(3).toList();
            // The first purge takes the values into tables and checkpoints.
            run(
                    first,
                    "create /small %s; create /large %s; set /zookeeper/paddock/purge all"
                            .formatted(values.get(0), values.get(1).repeat(20)));
            awaitPurge(first);
            run(first, "set /zookeeper/paddock/backup ''; create /logged " + values.get(2));
            soon().await(
                            "the change feed",
                            () -> !DiskSearch.find(first.dataFolder().resolve("changes"), values.get(2))
                                    .isEmpty());
            soon().await(
                            "the backup",
                            () -> EmbeddedShell.outputOf(first.connectString(), "--operator", "purge", "--status")
                                    .contains("not purged: "));
            absent.stop();
            run(first, "set /small kept; delete /large; delete /logged");
            assertThat(values)
                    .allMatch(
                            value -> !DiskSearch.find(first.dataFolder(), value).isEmpty());

            String report = new EmbeddedShell(first.connectString(), "")
                    .run(status -> status == 1, "--operator", "purge", "--yes");
            absent.start();
            ensemble.awaitServing();
            awaitPurge(first);

            assertThat(report)
                    .contains(
                            "Server " + absent.id() + " does not answer",
                            "Server " + first.id() + " has purged",
                            ".snapshot");
            for (ServerProcess server : ensemble.servers()) {
                server.stop();
                values.forEach(value -> assertThat(DiskSearch.find(server.dataFolder(), value))
                        .allMatch(file -> report.contains(file.toString())));
            }
            for (ServerProcess server : ensemble.servers()) {
                server.start();
            }
            ensemble.awaitServing();
            assertThat(run(first, "get /small --at 0s")).endsWith("kept\n");
        }
    }

    @Test
    void aServerPurgesAgainAfterTheSnapshotOfOneThatHadNotFinished() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .embedded()
                .withSteadyLeader()
                .withConfig("paddock.diskReserveBytes", "0")
                .withConfig("paddock.snapshotLogBytes", "1048576")
                .withConfig("paddock.logEntriesKept", "0"))) {
            ServerProcess leader = ensemble.awaitLeader(Duration.ofMinutes(2));
            ServerProcess lagging = ensemble.server(leader.id() % 3 + 1);
            soon().await(
                            "the newest format",
                            () -> run(leader, "get /zookeeper/paddock").contains("sequence.raise=true"));
            String value = DiskSearch.value(random);
            String backup = run(leader, "create /db " + value + "; get /zookeeper/paddock/snapshot")
                    .replaceFirst("(?s).*?\\bid=(\\d+).*", "/zookeeper/paddock/snapshot/$1/end");
            run(leader, "delete /db; set /zookeeper/paddock/purge all");
            soon().await(
                            "the follower's purge",
                            () -> Files.exists(lagging.dataFolder().resolve("purged")));
            lagging.stop();
            try (OfficialClient client = OfficialClient.connect(leader.connectString(), 40_000)) {
                for (int i = 0; i < 40; i++) {
                    client.zookeeper().setData("/", new byte[500_000], -1);
                }
            }

            lagging.start();
            ensemble.awaitServing();
            // On a slow machine, the server has closed the idle backup already.
            EmbeddedShell.outputOf(leader.connectString(), "--operator", "get", backup);
            awaitPurge(leader);

            soon().await(
                            "the notice",
                            () -> run(lagging, "get /zookeeper/paddock/health").contains("\tpast-short\t"));
            lagging.stop();
            assertThat(DiskSearch.find(lagging.dataFolder(), value)).isEmpty();
        }
    }

    @Test
    void healthReportsAPurgeThatWaitsForABackup() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(single("1"))) {
            ServerProcess server = ensemble.server(1);
            String health = "get /zookeeper/paddock/health";
            String end = run(server, "create /db x; get /zookeeper/paddock/snapshot; set /zookeeper/paddock/purge all")
                    .replaceFirst("(?s).*?\\bid=(\\d+).*", "/zookeeper/paddock/snapshot/$1/end");

            soon().await("the notice", () -> run(server, health).contains("\tpurge-pending\t"));
            EmbeddedShell.outputOf(server.connectString(), "--operator", "get", end);
            soon().await("its end", () -> !run(server, health).contains("\tpurge-pending\t"));
        }
    }

    private static void awaitPurge(ServerProcess server) throws InterruptedException {
        soon().await(
                        "the purge of all servers",
                        () -> EmbeddedShell.outputOf(server.connectString(), "--operator", "purge", "--status")
                                        .lines()
                                        .filter(line -> line.contains("has purged"))
                                        .count()
                                == 3);
    }

    @ParameterizedTest(name = "paddock.pastHours={0}")
    @ValueSource(strings = {"0", "1"})
    void aQuietServerDeletesTheFilesOfAnExpiredValue(String hours) throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.start(single(hours).withJvmArgument("-Dio.paddock.pastHourMs=2000"))) {
            ServerProcess server = ensemble.server(1);
            String value = DiskSearch.value(random);
            run(server, "create /db " + value);
            soon().await(
                            "a checkpoint",
                            () -> !DiskSearch.find(server.dataFolder().resolve("checkpoints"), value)
                                    .isEmpty());

            run(server, "delete /db");

            soon().await(
                            "the end of the value",
                            () -> DiskSearch.find(server.dataFolder(), value).isEmpty());
        }
    }

    @Test
    void afterALongDowntimeNeitherAnswersNorFilesHaveADeletedValue() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(single("1"))) {
            ServerProcess server = ensemble.server(1);
            String value = DiskSearch.value(random);
            String zxid = run(server, "create /db " + value + "; stat /db; delete /db")
                    .replaceFirst("(?s).*cZxid = (\\w+).*", "$1");
            assertThat(run(server, "get /db --at " + zxid)).contains(value);
            assertThat(EmbeddedShell.outputOf(server.connectString(), "ls", "/", "--at", "61m"))
                    .contains("paddock.pastHours");
            server.stop();

            server.startWith(List.of("-Dio.paddock.pastHourMs=1"));
            server.awaitServing(soon());

            assertThat(EmbeddedShell.outputOf(server.connectString(), "get", "/db", "--at", zxid))
                    .contains("reaches back only to");
            assertThat(server.log()).content().contains("the server was down");
            soon().await(
                            "the end of the value",
                            () -> DiskSearch.find(server.dataFolder(), value).isEmpty());
        }
    }

    private static EnsembleSettings single(String hours) {
        return EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("paddock.diskReserveBytes", "0")
                .withConfig("paddock.pastHours", hours);
    }

    private static String run(ServerProcess server, String commands) {
        return new EmbeddedShell(server.connectString(), "")
                .run("--connect-timeout=60000", "--operator", "-c", commands);
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(2));
    }
}
