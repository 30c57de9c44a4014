package io.paddock.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operators use the admin server over HTTPS, with the keys that servers use for each other. */
final class OperatorTlsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    static Path folder;

    private static Certificates certificates;

    @BeforeAll
    static void makeCertificates() throws IOException {
        certificates = new Certificates(folder);
        certificates.make("server", "CN=server.example");
        certificates.make("operator", "CN=operator");
    }

    @ParameterizedTest
    @CsvSource({"PADDOCK,admin.portUnification,false", "PADDOCK,admin.forceHttps,true"})
    void theSettingsDetermineWhichClientsReachTheAdminPort(ServerKind kind, String encryption, String needsClientAuth)
            throws Exception {
        int port = FreePorts.next();
        EnsembleSettings settings = settings(kind, port, encryption, needsClientAuth);

        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            assertThat(ensemble.server(1).words().answer("ruok")).isEqualTo("imok");
            await("the operator is answered", () -> isAnswered("https", port, "operator"));
            assertThat(isAnswered("https", port, "")).as("nobody").isEqualTo(needsClientAuth.equals("false"));
            assertThat(isAnswered("http", port, "")).as("plain").isEqualTo(encryption.equals("admin.portUnification"));
        }
    }

    @ParameterizedTest
    @CsvSource({"admin.portUnification,false", "admin.forceHttps,true"})
    @Tag("release")
    void zooKeeperAdmitsTheSameClients(String encryption, String needsClientAuth) throws Exception {
        theSettingsDetermineWhichClientsReachTheAdminPort(ServerKind.ZOOKEEPER, encryption, needsClientAuth);
    }

    @Test
    void needClientAuthHoldsForMetricsAndPlainHttpButNotForProbes() throws Exception {
        int port = FreePorts.next();
        int metrics = FreePorts.next();
        EnsembleSettings settings = settings(ServerKind.PADDOCK, port, "admin.portUnification", "true")
                .withConfig("paddock.httpApi", "true")
                .withConfig(
                        "metricsProvider.className",
                        "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider")
                .withConfig("metricsProvider.httpHost", "127.0.0.1")
                .withConfig("metricsProvider.httpPort", Integer.toString(metrics));

        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            ensemble.awaitServing();
            await(
                    "the HTTP API serves",
                    () -> get("https://127.0.0.1:" + port + "/v1/servers", "operator")
                                    .statusCode()
                            != 503);
            for (String page :
                    List.of(metrics + "/metrics", port + "/commands/dump", port + "/v1/servers", port + "/")) {
                assertThat(get("https://127.0.0.1:" + page, "operator").statusCode())
                        .as(page)
                        .isEqualTo(200);
                assertThatThrownBy(() -> get("https://127.0.0.1:" + page, "")).isInstanceOf(IOException.class);
                HttpResponse<String> plain = get("http://127.0.0.1:" + page, "");
                assertThat(plain.statusCode()).as(page).isEqualTo(403);
                assertThat(plain.body()).contains("admin.needClientAuth");
            }
            for (String probe : List.of(metrics + "/live", metrics + "/ready", port + "/live", port + "/ready")) {
                assertThat(get("http://127.0.0.1:" + probe, "").statusCode())
                        .as(probe)
                        .isEqualTo(200);
            }
            assertThat(withHost(port, "server.example", "Mozilla/5.0"))
                    .as("in the certificate")
                    .contains(" 200 ");
            assertThat(withHost(port, "other.example", "Mozilla/5.0")).contains(" 403 ");
            assertThat(withHost(port, "other.example", "curl/8")).contains(" 200 ");
        }
    }

    @Test
    void aCertificateWithoutASubjectIsNoLogin() throws Exception {
        certificates.makeWithoutSubject("nameless", "operator");
        int port = FreePorts.next();
        EnsembleSettings settings =
                settings(ServerKind.PADDOCK, port, "admin.forceHttps", "true").withConfig("paddock.httpApi", "true");
        String address = "https://127.0.0.1:" + port + "/v1/sessions";

        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            ensemble.awaitServing();
            await("the HTTP API serves", () -> get(address, "operator").statusCode() == 200);

            assertThat(get(address, "nameless").statusCode()).isEqualTo(401);
        }
    }

    /** The pages start to serve a moment after the client port. */
    private static void await(String what, Callable<Boolean> condition) throws Exception {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (!condition.call()) {
            assertThat(deadline.hasPassed()).as("time is up: " + what).isFalse();
            Deadline.pause();
        }
    }

    /** Returns the status line of a request over TLS. */
    private static String withHost(int port, String host, String agent) throws Exception {
        try (Socket socket = certificates
                .context("operator", List.of("server"))
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), port)) {
            String request = "GET /commands/ruok HTTP/1.1\r\nHost: " + host + "\r\nUser-Agent: " + agent + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .readLine();
        }
    }

    private static EnsembleSettings settings(ServerKind kind, int port, String encryption, String needsClientAuth)
            throws Exception {
        return EnsembleSettings.of(kind, 1)
                .embedded()
                .withConfig("admin.enableServer", "true")
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", Integer.toString(port))
                .withConfig(encryption, "true")
                .withConfig("admin.needClientAuth", needsClientAuth)
                .withConfig(
                        "ssl.quorum.keyStore.location",
                        certificates.keys("server", "p12").toString())
                .withConfig("ssl.quorum.keyStore.password", Certificates.PASSWORD)
                .withConfig(
                        "ssl.quorum.trustStore.location",
                        certificates.trust("p12", List.of("operator")).toString())
                .withConfig("ssl.quorum.trustStore.password", Certificates.PASSWORD);
    }

    private static boolean isAnswered(String scheme, int port, String alias) throws Exception {
        try {
            HttpResponse<String> answer = get(scheme + "://127.0.0.1:" + port + "/commands/ruok", alias);
            return answer.statusCode() == 200 && answer.body().contains("\"error\" : null");
        } catch (IOException refused) {
            return false;
        }
    }

    private static HttpResponse<String> get(String address, String alias) throws Exception {
        HttpClient client = HttpClient.newBuilder()
                .sslContext(certificates.context(alias, List.of("server")))
                .build();
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(address)).timeout(TIMEOUT).build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
