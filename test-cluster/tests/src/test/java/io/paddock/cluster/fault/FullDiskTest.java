package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.QuotaExceededException;
import org.apache.zookeeper.KeeperException.SystemErrorException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks that run out of space. The tests with a small file system of their own need the permission to mount one. */
final class FullDiskTest {
    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final int VALUE_BYTES = 100_000;
    private static final byte[] SMALL = {1};

    private final Random random = new Random(Long.getLong("paddock.seed", 1));

    @TempDir
    private Path directory;

    private boolean isMounted;

    @AfterEach
    void unmount() throws Exception {
        if (isMounted) {
            assertThat(run("umount", directory.toString())).isZero();
        }
    }

    @Test
    void growthIsRejectedOnlyWhileNoQuorumHasRoom() throws Exception {
        int httpPort = FreePorts.next();
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            ServerProcess roomy = ensemble.server(1);
            ServerProcess full = ensemble.server(2);
            roomy.startWith(List.of(
                    "-Dpaddock.httpApi=true",
                    "-Dzookeeper.admin.serverAddress=127.0.0.1",
                    "-Dzookeeper.admin.serverPort=" + httpPort));
            full.startWith(List.of("-Dpaddock.diskReserveBytes=1000000G"));
            ensemble.server(3).start();
            ensemble.awaitServing();
            try (OfficialClient client = connect(full)) {
                awaitRejecting(full, "0");
                assertThat(full.metrics().get("zk_disk_spare_bytes")).startsWith("-");
                create(client.zookeeper(), "/a", SMALL);
            }

            ensemble.server(3).stop();

            awaitRejecting(roomy, "1");
            awaitRejecting(full, "1");
            assertThatTheReasonIsGiven(roomy, httpPort);
            assertThatOnlyGrowthIsRejected(roomy);
            assertThatTheZnodesOfRecipesEndTheConnection(roomy);
            ensemble.server(3).start();
            ensemble.awaitServing();
            awaitRejecting(roomy, "0");
            try (OfficialClient client = connect(roomy)) {
                create(client.zookeeper(), "/b", SMALL);
            }
            FaultTrial.assertEqualDigests(ensemble);
        }
    }

    private void assertThatTheReasonIsGiven(ServerProcess server, int httpPort) throws Exception {
        String reason = "writes that add data, because the disk of server 2 is nearly full";
        String address = server.connectString();
        String backup = directory.resolve("backup").toString();
        EmbeddedShell.outputOf(address, "snapshot", "save", backup);
        HttpRequest put = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/v1/znodes/a"))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString("me:secret".getBytes(StandardCharsets.UTF_8)))
                .PUT(HttpRequest.BodyPublishers.ofString("x"))
                .build();
        HttpResponse<String> reply = HttpClient.newHttpClient().send(put, HttpResponse.BodyHandlers.ofString());

        assertThat(List.of(
                        reply.body(),
                        Files.readString(server.log()),
                        EmbeddedShell.outputOf(address, "create", "/b"),
                        EmbeddedShell.outputOf(address, "create", "-c", "/b"),
                        EmbeddedShell.outputOf(address, "cp", "/a", "/b"),
                        EmbeddedShell.outputOf(address, "health", "-p"),
                        EmbeddedShell.outputOf(address, "snapshot", "restore", "--yes", backup)))
                .allSatisfy(text -> assertThat(text).contains(reason));
        assertThat(reply.statusCode()).isEqualTo(507);
        assertThat(EmbeddedShell.outputOf(address, "-o", "json", "create", "-e", "/b"))
                .contains("\"QUOTAEXCEEDED\"", "Quota has exceeded : /b. ", reason);
        assertThat(EmbeddedShell.outputOf(address, "lock", "/a", "--", "true"))
                .contains("Quota has exceeded : /a/", reason);
        assertThat(EmbeddedShell.outputOf(address, "-o", "json", "health"))
                .contains("Quota has exceeded : /paddock-health-");
    }

    private static void assertThatOnlyGrowthIsRejected(ServerProcess server) throws Exception {
        try (OfficialClient client = connect(server)) {
            ZooKeeper zk = client.zookeeper();
            List<ThrowingCallable> growth = List.of(
                    () -> create(zk, "/b", SMALL),
                    () -> zk.setData("/a", new byte[2], -1),
                    () -> zk.setACL("/a", Ids.READ_ACL_UNSAFE, -1),
                    () -> zk.multi(List.of(
                            Op.delete("/a", -1), Op.create("/b", SMALL, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL))));
            assertThat(growth)
                    .allSatisfy(write -> assertThatThrownBy(write).isInstanceOf(QuotaExceededException.class));
            assertThat(zk.getData("/a", false, null)).isEqualTo(SMALL);
            zk.setData("/a", null, 0);
            zk.multi(List.of(Op.check("/a", 1), Op.delete("/a", -1)));
            assertThat(zk.exists("/a", false)).isNull();
        }
    }

    /** A leader latch creates its znode again after a reconnection, but not after an error. */
    private static void assertThatTheZnodesOfRecipesEndTheConnection(ServerProcess server) throws Exception {
        for (CreateMode mode : List.of(CreateMode.EPHEMERAL_SEQUENTIAL, CreateMode.CONTAINER)) {
            try (OfficialClient client = connect(server)) {
                assertThatThrownBy(() -> client.zookeeper().create("/b", SMALL, Ids.OPEN_ACL_UNSAFE, mode))
                        .isInstanceOf(SystemErrorException.class);
                soon().await("the connection ends", () -> client.disconnections() > 0);
            }
        }
        assertThat(server.log()).content().contains("refused client 127.0.0.1: its request adds data");
    }

    @Test
    void deletingZnodesFreesAFullDisk() throws Exception {
        FaultTrial.run(onSmallDisk("dataDir", 256), ensemble -> {
            ServerProcess server = ensemble.server(1);
            try (OfficialClient client = connect(server)) {
                ZooKeeper zk = client.zookeeper();
                int count = 0;
                // A rejection below 90 MB must end without deletions.
                while (count < 900) {
                    awaitRejecting(server, "0");
                    count = fill(zk, count);
                }

                for (int i = 0; i < count; i++) {
                    zk.delete("/n" + i, -1);
                }

                soon().await("the space is free", () -> directory.toFile().getUsableSpace() > 140 << 20);
                // The server may still be freeing space, and reject a write meanwhile.
                count = 0;
                while (count <= 200) {
                    awaitRejecting(server, "0");
                    count = fill(zk, count);
                }
                assertThat(client.disconnections()).isZero();
            }
        });
    }

    /** Creates znodes until one is rejected, and returns its number. */
    private int fill(ZooKeeper zk, int first) throws Exception {
        for (int next = first; ; next++) {
            try {
                create(zk, "/n" + next, value());
            } catch (QuotaExceededException full) {
                return next;
            }
        }
    }

    @Test
    void aSmallLogDiskIsPurgedEarlyAndCountsWhenAnotherFileFillsIt() throws Exception {
        FaultTrial.run(onSmallDisk("dataLogDir", 128), ensemble -> {
            ServerProcess server = ensemble.server(1);
            try (OfficialClient client = connect(server)) {
                create(client.zookeeper(), "/a", SMALL);
                for (int i = 0; i < 1500; i++) {
                    soon().await("the log is purged", () -> directory.toFile().getUsableSpace() > 40 << 20);
                    client.zookeeper().setData("/a", value(), -1);
                }

                Path other = directory.resolve("other");
                // The server may still free more of its log.
                Deadline deadline = soon();
                while (!rejectsGrowth(server).equals("1")) {
                    assertThat(deadline.hasPassed())
                            .as("no rejection before the deadline")
                            .isFalse();
                    int bytes = directory.toFile().getUsableSpace() > 8 << 20 ? 1 << 20 : 0;
                    Files.write(other, new byte[bytes], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                }

                Files.delete(other);
                awaitRejecting(server, "0");
                create(client.zookeeper(), "/b", SMALL);
            }
        });
    }

    private EnsembleSettings onSmallDisk(String setting, int mib) throws Exception {
        isMounted = run("mount", "-t", "tmpfs", "-o", "size=" + mib + "m", "tmpfs", directory.toString()) == 0;
        assumeTrue(isMounted, "this user cannot mount a file system");
        return EnsembleSettings.of(ServerKind.PADDOCK, 1).withConfig(setting, directory.toString());
    }

    private static int run(String... command) throws Exception {
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start()
                .waitFor();
    }

    private byte[] value() {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        return value;
    }

    private static OfficialClient connect(ServerProcess server) throws Exception {
        return OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS);
    }

    private static void create(ZooKeeper zk, String path, byte[] data) throws Exception {
        zk.create(path, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static void awaitRejecting(ServerProcess server, String value) throws InterruptedException {
        soon().await(
                        "disk_rejects_growth is " + value + " on " + server,
                        () -> rejectsGrowth(server).equals(value));
    }

    private static String rejectsGrowth(ServerProcess server) {
        try {
            return server.words().monitor().getOrDefault("zk_disk_rejects_growth", "");
        } catch (IOException notServing) {
            return "";
        }
    }
}
