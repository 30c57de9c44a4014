package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.output.Sink;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After an interruption, the shell reports exactly the writes that have taken effect. */
@OnAServer
class InterruptionTest {
    private static final int ZNODES = 5;

    private final AtomicInteger writes = new AtomicInteger();
    private ZooKeeper client;
    private Relay relay;
    private String servers = "";

    @BeforeEach
    void plantATree(ServerUnderTest.Server server) throws Exception {
        String direct = server.addressOfEmptyTree();
        client = server.client(direct);
        client.multi(Stream.concat(Stream.of("/app"), IntStream.range(0, ZNODES).mapToObj(n -> "/app/" + n))
                .map(path -> Op.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                .toList());
        relay = new Relay(server.address());
        servers = direct.replace(server.address(), relay.address());
    }

    @AfterEach
    void disconnect() throws InterruptedException, IOException {
        client.close();
        relay.close();
    }

    @ParameterizedTest
    @CsvSource({
        "deleteall -b 1 /app, 1, 1, deleted /app/4., restore /app/4 --before 0x",
        "deleteall -b 1 /app, 2, 2, deleted 2 znodes at or below /app., restore /app --before 0x",
        "deleteall -b 1 /app, 5, 5, deleted 5 znodes at or below /app., restore /app --before 0x",
        "setAcl -R /app world:anyone:cdra, 3, 6, changed the ACL of 6 znodes at or below /app., --acls"
    })
    void ctrlCReportsTheWritesIncludingThoseUnderWay(String line, int step, int sent, String report, String remedy)
            throws Exception {
        CompletableFuture<ShellUnderTest.Running> started = new CompletableFuture<>();
        relay.beforeEachWrite(() -> {
            if (writes.incrementAndGet() == step) {
                started.join().interrupt();
            }
            return true;
        });
        ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", servers));

        try (ShellUnderTest.Running running = shell.start(line.split(" ", -1))) {
            started.complete(running);
            assertThat(running.join()).isEqualTo(ExitStatus.INTERRUPTED);
        }

        assertThat(writes).hasValue(sent);
        assertThat(shell.transcript().text()).contains("this command has " + report, remedy);
    }

    @Test
    void sigtermReportsTheWritesTheirFirstZxidAndThePlaceInTheScript(@TempDir Path directory) throws Exception {
        CompletableFuture<Process> started = new CompletableFuture<>();
        relay.beforeEachWrite(() -> {
            if (writes.incrementAndGet() == 3) {
                started.join().destroy();
                started.join().onExit().join();
            }
            return writes.get() < 3;
        });
        CompletableFuture<Long> firstZxid = new CompletableFuture<>();
        client.exists("/app/4", event -> firstZxid.complete(event.getZxid()));
        Path log = directory.resolve("log");
        String script = "create /first; deleteall -b 1 /app; create /last";

        started.complete(
                new ProcessBuilder(JavaCommand.ofShell("-s", servers, "--connect-timeout", "60000", "-c", script))
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start());

        assertThat(started.join().waitFor()).isEqualTo(143);
        assertThat(log)
                .content()
                .containsOnlyOnce("has deleted 2 znodes at or below /app.")
                .contains("restore /app --before 0x" + Long.toHexString(firstZxid.get(1, TimeUnit.MINUTES)) + "\n")
                .contains("One write request has had no reply", "stopped at its line or command 2;");
        assertThat(client.exists("/last", false)).isNull();
    }

    @Test
    void aLostConnectionIsReportedLikeAnInterruptionAtATerminal() {
        relay.beforeEachWrite(() -> writes.incrementAndGet() == 1 || cut());
        Transcript printed = new Transcript();
        Sink terminal = new Sink(printed.remarks(), true, () -> false);

        new Shell(Map.of("PADDOCK_SERVERS", servers), InputStream.nullInputStream(), terminal, terminal)
                .run("deleteall", "-b", "1", "/app");

        assertThat(printed.text()).contains("has deleted /app/4.", "no reply, and may have taken effect.");
    }

    private boolean cut() {
        try {
            relay.cut();
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
