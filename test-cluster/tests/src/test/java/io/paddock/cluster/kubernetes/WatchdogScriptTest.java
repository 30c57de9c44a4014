package io.paddock.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.Clients;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the image's watchdog at a faster pace, next to a process whose port belongs to this test. */
@Tag("surface")
final class WatchdogScriptTest {
    private static final String SCRIPT =
            Path.of("..", "..", "dist", "src", "container", "watchdog.sh").toString();
    private static final int KILLED = 128 + 9;

    private Process server;
    private ServerSocket port;

    @BeforeEach
    void start() throws Exception {
        Clients.require("curl", List.of("curl", "--version"));
        server = new ProcessBuilder("cat").start();
        port = new ServerSocket(0, 100, InetAddress.ofLiteral("127.0.0.1"));
    }

    @AfterEach
    void stop() throws Exception {
        server.destroyForcibly();
        port.close();
    }

    @Test
    void aServerThatTakesConnectionsButNeverAnswersIsKilled() throws Exception {
        ChildCommand.Result result = ChildCommand.run(watchdog("0.02"));

        assertThat(result.output()).contains("Killing the server");
        assertThat(server.waitFor()).isEqualTo(KILLED);
    }

    @Test
    void aServerThatReactsStaysAndTheWatchdogEndsWithIt() throws Exception {
        port.setSoTimeout(120_000);
        Process watchdog = new ProcessBuilder(watchdog("0.1")).start();
        try {
            for (int request = 0; request < 40; request++) {
                port.accept().close();
            }
            server.getOutputStream().close();

            assertThat(server.waitFor()).isZero();
            assertThat(watchdog.waitFor()).isZero();
        } finally {
            watchdog.destroyForcibly();
        }
    }

    private List<String> watchdog(String seconds) {
        String url = "http://127.0.0.1:" + port.getLocalPort() + "/live";
        return List.of("env", "LC_ALL=C", SCRIPT, Long.toString(server.pid()), url, seconds);
    }
}
