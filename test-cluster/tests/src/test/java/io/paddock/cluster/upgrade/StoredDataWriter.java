package io.paddock.cluster.upgrade;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

/** Runs a release, and writes its {@link StoredData}. CONTRIBUTING.md has the command. */
final class StoredDataWriter {
    /** Runs only on request, because the name of this class is not that of a test. */
    @Test
    void write() throws Exception {
        String version = Objects.requireNonNull(System.getProperty("stored.version"), "set -Dstored.version");
        String commit = Objects.requireNonNull(System.getProperty("stored.commit"), "set -Dstored.commit");
        Optional<ReleasedBuild> release = Optional.of(ReleasedBuild.of(commit));
        Path backups = Files.createTempDirectory("paddock-backups-");
        try (LocalEnsemble ensemble = LocalEnsemble.start(
                StoredData.SETTINGS
                        .withConfig("paddock.snapshotLogBytes", "1M")
                        .withConfig("paddock.backupDir", backups.toString()),
                release)) {
            Map<String, byte[]> entries = new TreeMap<>();
            ensemble.awaitConfiguration();
            try (OfficialClient client = StoredData.connect(ensemble.server(3).connectString())) {
                fill(client.zookeeper(), "/saved");
                soon().await("the ensemble writes its newest format", () -> writesNewestFormat(ensemble.server(3)));
            }
            // This server stays behind, so the release that opens the data has to apply all later entries itself.
            ensemble.server(3).kill9();
            ensemble.awaitLeader(Duration.ofMinutes(1));
            ensemble.awaitServing();
            if (!version.equals("0.1.0")) {
                saveAndRestore(ensemble.server(1), backups, entries);
            }
            writeAndKill(ensemble, entries);
            new StoredData(version).write(ensemble, entries);
        }
        Files.delete(backups);
    }

    private static boolean writesNewestFormat(ServerProcess server) throws InterruptedException {
        try {
            Map<String, String> metrics = server.metrics();
            return Objects.equals(metrics.get("zk_format"), metrics.get("zk_format_supported"));
        } catch (IOException notServing) {
            return false;
        }
    }

    /** Creates znodes of all kinds. Containers and TTL znodes have children, so that they stay at any date. */
    static void fill(ZooKeeper client, String root) throws Exception {
        List<ACL> narrow = Arrays.asList(
                new ACL(Perms.ALL, new Id("digest", "alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E=")),
                new ACL(Perms.READ | Perms.WRITE, new Id("ip", "192.0.2.0/24")));
        client.create(root, "räksmörgås".getBytes(UTF_8), OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        String quota = client.create("/zookeeper/quota" + root, null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        create(client, quota + "/zookeeper_limits", "count=100,bytes=-1".getBytes(UTF_8));
        create(client, quota + "/zookeeper_stats", "count=0,bytes=0".getBytes(UTF_8));
        create(client, root + "/null", null);
        create(client, root + "/large", "large".repeat(20_000).getBytes(UTF_8));
        client.create(root + "/größe-名", new byte[0], narrow, CreateMode.PERSISTENT);
        client.setData(root + "/größe-名", new byte[] {0, -1}, 0);
        client.setACL(root + "/large", narrow, 0);
        client.create(root + "/timed", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, new Stat(), 3_600_000);
        create(client, root + "/timed/child", null);
        client.create(root + "/queue", null, OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
        for (int i = 0; i < 5; i++) {
            client.create(root + "/queue/n-", new byte[i], OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        }
        client.multi(List.of(
                Op.delete(root + "/queue/n-0000000004", 0),
                Op.create(root + "/multi", new byte[] {1}, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                Op.check(root, 0)));
        assertThatThrownBy(() -> client.multi(List.of(Op.delete(root + "/multi", 0), Op.check(root, 7))))
                .isInstanceOf(KeeperException.BadVersionException.class);
    }

    private static void create(ZooKeeper client, String path, byte[] data) throws Exception {
        client.create(path, data, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Lets the server write a backup, and puts the restore of that backup into the log. */
    private static void saveAndRestore(ServerProcess server, Path backups, Map<String, byte[]> entries)
            throws Exception {
        try (OfficialClient client = StoredData.connect(server.connectString())) {
            ZooKeeper zookeeper = client.zookeeper();
            entries.put("backup-tree", text(StoredData.treeOf(zookeeper)));
            zookeeper.setData("/zookeeper/paddock/backup", new byte[0], -1);
            soon().await("the backup is saved", () -> backupIn(backups).isPresent());
            Path file = backupIn(backups).orElseThrow();
            entries.put("backup", Files.readAllBytes(file));
            create(zookeeper, "/undone", null);
            Stat upload = new Stat();
            zookeeper.create("/zookeeper/restore", new byte[0], OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, upload);
            create(zookeeper, "/zookeeper/restore/0000000000", Files.readAllBytes(file));
            Files.delete(file);
            byte[] number = String.valueOf(upload.getCzxid()).getBytes(UTF_8);
            // The restore can end this session before the reply.
            zookeeper.setData("/zookeeper/paddock/restore", number, -1, null, null);
            soon().await("the restore ends the session", client::isExpired);
        }
    }

    private static Optional<Path> backupIn(Path directory) {
        return Stream.of(directory.toFile().listFiles())
                .filter(file -> file.getName().endsWith(".snapshot"))
                .map(File::toPath)
                .findFirst();
    }

    /** Leaves a snapshot, later entries in the log, and an open session. */
    private static void writeAndKill(LocalEnsemble ensemble, Map<String, byte[]> entries) throws Exception {
        try (OfficialClient client = StoredData.connect(ensemble.server(1).connectString())) {
            ZooKeeper zookeeper = client.zookeeper();
            assertThat(zookeeper.exists("/undone", false)).isNull();
            zookeeper.create("/saved/ephemeral", new byte[] {1}, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            create(zookeeper, "/padding", null);
            for (int i = 0; i < 3; i++) {
                zookeeper.setData("/padding", new byte[400_000], i);
            }
            Path checkpoints = ensemble.server(1).dataFolder().resolve("checkpoints");
            soon().await(
                            "server 1 has a snapshot",
                            () -> Stream.of(checkpoints.toFile().list()).anyMatch(name -> name.matches("\\d+_\\d+")));
            zookeeper.delete("/padding", -1);
            fill(zookeeper, "/tail");
            zookeeper.create("/tail/queue/n-", null, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            entries.put("tree", text(StoredData.treeOf(zookeeper)));
            String password = HexFormat.of().formatHex(zookeeper.getSessionPasswd());
            entries.put("session", text(List.of(String.valueOf(zookeeper.getSessionId()), password)));
            ensemble.server(1).kill9();
            ensemble.server(2).kill9();
        }
    }

    static byte[] text(List<String> lines) {
        return String.join("\n", lines).getBytes(UTF_8);
    }
}
