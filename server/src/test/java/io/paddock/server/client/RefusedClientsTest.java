package io.paddock.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.process.LogRecorder;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusedClientsTest {

    private long nanos;
    private final RefusedClients clients = new RefusedClients(() -> nanos);

    private void refuse(Refusal refusal, int times) {
        for (int i = 0; i < times; i++) {
            clients.refused(refusal, "10.0.0.7", refusal.text(60));
        }
    }

    @Test
    void eachCauseIsLoggedOnceHoweverManyClientsMeetIt() {
        try (LogRecorder log = LogRecorder.of(RefusedClients.class)) {
            refuse(Refusal.CONNECTIONS_OF_ADDRESS, 1_000);
            refuse(Refusal.NO_HANDSHAKE, 1_000);

            assertThat(log.texts())
                    .containsExactly(
                            "refused client 10.0.0.7: it already has 60 connections, the most that maxClientCnxns allows."
                                    + " Close connections that the application does not need, or raise maxClientCnxns",
                            "refused client 10.0.0.7: it sent nothing for 60 ms after it connected."
                                    + " Have health checks send ruok; otherwise check the network between the client and this server");
        }
    }

    @Test
    void aCauseThatLastsIsLoggedAgainWithTheNumberOfClients() {
        try (LogRecorder log = LogRecorder.of(RefusedClients.class)) {
            refuse(Refusal.CONNECTIONS, 8);
            nanos += TimeUnit.MINUTES.toNanos(1);
            refuse(Refusal.CONNECTIONS, 1);

            assertThat(log.texts()).hasSize(2);
            assertThat(log.texts().get(1)).endsWith(" (7 more since the last message)");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Empty client certificate chain, TLS_NO_CERTIFICATE",
        "Received fatal alert: certificate_unknown, TLS_UNTRUSTED_SERVER",
        "Received fatal alert: unknown_ca, TLS_UNTRUSTED_SERVER",
        "unable to find valid certification path to requested target, TLS_UNTRUSTED_CLIENT",
        "no cipher suites in common, TLS_FAILED"
    })
    void aFailedTlsHandshakeIsNamedByItsCause(String reason, Refusal expected) {
        Throwable thrown = new IllegalStateException(new SSLHandshakeException(reason));

        assertThat(TlsFailure.in(thrown)).contains(new TlsFailure(expected, reason));
    }

    @ParameterizedTest
    @CsvSource({"0x16030100, TLS", "0x47455420, HTTP", "0x5353482d, the text 'SSH-'"})
    void aForeignProtocolIsRecognised(String first, String name) {
        assertThat(ForeignProtocol.of(Integer.decode(first))).contains(name);
    }
}
