package io.paddock.cluster.upgrade;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.command.EnsembleFormat;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the {@link StoredData} of every release with this build, and compares the tree with the one that it served. */
final class StoredDataTest {
    private static final EnsembleSettings SETTINGS = StoredData.SETTINGS.embedded();

    @TempDir
    private Path directory;

    static List<String> releases() throws IOException {
        try (Stream<Path> files = Files.list(StoredData.DIRECTORY)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("[\\d.]+\\.zip"))
                    .map(name -> name.replace(".zip", ""))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theKilledEnsembleAndTheBackupOfAReleaseOpenWhole(String release) throws Exception {
        StoredData data = new StoredData(release);
        try (LocalEnsemble ensemble = data.prepare(SETTINGS)) {
            start(ensemble.servers());

            assertTree(ensemble.servers(), data.lines("tree"));
            for (ServerProcess server : ensemble.servers()) {
                assertThat(server.metrics()).containsEntry("zk_format", String.valueOf(EnsembleFormat.OLDEST_WRITTEN));
                assertThat(server.dataFolder().resolve("seen-servers")).doesNotExist();
            }
            assertThatNumbersAndQuotasContinue(ensemble.server(1));
            assertThatTheSessionOwnsItsEphemerals(ensemble.server(2), data.lines("session"));
            assertThatTheUpgradeIsFinalizedOnRequest(ensemble);
            assertThatThePastReplaysOldEntries(ensemble.server(3));
            if (!release.equals("0.1.0")) {
                Path backup = Files.write(directory.resolve("backup"), data.bytes("backup"));
                shell(ensemble.server(1)).run("snapshot", "restore", backup.toString(), "--yes");
                assertTree(ensemble.servers(), data.lines("backup-tree"));
            }
        }
    }

    @Test
    void aServerThatTheThirdReleaseHasFencedStaysOutOfService() throws Exception {
        StoredData data = new StoredData("0.3.0-fenced");
        try (LocalEnsemble ensemble = data.prepare(SETTINGS)) {
            ServerProcess fenced = ensemble.server(3);
            start(ensemble.servers().subList(0, 2));

            for (int start = 0; start < 2; start++) {
                Files.write(fenced.log(), new byte[0]);
                fenced.start();
                assertThat(fenced.awaitExit(soon())).isNotZero();
                assertThat(fenced.log()).content().contains("state differs from that of the majority");
            }
            assertTree(ensemble.servers().subList(0, 2), data.lines("tree"));
        }
    }

    @Test
    void znodesOfTheFirstReleaseAtReservedPathsDoNoHarm() throws Exception {
        String root = "/zookeeper/paddock";
        try (LocalEnsemble ensemble = new StoredData("0.1.0-reserved-paths")
                .prepare(EnsembleSettings.of(ServerKind.PADDOCK, 1)
                        .embedded()
                        .withJvmArgument(StoredData.SUPER_DIGEST))) {
            start(ensemble.servers());

            try (OfficialClient client = StoredData.connect(ensemble.connectString())) {
                ZooKeeper zookeeper = client.zookeeper();
                assertThat(new String(zookeeper.getData(root, false, null), UTF_8))
                        .contains("product=paddock")
                        .doesNotContain("delete.tree");
                zookeeper.delete(root + "/tree/kafka", -1);
                assertThatThrownBy(() -> zookeeper.delete(root + "/tree/kafka", -1))
                        .isInstanceOf(KeeperException.NoNodeException.class);
                shell(ensemble.server(1)).run("deleteall", "/old");
                assertThat(zookeeper.getChildren(root + "/tree", false)).containsExactly("old");
                shell(ensemble.server(1)).run("deleteall", root);

                assertThat(zookeeper.getChildren("/", false)).containsExactlyInAnyOrder("kafka", "zookeeper");
                assertThat(zookeeper.getChildren("/zookeeper", false)).containsExactlyInAnyOrder("config", "quota");
            }
        }
    }

    private static void start(List<ServerProcess> servers) throws Exception {
        for (ServerProcess server : servers) {
            server.start();
        }
        for (ServerProcess server : servers) {
            server.awaitServing(soon());
        }
    }

    private static void assertTree(List<ServerProcess> servers, List<String> expected) throws Exception {
        ReplicaChecker.awaitEqual(servers.stream().map(ServerProcess::words).toList(), soon());
        for (ServerProcess server : servers) {
            try (OfficialClient client = StoredData.connect(server.connectString())) {
                assertThat(StoredData.treeOf(client.zookeeper()))
                        .as("%s", server)
                        .containsExactlyElementsOf(expected);
            }
        }
    }

    private static void assertThatNumbersAndQuotasContinue(ServerProcess server) throws Exception {
        try (OfficialClient client = StoredData.connect(server.connectString())) {
            ZooKeeper zookeeper = client.zookeeper();
            assertThat(zookeeper.create("/saved/queue/n-", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL))
                    .isEqualTo("/saved/queue/n-0000000005");
            assertThat(new String(zookeeper.getData("/zookeeper/quota/saved/zookeeper_stats", false, null), UTF_8))
                    .startsWith("count=14,");
        }
    }

    private static void assertThatTheSessionOwnsItsEphemerals(ServerProcess server, List<String> session)
            throws Exception {
        ZooKeeper owner = new ZooKeeper(
                server.connectString(),
                StoredData.SESSION_TIMEOUT_MS,
                event -> {},
                Long.parseLong(session.get(0)),
                HexFormat.of().parseHex(session.get(1)));
        try {
            assertThat(owner.getEphemerals()).containsExactlyInAnyOrder("/saved/ephemeral", "/tail/queue/n-0000000005");
        } finally {
            owner.close();
        }
        try (OfficialClient client = StoredData.connect(server.connectString())) {
            assertThat(client.zookeeper().exists("/saved/ephemeral", false)).isNull();
        }
    }

    private static void assertThatTheUpgradeIsFinalizedOnRequest(LocalEnsemble ensemble) throws Exception {
        shell(ensemble.server(1)).run("upgrade", "finalize");

        ReplicaChecker.awaitEqual(
                ensemble.servers().stream().map(ServerProcess::words).toList(), soon());
        for (ServerProcess server : ensemble.servers()) {
            assertThat(server.metrics()).containsEntry("zk_format", String.valueOf(EnsembleFormat.CURRENT));
        }
    }

    /** The server has no snapshot, so it replays the whole log of the release. The stored moments are too old to ask for. */
    private static void assertThatThePastReplaysOldEntries(ServerProcess server) throws Exception {
        try (OfficialClient client = StoredData.connect(server.connectString())) {
            long zxid = client.zookeeper().setData("/tail/null", null, -1).getMzxid();
            client.zookeeper().setData("/saved", null, -1);

            assertThat(shell(server).run("get", "/saved", "--at", "0x" + Long.toHexString(zxid)))
                    .contains("räksmörgås");
        }
    }

    private static EmbeddedShell shell(ServerProcess server) {
        return new EmbeddedShell(server.connectString(), StoredData.SUPER_USER);
    }
}
