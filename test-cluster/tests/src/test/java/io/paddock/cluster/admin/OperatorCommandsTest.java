package io.paddock.cluster.admin;

import static io.paddock.cluster.admin.AdminEnsemble.SUPER;
import static io.paddock.cluster.admin.AdminEnsemble.TIMEOUT;
import static io.paddock.cluster.admin.AdminEnsemble.json;
import static io.paddock.cluster.admin.AdminEnsemble.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.migration.ZooKeeperReleases;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xerial.snappy.SnappyOutputStream;
import tools.jackson.databind.JsonNode;

/** Exchanges snapshots with a real ZooKeeper through the AdminServer, and compares statuses and metrics. */
final class OperatorCommandsTest {
    private static AdminEnsemble paddock;
    private static AdminEnsemble zookeeper;

    @BeforeAll
    static void start() throws Exception {
        paddock = new AdminEnsemble(settings(ServerKind.PADDOCK));
        zookeeper = new AdminEnsemble(settings(ServerKind.ZOOKEEPER));
        for (AdminEnsemble ensemble : List.of(paddock, zookeeper)) {
            ensemble.start();
            plant(ensemble);
        }
    }

    private static EnsembleSettings settings(ServerKind kind) {
        return EnsembleSettings.of(kind, 1).withConfig("admin.rateLimiterIntervalInMS", "0");
    }

    @AfterAll
    static void stop() {
        paddock.close();
        zookeeper.close();
    }

