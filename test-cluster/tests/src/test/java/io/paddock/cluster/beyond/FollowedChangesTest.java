package io.paddock.cluster.beyond;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.beyond.HoldingRelay.Hold;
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
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shell that follows changes continues without a gap, wherever it loses its connection or its session. */
final class FollowedChangesTest {
    private static final int TIMEOUT_MS = 20_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private LocalEnsemble ensemble;
    private OfficialClient client;
    private HoldingRelay relay;
    private Process shell;

    @BeforeEach
    void startServer() throws Exception {
        ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", String.valueOf(FreePorts.next()))
                .withConfig("paddock.httpApi", "true"));
        client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS);
        relay = new HoldingRelay(ensemble.server(1).address());
        create("/chroot");
        create("/chroot/app");
    }

    @AfterEach
    void stop() throws Exception {
        shell.destroyForcibly().waitFor();
        relay.close();
        client.close();
        ensemble.close();
    }

    @Test
    void theShellPrintsChangesThatWereMadeWhileItWasPaused() throws Exception {
        startShell("--timeout=2000", "watch", "-f", "-n", "6", "/app");
        await("Watching /app");
        create("/chroot/app/seen");
        await("created /app/seen");

        signal(shell, "STOP");
        awaitSessions(ensemble, 1);
        create("/chroot/app/missed");
        client.zookeeper().setData("/chroot/app/missed", new byte[1], -1);
        client.zookeeper().delete("/chroot/app/missed", -1);
        create("/chroot/other");
        // The first request may still be one of the old session.
        List<Hold> watches = List.of(relay.hold("/app"), relay.hold("/app"));
        signal(shell, "CONT");
        for (Hold watch : watches) {
            lose(watch);
        }
        await("deleted /app/missed");
        create("/chroot/app/next");
        client.zookeeper().delete("/chroot/app/next", -1);

        assertThat(changesAtExit())
                .containsExactly(
                        "created /app/seen",
                        "created /app/missed",
                        "changed /app/missed",
                        "deleted /app/missed",
                        "created /app/next",
                        "deleted /app/next");
    }

    @Test
    void aChangeBetweenTwoLostConnectionsHidesNoEarlierOne() throws Exception {
        startShell("watch", "-f", "-n", "2", "/app");
        await("Watching /app");
        Hold watch = relay.hold("/app");
        Hold query = relay.hold("/changes/");

        relay.cut();
        await(watch);
        create("/chroot/app/missed");
        watch.released().complete(null);
        await(query);
        create("/chroot/app/between");
        Deadline.in(TIMEOUT).await("the shell gets the event", () -> relay.hasDelivered("/app/between"));
        lose(query);
        create("/chroot/app/next");

        assertThat(changesAtExit()).containsExactly("created /app/missed", "created /app/between");
    }

    @Test
    void aWatchThatCannotCatchUpReportsTheGap() throws Exception {
        startShell("watch", "/app");
        await("Watching /app");

        relay.cut();

        await("changes made in the meantime are not reported");
    }

    @Test
    void waitForSurvivesALostConnection() throws Exception {
        Hold check = relay.hold("/app/ready");
        startShell("wait-for", "/app/ready");

        lose(check);
        create("/chroot/app/ready");

        assertThat(shell.waitFor()).as(this::output).isZero();
    }

    private void startShell(String... words) throws IOException {
        shell = new ShellProgram(relay.connectString() + "/chroot").start(folder.resolve("output"), words);
    }

    private List<String> changesAtExit() throws InterruptedException {
        assertThat(shell.waitFor()).as(this::output).isZero();
        return output().lines().filter(line -> line.contains(" /app/")).toList();
    }

    private void create(String path) throws Exception {
        client.zookeeper().create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Cuts the connection while this request is on its way. */
    private void lose(Hold request) throws IOException, InterruptedException {
        await(request);
        relay.cut();
        request.released().complete(null);
    }

    private void await(Hold request) throws InterruptedException {
        await("the shell asks for " + request.text(), request.reached()::isDone);
    }

    private void await(String text) throws InterruptedException {
        await("the shell prints " + text, () -> output().contains(text));
    }

    private void await(String what, Deadline.Condition condition) throws InterruptedException {
        Deadline.in(TIMEOUT).await(what, () -> condition.holds() || !shell.isAlive());
        assertThat(condition.holds()).as("%s: %s", what, output()).isTrue();
    }

    private String output() {
        try {
            return Files.readString(folder.resolve("output"));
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
        // The kill of procps does not know CONT in Turkish.
        int status = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                .inheritIO()
                .start()
                .waitFor();
        assertThat(status).isZero();
    }
}
