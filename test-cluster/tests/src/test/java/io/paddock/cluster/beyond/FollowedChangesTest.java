package io.paddock.cluster.beyond;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.shell.ShellProgram;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shell that follows a subtree is paused for so long that its session expires, and continues without a gap. */
final class FollowedChangesTest {
    private static final int TIMEOUT_MS = 20_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void theShellPrintsChangesThatWereMadeWhileItWasPaused(@TempDir Path folder) throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", String.valueOf(FreePorts.next()))
                .withConfig("paddock.httpApi", "true");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                OfficialClient client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS)) {
            ZooKeeper zookeeper = client.zookeeper();
            create(zookeeper, "/chroot");
            create(zookeeper, "/chroot/app");
            Path output = folder.resolve("output");
            Process shell = new ShellProgram(ensemble.connectString() + "/chroot")
                    .start(output, "--timeout=2000", "watch", "-f", "-n", "6", "/app");
            try {
                await(output, "Watching /app");
                create(zookeeper, "/chroot/app/seen");
                await(output, "created /app/seen");

                signal(shell, "STOP");
                awaitSessions(ensemble, 1);
                create(zookeeper, "/chroot/app/missed");
                zookeeper.setData("/chroot/app/missed", new byte[1], -1);
                zookeeper.delete("/chroot/app/missed", -1);
                create(zookeeper, "/chroot/other");
                signal(shell, "CONT");
                await(output, "deleted /app/missed");
                create(zookeeper, "/chroot/app/next");
                zookeeper.delete("/chroot/app/next", -1);

                assertThat(shell.waitFor()).isZero();
            } finally {
                shell.destroyForcibly().waitFor();
            }
            assertThat(Files.readAllLines(output).stream().filter(line -> line.contains(" /app/")))
                    .containsExactly(
                            "created /app/seen",
                            "created /app/missed",
                            "changed /app/missed",
                            "deleted /app/missed",
                            "created /app/next",
                            "deleted /app/next");
        }
    }

    private static void create(ZooKeeper zookeeper, String path) throws Exception {
        zookeeper.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static void await(Path output, String text) throws InterruptedException {
        Deadline.in(TIMEOUT)
                .await("the shell prints " + text, () -> read(output).contains(text));
    }

    private static String read(Path output) {
        try {
            return Files.readString(output);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void awaitSessions(LocalEnsemble ensemble, int count) throws InterruptedException {
        Deadline.in(TIMEOUT).await("the shell's session expires", () -> {
            try {
                return String.valueOf(count)
                        .equals(ensemble.server(1).words().monitor().get("zk_global_sessions"));
            } catch (IOException busy) {
                return false;
            }
        });
    }

    private static void signal(Process process, String name) throws IOException, InterruptedException {
        int status = new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid()))
                .inheritIO()
                .start()
                .waitFor();
        assertThat(status).isZero();
    }
}
