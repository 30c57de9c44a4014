package io.paddock.cluster.admin;

import static io.paddock.cluster.admin.AdminEnsemble.TIMEOUT;
import static io.paddock.cluster.admin.AdminEnsemble.json;
import static io.paddock.cluster.admin.AdminEnsemble.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The AdminServer's commands on two voters and an observer, and their settings. */
final class EnsembleCommandsTest {
    @Test
    void theSameRestoreOnEachServerKeepsTheWritesInBetween() throws Exception {
        try (AdminEnsemble ensemble =
                new AdminEnsemble(settings(ServerKind.PADDOCK).withConfig("admin.rateLimiterIntervalInMS", "0"))) {
            ensemble.start();
            create(ensemble, "/saved");
            byte[] snapshot = ensemble.snapshot(3);
            assertThat(json(200, ensemble.get(ensemble.leader(), "observers")).findValuesAsString("sid"))
                    .containsExactly("3");
            create(ensemble, "/lost");

            for (int id = 1; id <= 3; id++) {
                assertThat(json(200, ensemble.post(id, "restore", snapshot).join())
                                .has("already_restored"))
                        .isEqualTo(id > 1);
                create(ensemble, "/after" + id);
            }
            assertThat(children(ensemble)).containsOnly("zookeeper", "saved", "after1", "after2", "after3");

            // A second round restores again, also if all servers get it at once.
            for (CompletableFuture<HttpResponse<byte[]>> reply : Stream.of(1, 2, 3)
                    .map(id -> ensemble.post(id, "restore", snapshot))
                    .toList()) {
                json(200, reply.join());
            }
            assertThat(children(ensemble)).containsOnly("zookeeper", "saved");
            Path log = ensemble.server(1).log();
            Deadline.in(TIMEOUT).await("the second restore in the log", () -> restoresIn(log) >= 2);
            assertThat(restoresIn(log)).isEqualTo(2);

            // A restart forgets the file.
            ensemble.server(3).stop();
            ensemble.server(3).start();
            ensemble.server(3).awaitServing(Deadline.in(TIMEOUT));
            json(429, ensemble.post(3, "restore", snapshot).join());

            // Without a quorum, the data may be stale.
            ensemble.server(2).kill9();
            json(503, ensemble.get(1, "snapshot"));
        }
    }

    private static EnsembleSettings settings(ServerKind kind) {
        return EnsembleSettings.of(kind, 2).withObservers(1);
    }

    private static void create(AdminEnsemble ensemble, String path) throws Exception {
        try (OfficialClient client = ensemble.connect(1)) {
            byte[] data = new byte[300_000];
            new Random(1).nextBytes(data);
            client.zookeeper().create(path, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    private static List<String> children(AdminEnsemble ensemble) throws Exception {
        try (OfficialClient client = ensemble.connect(2)) {
            return client.zookeeper().getChildren("/", false);
        }
    }

    @Test
    void theLeaderListsItsObservers() throws Exception {
        checkTheListOfObservers(ServerKind.PADDOCK);
    }

    @Test
    @Tag("surface")
    @Tag("release")
    void zooKeepersLeaderListsItsObserversAlike() throws Exception {
        checkTheListOfObservers(ServerKind.ZOOKEEPER);
    }

    private static void checkTheListOfObservers(ServerKind kind) throws Exception {
        try (AdminEnsemble ensemble = new AdminEnsemble(settings(kind).embedded())) {
            ensemble.start();
            for (int i = 0; i < 10; i++) {
                create(ensemble, "/n" + i);
            }
            int leader = ensemble.leader();

            JsonNode before = json(200, ensemble.get(leader, "observers"));
            json(200, ensemble.get(leader, "orst"));
            JsonNode after = json(200, ensemble.get(leader, "obsr"));

            assertThat(before.get("synced_observers").asInt()).isEqualTo(1);
            assertThat(before.at("/observers/0/sid").asInt()).isEqualTo(3);
            assertThat(before.at("/observers/0").propertyNames())
                    .containsOnly(
                            "remote_socket_address",
                            "sid",
                            "established",
                            "queued_packets",
                            "queued_packets_size",
                            "packets_received",
                            "packets_sent",
                            "requests",
                            "last_zxid");
            assertThat(after.at("/observers/0/packets_sent").asLong())
                    .isLessThan(before.at("/observers/0/packets_sent").asLong());
        }
    }

    @Test
    void settingsDisableACommandOrLimitItsRate() throws Exception {
        checkTheSettings(ServerKind.PADDOCK);
    }

    @Test
    @Tag("surface")
    @Tag("release")
    void theSameSettingsDisableOrLimitZooKeepersCommands() throws Exception {
        checkTheSettings(ServerKind.ZOOKEEPER);
    }

    private static void checkTheSettings(ServerKind kind) throws Exception {
        try (AdminEnsemble ensemble = new AdminEnsemble(EnsembleSettings.of(kind, 1)
                .embedded()
                .withConfig("admin.restore.enabled", "false")
                .withConfig("admin.rateLimiterIntervalInMS", "2000000000"))) {
            ensemble.start();

            byte[] snapshot = ensemble.snapshot(1);

            json(429, ensemble.get(1, "snapshot"));
            json(503, ensemble.post(1, "restore", snapshot).join());
            assertThat(ensemble.server(1).metrics()).containsEntry("zk_snapshot_rate_limited_count", "1");
        }
    }

    @Test
    void anUnlistedOperatorCannotUseUpTheLimitOfTheSuperUser() throws Exception {
        try (AdminEnsemble ensemble = new AdminEnsemble(EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("admin.rateLimiterIntervalInMS", "2000000000"))) {
            ensemble.start();

            assertThat(send(ensemble.request(1, "snapshot", "ip")).join().statusCode())
                    .isEqualTo(200);

            json(429, send(ensemble.request(1, "snapshot", "ip")).join());
            assertThat(ensemble.snapshot(1)).isNotEmpty();
        }
    }

    @Test
    void anOpenTreeMakesNoOperatorIfThePortsNameDifferentHosts() throws Exception {
        try (AdminEnsemble ensemble = new AdminEnsemble(
                EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded().withConfig("clientPortAddress", "localhost"))) {
            ensemble.start();

            json(403, send(ensemble.request(1, "snapshot", "ip")).join());
            assertThat(ensemble.snapshot(1)).isNotEmpty();
        }
    }

    private static long restoresIn(Path log) {
        try {
            return Files.readAllLines(log).stream()
                    .filter(line -> line.contains("restored the backup in"))
                    .count();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
