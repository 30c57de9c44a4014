package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lock} and {@code elect} under faults. All processes of a program share a file lock, which ends with the last one. */
@OnAServer
class LockFaultsTest {
    private static final int SHORT_SESSION_S = 8;

    /** A killed shell's program ends before its session of 30 s can expire. */
    private static final int KILLED_TIMEOUT_S = 25;

    /** Ignores SIGTERM, and has a daemon and a child without an environment. All end when the test's files are gone. */
    private static final String STUBBORN = """
            trap '' TERM
            cd "${0%/*}"
            exec 9>>held
            flock -n 9 || exit 99
            loop='while [ -e program ]; do sleep 0.2 9>&-; done'
            (setsid sh -c "$loop" >/dev/null 2>&1 &)
            [ "$1" != exit ] || exit 7
            env -i /bin/sh -c "$loop" &
            echo "$PADDOCK_LOCK" >znode.new
            mv znode.new znode
            wait
            """;

    private final List<Process> processes = new ArrayList<>();
    private String servers = "";
    private String program = "";
    private ShellUnderTest shell = new ShellUnderTest(Map.of());

    @TempDir
    private Path folder;

    @BeforeEach
    void takeAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
        shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", servers));
        program = Files.writeString(folder.resolve("program"), STUBBORN).toString();
    }

    @AfterEach
    void killTheShells() {
        processes.forEach(Process::destroyForcibly);
    }

    /** The three faults happen at once, because each takes a session timeout. */
    @Test
    void aProgramEndsInTimeIfItsShellIsPausedOrCutOffOrItsServerHasNoQuorum(ServerUnderTest.Server server)
            throws Exception {
        try (Relay cut = new Relay(server.address());
                Relay deposed = new Relay(server.address())) {
            Process paused = startProcess(shortSession("paused", servers));
            awaitProgram(folder.resolve("paused"));
            try (ShellUnderTest.Running cutOff = shell.start(shortSession("cut", through(cut)));
                    ShellUnderTest.Running misled = shell.start(shortSession("deposed", through(deposed)))) {
                awaitProgram(folder.resolve("cut"));
                awaitProgram(folder.resolve("deposed"));

                deposed.loseQuorum();
                cut.cut();
                assertThat(run("kill -STOP " + paused.pid())).isZero();

                for (String name : List.of("cut", "paused")) {
                    assertThat(shell.run(
                                    "lock", "/" + name, "--", "flock", "-n", folder + "/" + name + "/held", "true"))
                            .as(name)
                            .isEqualTo(ExitStatus.DONE);
                }
                // The other sessions have just expired, so this one could have too. The allowance is a second timeout.
                awaitEndOfProgram(folder.resolve("deposed"), SHORT_SESSION_S);
                deposed.cut();
                assertThat(run("kill -CONT " + paused.pid())).isZero();
                assertThat(List.of(cutOff.join(), misled.join())).containsOnly(ExitStatus.NO_CONNECTION);
                assertThat(paused.onExit().get(1, TimeUnit.MINUTES).exitValue()).isEqualTo(3);
            }
        }
    }

    @Test
    void aProgramEndsWhenItsShellIsKilledTogetherWithAllJava() throws Exception {
        Process holder = startProcess("lock", "--grace", "100", "/job", "--", "sh", program);
        awaitProgram(folder);
        List<ProcessHandle> watchdogs = watchdogsOf(holder);
        assertThat(watchdogs).hasSize(1);

        // The worst order: the watchdog cannot act, and its parent notices its death when nobody reads their output.
        assertThat(run("kill -STOP " + watchdogs.get(0).pid())).isZero();
        holder.destroyForcibly().waitFor();
        watchdogs.get(0).destroyForcibly();

        awaitEndOfProgram(folder, KILLED_TIMEOUT_S);
    }

    /** An order that the first watchdog has left in the pipe is valid for the next, so the session must be short. */
    @Test
    void aProgramEndsWhenItsShellIsPausedAndItsWatchdogIsKilledTwice() throws Exception {
        Process holder = startProcess("--timeout", "15000", "lock", "--grace", "100", "/job", "--", "sh", program);
        awaitProgram(folder);
        ProcessHandle first = watchdogsOf(holder).get(0);
        assertThat(run("kill -STOP " + holder.pid())).isZero();

        first.destroyForcibly();
        ShellUnderTest.await(
                () -> !first.isAlive() && !watchdogsOf(holder).isEmpty(),
                "the watchdog restarts: ",
                shell.transcript());
        watchdogsOf(holder).forEach(ProcessHandle::destroyForcibly);

        // The promise is the session timeout of 15 s. The allowance is for the restarts, which may be seconds late.
        awaitEndOfProgram(folder, 25);
    }

    @Test
    void aDaemonEndsWhenTheProcessGroupOfTheShellIsKilled() throws Exception {
        Process holder = startProcess("lock", "--grace", "100", "/job", "--", "sh", program);
        awaitProgram(folder);

        assertThat(run("kill -9 -" + holder.pid())).isZero();

        awaitEndOfProgram(folder, KILLED_TIMEOUT_S);
    }

    @Test
    void aLeaderWhoseZnodeIsDeletedStopsItsProgramAndStandsAgain() throws Exception {
        try (ShellUnderTest.Running leader = shell.start("elect", "--grace", "100", "/job", "--", "sh", program)) {
            String first = awaitProgram(folder);
            shell.run("get", first);
            shell.run("set", first, "uses up the watch");

            shell.run("rm", "-r", "/job");

            shell.await("was deleted, so another client may hold /job; the program was stopped; standing for");
            assertThat(awaitProgram(folder)).isNotEqualTo(first);
            leader.interrupt();
            assertThat(leader.join()).isEqualTo(ExitStatus.INTERRUPTED);
        }
        assertThat(isProgramRunning()).isFalse();
        assertThat(shell.transcript().dataLines().get(0)).matches("pid \\d+ on [^?]+");
    }

    @Test
    void aDaemonOutlivesTheLockOnlyOnRequest() throws Exception {
        assertThat(shell.run("lock", "--grace", "0", "/job", "--", "sh", program, "exit")
                        .code())
                .isEqualTo(7);
        assertThat(isProgramRunning()).isFalse();
        assertThat(shell.transcript().text()).contains("Stopped the processes that the program left behind");

        assertThat(shell.run("lock", "--leave-children", "/job", "--", "sh", program, "exit")
                        .code())
                .isEqualTo(7);
        assertThat(isProgramRunning()).isTrue();
    }

    @Test
    void aServerThatHangsCostsNeitherTheLockNorThePlaceInTheQueue(ServerUnderTest.Server server) throws Exception {
        try (Relay relay = new Relay(server.address());
                ShellUnderTest.Running holder =
                        shell.start("-s", through(relay), "lock", "/job", "--", "sh", program)) {
            awaitProgram(folder);
            try (ShellUnderTest.Running waiter = shell.start("-s", through(relay), "lock", "/job", "--", "true")) {
                ShellUnderTest.await(this::hasTwoContenders, "the second shell waits: ", shell.transcript());

                long before = relay.connections();
                relay.loseQuorumUntilReconnect();
                ShellUnderTest.await(() -> relay.connections() >= before + 2, "both reconnect: ", shell.transcript());
                Files.delete(Path.of(program));

                assertThat(List.of(holder.join(), waiter.join())).containsOnly(ExitStatus.DONE);
            }
        }
    }

    @Test
    void aGraceThatDoesNotFitIntoTheGrantedSessionIsRejected() {
        ExitStatus status = shell.run("--timeout", "600000", "elect", "--grace", "19501", "/job", "--", "true");

        assertThat(status).isEqualTo(ExitStatus.USAGE);
        assertThat(shell.transcript().text()).contains("its session of 30000 ms. Use at most 19500");
        assertThat(shell.run("lock", "--grace", "19500", "/job", "--", "true")).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void theQueueOfAnotherLockBelowThePathIsNoHolder() {
        assertThat(shell.run("create", "-p", "/job/daily-reporting")).isEqualTo(ExitStatus.DONE);

        assertThat(shell.run("lock", "--timeout", "0", "/job", "--", "true")).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void aCandidateHasItsWatchdogBeforeItsTurn() throws Exception {
        assertThat(shell.run("-c", "create /job; create -s /job/first-")).isEqualTo(ExitStatus.DONE);
        Process candidate = startProcess("elect", "/job", "--", "sh", "-c", "exit 7");

        ShellUnderTest.await(() -> !watchdogsOf(candidate).isEmpty(), "the watchdog starts: ", shell.transcript());
        shell.run("delete", "/job/first-0000000000");

        assertThat(candidate.onExit().get(1, TimeUnit.MINUTES).exitValue()).isEqualTo(7);
    }

    private static List<ProcessHandle> watchdogsOf(Process parent) {
        return parent.descendants()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .toList();
    }

    private boolean hasTwoContenders() {
        shell.run("getAllChildrenNumber", "/job");
        return shell.transcript().dataLines().contains("2");
    }

    private String[] shortSession(String name, String address) throws IOException {
        Path own = Files.writeString(Files.createDirectory(folder.resolve(name)).resolve("program"), STUBBORN);
        String timeoutMs = Integer.toString(SHORT_SESSION_S * 1_000);
        return new String[] {"-s", address, "--timeout", timeoutMs, "lock", "/" + name, "--", "sh", own.toString()};
    }

    private String through(Relay relay) {
        return relay.address() + servers.substring(servers.indexOf('/'));
    }

    /** Starts a shell in a process group of its own. */
    private Process startProcess(String... words) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("setsid");
        builder.command().addAll(JavaCommand.ofShell(words));
        builder.environment().put("PADDOCK_SERVERS", servers);
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        processes.add(process);
        return process;
    }

    /** Waits for the next start of the program, and returns its znode. */
    private String awaitProgram(Path directory) throws IOException {
        Path file = directory.resolve("znode");
        ShellUnderTest.await(() -> Files.exists(file), "the program begins: ", shell.transcript());
        String znode = Files.readString(file).strip();
        Files.delete(file);
        return znode;
    }

    private static void awaitEndOfProgram(Path directory, int timeoutS) throws IOException, InterruptedException {
        assertThat(run("flock -w " + timeoutS + " " + directory + "/held true"))
                .as("all processes end")
                .isZero();
    }

    private boolean isProgramRunning() throws IOException, InterruptedException {
        return run("flock -n " + folder + "/held true") != 0;
    }

    private static int run(String line) throws IOException, InterruptedException {
        return new ProcessBuilder("bash", "-c", line).start().waitFor();
    }
}