    private static void plant(AdminEnsemble ensemble) throws Exception {
        try (OfficialClient client = ensemble.connect(1)) {
            ZooKeeper zk = client.zookeeper();
            byte[] large = new byte[700_000];
            new Random(1).nextBytes(large);
            zk.create("/app", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            zk.create("/app/größe x", large, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            zk.create("/app/container", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
            zk.create("/app/ttl", new byte[1], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, null, 86_400_000);
            for (int i = 0; i < 20; i++) {
                zk.create("/app/container/n", new byte[i], Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            }
            zk.delete("/app/container/n0000000003", -1);
            create(zk, "/limited", "");
            create(zk, "/zookeeper/quota/limited", "");
            create(
                    zk,
                    "/zookeeper/quota/limited/zookeeper_limits",
                    "count=-1,bytes=900=;byteHardLimit=-1;countHardLimit=2");
            create(zk, "/zookeeper/quota/limited/zookeeper_stats", "count=1,bytes=0");
            zk.setACL("/", Ids.CREATOR_ALL_ACL, -1);
        }
    }

    private static void create(ZooKeeper zk, String path, String data) throws Exception {
        zk.create(path, data.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Describes all of {@code /app}, and the contents and the usage of the quota. */
    private static List<String> tree(AdminEnsemble ensemble) throws Exception {
        try (OfficialClient client = ensemble.connect(1)) {
            ZooKeeper zk = client.zookeeper();
            List<String> lines = new ArrayList<>(zk.getChildren("/limited", false));
            lines.add(new String(zk.getData("/zookeeper/quota/limited/zookeeper_stats", false, null), UTF_8));
            for (String path : new TreeSet<>(org.apache.zookeeper.ZKUtil.listSubTreeBFS(zk, "/app"))) {
                Stat stat = new Stat();
                lines.add(path + " " + Arrays.hashCode(zk.getData(path, false, stat)) + " " + stat
                        + zk.getACL(path, null));
            }
            return lines;
        }
    }

    private static byte[] snapshotWithAnEphemeral(AdminEnsemble ensemble) throws Exception {
        try (OfficialClient client = ensemble.connect(1)) {
            client.zookeeper().setData("/app/ttl", new byte[2], -1);
            client.zookeeper().create("/limited/lock", new byte[5], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            return ensemble.snapshot(1);
        }
    }

    @Test
    void zooKeeperStartsFromOurSnapshotAndRestoresIt() throws Exception {
        try (AdminEnsemble fresh = new AdminEnsemble(settings(ServerKind.ZOOKEEPER))) {
            byte[] first = snapshotWithAnEphemeral(paddock);
            Path directory =
                    Files.createDirectories(fresh.server(1).dataFolder().resolve("version-2"));
            Files.write(
                    directory.resolve("snapshot."
                            + json(200, paddock.get(1, "lsnp")).get("zxid").asString()),
                    first);

            fresh.start();
            assertThat(tree(fresh)).isEqualTo(tree(paddock));

            HttpResponse<byte[]> second = paddock.get(1, "snap");
            JsonNode restored =
                    json(200, fresh.post(1, "restore", second.body()).join());
            assertThat(second.headers().firstValue("last_zxid"))
                    .hasValue("0x" + Long.toHexString(restored.get("last_zxid").asLong()));
            assertThat(tree(fresh)).isEqualTo(tree(paddock));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "gzip", "snappy"})
    void weRestoreZooKeepersSnapshotWithoutItsEphemerals(String compression) throws Exception {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = switch (compression) {
            case "gzip" -> new GZIPOutputStream(file);
            case "snappy" -> new SnappyOutputStream(file);
            default -> file;
        }) {
            out.write(snapshotWithAnEphemeral(zookeeper));
        }

        JsonNode reply = json(200, paddock.post(1, "rest", file.toByteArray()).join());

        assertThat(reply.propertyNames()).containsExactly("last_zxid", "command", "error");
        assertThat(tree(paddock)).isEqualTo(tree(zookeeper));
        assertThat(transfers()).isEmptyDirectory();
    }

    private static Path transfers() {
        return paddock.server(1).dataFolder().resolve("admin-transfers");
    }

    @Test
    void aSnapshotThatIsOnlySavedIsABackupThatCanBeRestored() throws Exception {
        List<String> before = tree(paddock);

        HttpResponse<byte[]> reply = paddock.get(1, "snapshot?streaming=false");

        assertThat(json(200, reply)).isEqualTo(json(200, zookeeper.get(1, "snapshot?streaming=false")));
        try (Stream<Path> files = Files.list(paddock.server(1).dataFolder().resolve("backups"))) {
            byte[] backup = Files.readAllBytes(files.findFirst().orElseThrow());
            assertThat(reply.headers().firstValueAsLong("snapshot_size")).hasValue(backup.length);
            assertThat(json(
                                    500,
                                    paddock.post(1, "restore", Arrays.copyOf(backup, backup.length - 50))
                                            .join())
                            .toString())
                    .contains("nothing changed", "ends too early");
            try (OfficialClient client = paddock.connect(1)) {
                assertThat(client.zookeeper().exists("/zookeeper/restore", false))
                        .isNull();
                client.zookeeper().delete("/app/ttl", -1);
            }
            json(200, paddock.post(1, "restore", backup).join());
        }
        assertThat(tree(paddock)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"'',401", "Basic c3VwZXI6c2VjcmV0,401", "x509,401", "digest,401", "ip,403", "digest super:guess,403"})
    void strangersGetZooKeepersStatus(String login, int status) throws Exception {
        for (AdminEnsemble ensemble : List.of(zookeeper, paddock)) {
            json(status, send(ensemble.request(1, "snapshot", login)).join());
            json(
                    status,
                    send(ensemble.request(1, "restore", login).POST(HttpRequest.BodyPublishers.noBody()))
                            .join());
        }
    }

    @Test
    void wrongRequestsNeverHaveStatus200AndChangeNothing() throws Exception {
        List<String> before = tree(paddock);
        byte[] corrupt = zookeeper.snapshot(1);
        corrupt[corrupt.length / 2]++;

        for (AdminEnsemble ensemble : List.of(zookeeper, paddock)) {
            json(500, ensemble.post(1, "restore", corrupt).join());
            json(500, ensemble.post(1, "restore", Arrays.copyOf(corrupt, 1000)).join());
        }
        json(400, paddock.post(1, "restore", new byte[0]).join());
        json(400, paddock.get(1, "snapshot/?streaming=1"));
        json(405, paddock.get(1, "restore"));
        json(
                403,
                send(paddock.request(1, "snapshot", SUPER).header("Sec-Fetch-Site", "cross-site"))
                        .join());
        json(
                403,
                send(paddock.request(1, "restore", "ip")
                                .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[20 << 20])))
                        .join());

        assertThat(tree(paddock)).isEqualTo(before);
        assertThat(transfers()).isEmptyDirectory();
    }

    @Test
    void onlyAnOperatorIsAskedForItsBodyAndAnInterruptedOneLeavesNoFile() throws Exception {
        try (Socket stranger = announceUpload("ip");
                Socket operator = announceUpload(SUPER)) {
            assertThat(new String(stranger.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 403");
            assertThat(new String(operator.getInputStream().readNBytes(12), UTF_8))
                    .isEqualTo("HTTP/1.1 100");
            operator.getOutputStream().write(new byte[300_000]);
            json(429, paddock.post(1, "restore", new byte[1]).join());

            operator.shutdownOutput();

            assertThat(new String(operator.getInputStream().readAllBytes(), UTF_8))
                    .contains("HTTP/1.1 400", "incomplete");
            assertThat(transfers()).isEmptyDirectory();
        }
    }

    private static Socket announceUpload(String login) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), paddock.port(1));
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.getOutputStream()
                .write(("POST /commands/restore HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + login
                                + "\r\nExpect: 100-continue\r\nContent-Length: 9000000000\r\n\r\n")
                        .getBytes(UTF_8));
        return socket;
    }

    @Test
    void shedClientsKeepTheirSessions() throws Exception {
        try (OfficialClient one = paddock.connect(1);
                OfficialClient other = paddock.connect(1)) {
            for (String wrong :
                    List.of("", "{}", "{\"percentage\":101}", "{\"percentage\":-1}", "{\"percentage\":\"x\"}")) {
                json(400, paddock.post(1, "shed", wrong.getBytes(UTF_8)).join());
            }

            JsonNode reply = json(
                    200,
                    paddock.post(1, "shed_connections", "{\"percentage\":50}".getBytes(UTF_8))
                            .join());

            assertThat(reply.get("connections_shed").asInt()).isEqualTo(1);
            assertThat(reply.get("percentage_requested").asInt()).isEqualTo(50);
            Deadline.in(TIMEOUT)
                    .await(
                            "one has reconnected",
                            () -> one.disconnections() + other.disconnections() == 1
                                    && one.isConnected()
                                    && other.isConnected());
        }
    }

    @Test
    void sheddingAnswersAsInZooKeeper310() throws Exception {
        try (AdminEnsemble newer = new AdminEnsemble(settings(ServerKind.ZOOKEEPER))) {
            newer.server(1).install(Optional.of(ZooKeeperReleases.of("3.10.0")));
            newer.start();

            assertThat(repliesToShedding(paddock)).isEqualTo(repliesToShedding(newer));
        }
    }

    private static List<Object> repliesToShedding(AdminEnsemble ensemble) throws Exception {
        List<Object> replies = new ArrayList<>();
        try (OfficialClient client = ensemble.connect(1)) {
            for (String body :
                    List.of("", "{", "{}", "{\"percentage\":101}", "{\"percentage\":0}", "{\"percentage\":100}")) {
                HttpResponse<byte[]> reply =
                        ensemble.post(1, "shed", body.getBytes(UTF_8)).join();
                replies.add(reply.statusCode() == 200 ? json(200, reply) : reply.statusCode());
            }
            Deadline.in(TIMEOUT).await("it has reconnected", () -> client.disconnections() > 0 && client.isConnected());
        }
        return replies;
    }

    @Test
    void metricsByNamespaceHaveZooKeepersKeysAndValues() throws Exception {
        assertThat(metricsAfterWork(paddock)).hasSize(15).isEqualTo(metricsAfterWork(zookeeper));
    }

    private static Map<String, String> metricsAfterWork(AdminEnsemble ensemble) throws Exception {
        ensemble.server(1).words().answer("srst");
        try (OfficialClient client = ensemble.connect(1)) {
            ZooKeeper zk = client.zookeeper();
            String path = zk.create("/limited/e", new byte[7], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            zk.multi(List.of(Op.check(path, 0), Op.setData(path, new byte[30], 0)));
            zk.multi(List.of(Op.getData(path), Op.getChildren("/limited"), Op.getData("/limited/absent")));
            zk.getData(path, false, null);
            zk.getChildren("/limited", false);
            zk.getACL(path, null);
            zk.exists(path, false);
            zk.exists("/limited/absent", false);
            assertThatThrownBy(() -> create(zk, "/limited/more", ""))
                    .isInstanceOf(KeeperException.QuotaExceededException.class);
            assertThatThrownBy(() -> zk.multi(List.of(
                            Op.setData(path, new byte[1], -1),
                            Op.create("/limited/more", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))))
                    .isInstanceOf(KeeperException.QuotaExceededException.class);
        }
        Map<String, String> metrics = new TreeMap<>(ensemble.server(1).words().monitor());
        metrics.keySet().removeIf(key -> !key.matches(".*_limited_.*_per_namespace"));
        return metrics;
    }

    @Test
    @Tag("release")
    void aSnapshotMayBeLargerThanTheHeap(@TempDir Path directory) throws Exception {
        try (AdminEnsemble small =
                new AdminEnsemble(settings(ServerKind.PADDOCK).withJvmArgument("-Xmx96m"))) {
            small.start();
            Random random = new Random(1);
            byte[] data = new byte[500_000];
            try (OfficialClient client = small.connect(1)) {
                for (int i = 0; i < 240; i++) {
                    random.nextBytes(data);
                    client.zookeeper().create("/n" + i, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                }
            }
            Path file = directory.resolve("snapshot");
            HttpClient.newHttpClient()
                    .send(small.request(1, "snapshot", SUPER).build(), HttpResponse.BodyHandlers.ofFile(file));

            json(
                    200,
                    send(small.request(1, "restore", SUPER).POST(HttpRequest.BodyPublishers.ofFile(file)))
                            .join());

            try (OfficialClient client = small.connect(1)) {
                assertThat(client.zookeeper().getData("/n239", false, null)).isEqualTo(data);
            }
        }
    }
}
