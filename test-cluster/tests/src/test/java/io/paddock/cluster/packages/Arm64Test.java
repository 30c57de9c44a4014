package io.paddock.cluster.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One server of three runs on an emulated ARM64, started by the archive's script. The others run on this machine's CPU.
 * An emulated start takes minutes, and does not end in time next to a class with a higher priority.
 */
@Tag("release")
@Tag("alone")
final class Arm64Test {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int SESSION_MS = 200_000;
    private static final int VALUE_BYTES = 50_000;
    /** Enough for several snapshots and log segments. */
    private static final int FIRST_ZNODES = 800;

    private static final int FURTHER_ZNODES = 20;

    @TempDir
    private Path directory;

    private Optional<Process> emulated = Optional.empty();
    private int znodes;

    @AfterEach
    void killTheEmulatedServer() throws InterruptedException {
        if (emulated.isPresent()) {
            emulated.get().destroyForcibly().waitFor();
        }
    }

    @Test
    void anArm64ServerJoinsReceivesASnapshotLeadsAndExchangesDataDirectories() throws Exception {
        Installation installation = new Installation(ReleasedBuild.unpack(directory));
        writeEmulatedJava();
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withSteadyLeader()
                .withConfig("paddock.snapshotLogBytes", "1M")
                .withConfig("paddock.logEntriesKept", "0");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            ServerProcess third = ensemble.server(3);
            third.stop();
            third.wipe();
            write(ensemble.server(1), FIRST_ZNODES);

            startEmulated(installation, third);
            assertThat(Files.readString(log())).contains("installing the snapshot at");
            makeLeader(ensemble, third);
            write(ensemble.server(2), FURTHER_ZNODES);
            verify(ensemble, third);

            // Each CPU opens the other's directory, with entries that only the log has.
            killTheEmulatedServer();
            third.start();
            third.awaitServing(Deadline.in(TIMEOUT));
            write(third, FURTHER_ZNODES);
            ServerProcess first = ensemble.server(1);
            first.kill9();
            startEmulated(installation, first);
            write(first, FURTHER_ZNODES);

            verify(ensemble, first);
            assertThat(Files.readString(log()) + Files.readString(third.log()))
                    .doesNotContain("installing the snapshot at", "is damaged", "is corrupt", "rebuilds its store");
            killTheEmulatedServer();
        }
    }

    /** QEMU runs only this program. The kernel knows nothing of it. */
    private void writeEmulatedJava() throws IOException {
        Path parts = Installation.partsOfOtherMachines();
        Path home = parts.resolve("arm64/usr/lib/jvm/java-25-openjdk-arm64");
        Path java = Files.createDirectories(directory.resolve("java/bin")).resolve("java");
        Files.writeString(
                java,
                "#!/bin/sh\nexec '" + parts + "/tools/usr/bin/qemu-aarch64-static' -L '" + parts + "/arm64' '" + home
                        + "/bin/java' \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.copy(home.resolve("release"), directory.resolve("java/release"));
    }

    private Path log() {
        return directory.resolve("arm64.log");
    }

    private void startEmulated(Installation installation, ServerProcess server) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        installation.home().resolve("bin/start-server.sh").toString(),
                        server.config().toString())
                .redirectErrorStream(true)
                .redirectOutput(log().toFile());
        builder.environment().put("JAVA_HOME", directory.resolve("java").toString());
        builder.environment().put("SERVER_JVMFLAGS", "-Djava.io.tmpdir=" + directory);
        builder.environment().put("PADDOCK_TRAINING_DELAY", "never");
        Process process = builder.start();
        emulated = Optional.of(process);
        Deadline.in(TIMEOUT)
                .await(
                        "the ARM64 server serves",
                        () -> !process.isAlive() || server.words().role().isPresent());
        assertThat(process.isAlive()).as(Files.readString(log())).isTrue();
        assertThat(server.words().answer("envi")).contains("os.arch=aarch64");
    }

    /** A transfer has five seconds, and the first election of an emulated server can take longer. */
    private static void makeLeader(LocalEnsemble ensemble, ServerProcess server) throws InterruptedException {
        Deadline.in(TIMEOUT).await("the ARM64 server leads", () -> {
            String role = server.words().role().orElse("");
            if (role.equals("follower")) {
                System.out.print(
                        EmbeddedShell.outputOf(ensemble.connectString(), "move-leader", String.valueOf(server.id())));
            }
            return role.equals("leader");
        });
    }

    private static byte[] value(int number) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(number).nextBytes(value);
        return value;
    }

    private void write(ServerProcess server, int count) throws Exception {
        try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_MS)) {
            for (int i = 0; i < count; i++, znodes++) {
                client.zookeeper()
                        .create("/n" + znodes, value(znodes), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        }
    }

    private void verify(LocalEnsemble ensemble, ServerProcess arm64) throws Exception {
        ReplicaChecker.awaitEqual(
                ensemble.servers().stream().map(ServerProcess::words).toList(), Deadline.in(TIMEOUT));
        try (OfficialClient client = OfficialClient.connect(arm64.connectString(), SESSION_MS)) {
            for (int i = 0; i < znodes; i++) {
                assertThat(client.zookeeper().getData("/n" + i, false, null)).isEqualTo(value(i));
            }
        }
    }
}
