package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.paddock.shell.outcome.ExitStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code watch PATH -- PROGRAM} runs one program at a time, and ends with the last state. */
@OnAServer
class WatchProgramTest {
    /** Logs its begin, waits while the file {@code hold} exists, and logs its end. */
    private static final String PROGRAM = "cd \"$1\"; echo \"$PADDOCK_EVENT $PADDOCK_PATH $(cat)\" >>log;"
            + " echo $$ >pid; while [ -e hold ]; do sleep 0.05; done; echo end >>log";

    @TempDir
    private Path directory;

    private String servers = "";
    private final ShellUnderTest shell = new ShellUnderTest(Map.of());

    @BeforeEach
    void takeAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
        Files.createFile(directory.resolve("log"));
        write("create /app 0");
    }

    @Test
    void changesDuringARunCauseALaterRunWithTheLastData() throws Exception {
        Path hold = Files.createFile(directory.resolve("hold"));
        try (ShellUnderTest.Running watch = start("-s", servers, "watch", "-f", "/app")) {
            write("create '/app/$(touch x); y' 1");
            awaitLog("created");
            write("create /app/b 1; set /app 2; set /app 3");
            Files.delete(hold);
            awaitLog("/app 3\nend\n");
            write("delete /app/b");
            awaitLog("deleted /app/b \nend\n");
            watch.interrupt();
        }

        assertThat(log()).startsWith("created /app/$(touch x); y 1\nend\n");
        assertThat(log()).matches("(?:(?!end).*\nend\n)+");
        assertThat(directory.resolve("x")).doesNotExist();
    }

    @Test
    void aChangeDuringALostConnectionOrSessionIsNotMissed(ServerUnderTest.Server server) throws Exception {
        try (Relay relay = new Relay(server.address());
                ShellUnderTest.Running watch = start(
                        "-s",
                        servers.replace(server.address(), relay.address()),
                        "--timeout",
                        "3000",
                        "watch",
                        "-f",
                        "/app")) {
            relay.cut();
            write("set /app 1; create /app/child");
            relay.reconnect();
            awaitLog("subtree /app 1\nend\n");

            relay.cut();
            write("delete /app/child");
            shell.await("The session expired");
            relay.reconnect();
            awaitLog("end\nsubtree /app 1\nend\n");

            write("set /app 2");
            awaitLog("changed /app 2\nend\n");
            watch.interrupt();
        }
    }

    @Test
    void theWatchExitsIfTheServersHaveLostTheDataThatItHasSeen(ServerUnderTest.Server server) throws Exception {
        // The empty ensemble must not catch up by the sessions with which the watch tests it.
        write(String.join("; ", Collections.nCopies(200, "set /app 1")));
        try (ServerUnderTest.Server empty = server.second();
                Relay relay = new Relay(server.address());
                ShellUnderTest.Running watch = start(
                        "-s",
                        servers.replace(server.address(), relay.address()),
                        "--timeout",
                        "6000",
                        "--connect-timeout",
                        "4000",
                        "watch",
                        "/app")) {
            relay.leadTo(empty.address());
            relay.cut();
            relay.reconnect();

            assertThat(watch.join()).isEqualTo(ExitStatus.NO_CONNECTION);
        }
        assertThat(shell.transcript().text()).contains("accept new sessions, but not that of this watch");
        assertThat(log()).isEmpty();
    }

    /** The rounds mostly wait, so they run side by side. */
    @Test
    void underDrawnFaultsTheProgramSucceedsOnTheNewestStateOrTheCommandFails(ServerUnderTest.Server server)
            throws Exception {
        long seed = Long.getLong("paddock.seed", 1);
        WatchRound.Fault[] faults = WatchRound.Fault.values();
        List<Callable<Integer>> rounds = new ArrayList<>();
        for (int i = 0; i < Integer.getInteger("paddock.watch.rounds", 2 * faults.length); i++) {
            int number = i;
            rounds.add(() -> {
                new WatchRound(seed * 1000 + number, directory.resolve("round" + number), server)
                        .run(faults[number % faults.length]);
                return number;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(faults.length);
        try {
            assertAll(threads.invokeAll(rounds).stream().map(round -> round::get));
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void aFailedRunIsRepeatedAfterGrowingPausesThatTheCountIgnores() throws Exception {
        String program = "cd \"$1\"; echo \"$(cat)\" >>log; [ $(wc -l <log) -gt 2 ]";
        try (ShellUnderTest.Running watch = shell.start(
                "-s",
                servers,
                "watch",
                "--initial",
                "-n",
                "2",
                "/app",
                "--",
                "sh",
                "-c",
                program,
                "sh",
                "" + directory)) {
            awaitLog("0\n0\n0\n");
            write("set /app 1");

            assertThat(watch.join()).isEqualTo(ExitStatus.DONE);
        }
        assertThat(log()).isEqualTo("0\n0\n0\n1\n");
        assertThat(shell.transcript().text()).containsSubsequence("again in 1 s", "again in 2 s");
    }

    @Test
    void closedDescendantsCauseAWarningButNeitherARunNorAnExit() throws Exception {
        write("create /app/open 0; create /app/closed 0 world:anyone:a");
        try (ShellUnderTest.Running watch = start("-s", servers, "--timeout", "10000", "watch", "-f", "/app")) {
            shell.await("may not read /app/closed");
            write("set /app 1");
            awaitLog("changed /app 1\nend\n");
            write("setAcl /app/open world:anyone:a");
            shell.await("may not read /app/open");
            write("set /app 2");
            awaitLog("changed /app 2\nend\n");

            assertThat(watch.hasEnded()).isFalse();
        }
        assertThat(log()).isEqualTo("changed /app 1\nend\nchanged /app 2\nend\n");
    }

    @Test
    void ctrlCStopsARunningProgram() throws Exception {
        Files.createFile(directory.resolve("hold"));
        Path pid = directory.resolve("pid");
        try (ShellUnderTest.Running watch = start("-s", servers, "watch", "--initial", "/app")) {
            ShellUnderTest.await(() -> pid.toFile().length() > 0, "the program", shell.transcript());
            watch.interrupt();

            assertThat(watch.join()).isEqualTo(ExitStatus.INTERRUPTED);
        }
        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())))
                .isEmpty();
        assertThat(log()).isEqualTo("subtree /app 0\n");
    }

    @ParameterizedTest
    @CsvSource({
        "watch /app true, 2, Expected one path",
        "watch /app --, 2, Expected one path",
        "watch --initial /app, 2, need -- and a program",
        "watch /app -- no-such-program, 1, no such executable file",
        "watch --initial -n 1 /app -- false, 1, false exited with status 1",
        "watch --initial -n 1 --timeout 1 /app -- sleep 60, 1, has not ended within 1 ms"
    })
    void aMistakeOrAFailedRunIsReported(String line, int status, String message) {
        assertThat(shell.run("-s", servers, "-c", line).code()).isEqualTo(status);
        assertThat(shell.transcript().text()).contains(message);
    }

    @Test
    void aRunThatLastsForASessionTimeoutCausesAWarningAndGoesOn() throws Exception {
        Path gate = directory.resolve("may-end");
        String script = "until [ -e \"$0\" ]; do sleep 0.1; done";
        String[] words = {"-s", servers, "--timeout", "4000", "watch", "--initial", "-n", "1", "/app", "--", "sh", "-c"
        };
        ShellUnderTest.Running watch = shell.start(Stream.concat(Stream.of(words), Stream.of(script, gate.toString()))
                .toArray(String[]::new));

        shell.await("further changes wait for it");
        Files.createFile(gate);

        assertThat(watch.join()).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void theScriptInTheManualReloadsAfterAChangeButNotAfterADeletion() throws Exception {
        String page = Files.readString(Path.of("..", "docs/data/reload.md"));
        Path config = directory.resolve("app.conf");
        Path script = Files.writeString(
                directory.resolve("reload.sh"),
                page.replaceFirst("(?s).*?(#!/bin/sh.*?)```.*", "$1")
                        .replace("/etc/shop/shop.conf", config.toString())
                        .replace("systemctl reload shop", "echo reloaded >>" + directory.resolve("log")));
        String[] words = {"-s", servers, "watch", "--initial", "-n", "1", "/app", "--", "sh", script.toString()};

        shell.run(words);
        write("delete /app");
        shell.run(words);

        assertThat(config).hasContent("0");
        assertThat(log()).isEqualTo("reloaded\n");
    }

    private ShellUnderTest.Running start(String... words) throws IOException {
        ShellUnderTest.Running watch = shell.start(
                Stream.concat(Stream.of(words), Stream.of("--", "sh", "-c", PROGRAM, "sh", directory.toString()))
                        .toArray(String[]::new));
        shell.await("Watching /app");
        return watch;
    }

    private void write(String commands) {
        assertThat(new ShellUnderTest(Map.of()).run("-s", servers, "-c", commands))
                .isEqualTo(ExitStatus.DONE);
    }

    private void awaitLog(String text) {
        ShellUnderTest.await(() -> log().contains(text), "a run with " + text, shell.transcript());
    }

    private String log() {
        try {
            return Files.readString(directory.resolve("log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
