package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server that waits for the others: it answers four-letter words, but no client yet. */
@Tag("long")
class StartingServerTest {
    private static final int TLS_HANDSHAKE = 0x16;

    private final List<Integer> firstBytes = new CopyOnWriteArrayList<>();
    private final List<Socket> clients = new CopyOnWriteArrayList<>();

    @Test
    void theShellDoesNotTryTlsWithAStartingServer() throws Exception {
        ShellUnderTest shell = new ShellUnderTest(Map.of());
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread serving = new Thread(() -> serve(server), "starting-server");
            serving.setDaemon(true);
            serving.start();

            ExitStatus status = shell.run(
                    "-s",
                    "127.0.0.1:" + server.getLocalPort(),
                    "-timeout",
                    "2000",
                    "--connect-timeout",
                    "3000",
                    "ls",
                    "/");

            assertThat(status).isEqualTo(ExitStatus.NO_CONNECTION);
        }
        for (Socket client : clients) {
            client.close();
        }
        assertThat(shell.transcript().text()).contains("accepts connections but is not serving yet");
        assertThat(firstBytes).contains((int) 'r').doesNotContain(TLS_HANDSHAKE);
    }

    private void serve(ServerSocket server) {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                clients.add(client);
                int first = client.getInputStream().read();
                firstBytes.add(first);
                if (first == 'r') {
                    client.getOutputStream().write("imok".getBytes(StandardCharsets.US_ASCII));
                    client.close();
                }
            } catch (IOException closed) {
                // The client or the test has gone.
            }
        }
    }
}
