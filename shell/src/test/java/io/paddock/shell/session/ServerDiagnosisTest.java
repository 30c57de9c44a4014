package io.paddock.shell.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.ServerUnderTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A client that requires TLS gives up only if the server is known to have none. */
@Tag("server")
@ExtendWith(ServerUnderTest.class)
class ServerDiagnosisTest {
    private static final int TIMEOUT_MS = 60_000;

    @Test
    void aServerThatAnswersPlainTextHasNoTls(ServerUnderTest.Server server) throws Exception {
        ServerDiagnosis diagnosis = diagnose(server.addressOfEmptyTree());

        assertThat(diagnosis.text()).startsWith("does not use TLS on this port");
        assertThat(diagnosis.isFinal()).isTrue();
    }

    @Test
    void aClosedConnectionProvesNothing() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            Thread.ofVirtual().start(() -> closeAllConnections(listener));

            ServerDiagnosis diagnosis = diagnose("127.0.0.1:" + listener.getLocalPort());

            assertThat(diagnosis.text()).isEqualTo("closes the connection during the TLS handshake");
            assertThat(diagnosis.isFinal()).isFalse();
        }
    }

    private static void closeAllConnections(ServerSocket listener) {
        try {
            while (true) {
                listener.accept().close();
            }
        } catch (IOException testHasEnded) {
            // Closing the listener is what ends this thread.
        }
    }

    private static ServerDiagnosis diagnose(String server) {
        ConnectSettings settings = new ConnectSettings(
                server, TIMEOUT_MS, TIMEOUT_MS, false, Map.of(ZKClientConfig.SECURE_CLIENT, "true"), List.of());
        InetSocketAddress address =
                new ConnectStringParser(server).getServerAddresses().getFirst();
        return ServerDiagnosis.of(settings, address, TIMEOUT_MS);
    }
}
