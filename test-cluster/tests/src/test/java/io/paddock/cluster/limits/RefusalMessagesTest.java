package io.paddock.cluster.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the log explains to the operator why the server refuses clients. */
final class RefusalMessagesTest {
    private static final int CLIENTS = 5;
    private static final int TIMEOUT_MS = 20_000;

    @Test
    void oneLineNamesTheLimitHoweverManyClientsMeetIt() throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("maxClientCnxns", "2")
                .withConfig("jute.maxbuffer", "5000");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            ServerProcess server = ensemble.server(1);
            for (int i = 0; i < CLIENTS; i++) {
                sendUntilClosed(
                        server, ByteBuffer.allocate(Integer.BYTES).putInt(6_000).array());
                sendUntilClosed(server, "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            }
            openUntilRefused(server);

            assertThat(warnings(server))
                    .satisfiesExactlyInAnyOrder(
                            line -> assertThat(line)
                                    .contains("its request has 6000 bytes, and jute.maxbuffer allows 5000. Store less"),
                            line -> assertThat(line).contains("it sent HTTP instead of ZooKeeper's protocol. Correct"),
                            line -> assertThat(line)
                                    .contains(
                                            "127.0.0.1: it already has 2 connections, the most that maxClientCnxns allows"));
        }
    }

    private static List<String> warnings(ServerProcess server) throws IOException {
        return Files.readAllLines(server.log()).stream()
                .filter(line -> line.contains("refused client"))
                .toList();
    }

    private static void sendUntilClosed(ServerProcess server, byte[] bytes) throws IOException {
        try (Socket client = connect(server)) {
            client.getOutputStream().write(bytes);
            awaitEnd(client);
        }
    }

    private static void openUntilRefused(ServerProcess server) throws IOException, InterruptedException {
        List<Socket> clients = new ArrayList<>();
        try {
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(connect(server));
            }
            // Any of the connections may be refused.
            Deadline.in(Duration.ofSeconds(60)).await("a refusal in the log", () -> isLogged(server));
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    private static boolean isLogged(ServerProcess server) {
        try {
            return warnings(server).stream().anyMatch(line -> line.contains("maxClientCnxns"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Socket connect(ServerProcess server) throws IOException {
        Socket client =
                new Socket(server.address().getAddress(), server.address().getPort());
        client.setSoTimeout(TIMEOUT_MS);
        return client;
    }

    private static void awaitEnd(Socket client) throws IOException {
        try {
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        } catch (SocketException reset) {
            // The connection is reset if the server closes it with unread data.
            assertThat(reset).hasMessageContaining("reset");
        }
    }
}
