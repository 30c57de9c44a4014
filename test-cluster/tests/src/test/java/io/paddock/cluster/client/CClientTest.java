package io.paddock.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * ZooKeeper's C client, on which the clients for PHP, Tcl and others are based. One test compiles a program that
 * reports what failed; the other sends commands to the shell that comes with the client.
 */
@ParameterizedClass
@MethodSource("io.paddock.cluster.client.Clients#ensembles")
@Tag("surface")
@Tag("release")
final class CClientTest {
    private static final Path SOURCE = Path.of("src", "test", "resources", "c", "client.c");
    private static final String SHELL = "/usr/lib/zookeeper/bin/cli_mt";

    private static LocalEnsemble ensemble;

    @TempDir
    private static Path folder;

    @Parameter
    EnsembleSettings settings;

    @BeforeParameterizedClassInvocation
    static void start(EnsembleSettings settings) throws IOException, InterruptedException {
        Clients.require(
                "the C client (Debian's libzookeeper-mt-dev and a compiler)",
                List.of("sh", "-c", "command -v cc && test -e /usr/include/zookeeper/zookeeper.h"));
        ensemble = LocalEnsemble.start(settings);
        ensemble.awaitConfiguration();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        ensemble.close();
    }

    @Test
    void theShellReadsWritesAndWatches() throws IOException, InterruptedException {
        Clients.require("cli_mt (Debian's zookeeper-bin)", List.of("test", "-x", SHELL));
        try (ChildDialogue shell = ChildDialogue.with(List.of(SHELL, "-h", ensemble.connectString()));
                ChildDialogue other = ChildDialogue.with(
                        List.of(SHELL, "-h", ensemble.server(2).connectString()))) {
            shell.hear("SESSION_EVENT state = CONNECTED_STATE", "Got a new session id: 0x");
            other.hear("SESSION_EVENT state = CONNECTED_STATE");

            type(shell, "create /cli", "[/cli]: rc = 0", "name = /cli");
            type(shell, "create /cli", "[/cli]: rc = -110");
            type(shell, "get /cli", "/cli: rc = 0", "value_len = 3", "version=0");
            type(other, "sync /cli", "[/cli]: rc = 0");
            type(other, "set /cli hello", "/cli: rc = 0", "version=1");
            shell.hear("Watcher CHANGED_EVENT state = CONNECTED_STATE for path /cli");
            type(shell, "get /cli", "value_len = 5", "hello", "version=1");
            type(shell, "ls /cli", "/cli: rc = 0");
            type(other, "create +s /cli/n-", "name = /cli/n-0000000000");
            shell.hear("Watcher CHILD_EVENT state = CONNECTED_STATE for path /cli");
            type(shell, "create2 +e /cli/mine", "[/cli/mine]: rc = 0", "version=0");
            type(shell, "ls2 /cli", "mine", "n-0000000000", "czxid=");
            type(shell, "exists /none", "Error -101 for /none");
            type(shell, "delete /cli", "/cli: rc = -111");
            type(shell, "wexists /late", "Error -101 for /late");
            type(other, "create +c /late", "[/late]: rc = 0");
            shell.hear("Watcher CREATED_EVENT state = CONNECTED_STATE for path /late");
            type(shell, "create +t=600000 /timed", "[/timed]: rc = 0");
            type(shell, "delete /timed", "/timed: rc = 0");
            type(shell, "config", "/zookeeper/config: rc = 0", "server.3=", "version=");

            type(shell, "quit", "Quitting...");
            assertThat(shell.end()).isZero();
            type(other, "sync /cli", "[/cli]: rc = 0");
            type(other, "get /cli/mine", "rc = -101");
            type(other, "quit", "Quitting...");
            assertThat(other.end()).isZero();
        }
    }

    private static void type(ChildDialogue shell, String line, String... answers)
            throws IOException, InterruptedException {
        shell.send(line);
        shell.hear(answers);
    }

    @Test
    void everyCallOfTheCProgramGetsItsExpectedAnswer() throws IOException, InterruptedException {
        String program = folder.resolve("client").toString();
        ChildCommand.Result compiled = ChildCommand.run(List.of(
                "cc",
                "-Wall",
                "-Werror",
                "-DTHREADED",
                "-I/usr/include/zookeeper",
                "-o",
                program,
                SOURCE.toString(),
                "-lzookeeper_mt"));
        assertThat(compiled.status()).as(compiled.output()).isZero();

        ChildCommand.Result result = ChildCommand.run(List.of(program, ensemble.connectString()));

        assertThat(result.status()).as(result.output()).isZero();
    }
}
