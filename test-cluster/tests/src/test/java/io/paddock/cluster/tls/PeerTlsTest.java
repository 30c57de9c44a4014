package io.paddock.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.sun.net.httpserver.HttpServer;
import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers that authenticate each other with TLS, on both of their ports. */
final class PeerTlsTest {
    private static final int TIMEOUT_MS = 20_000;
    private static final String KEYS = "-Dzookeeper.ssl.quorum.keyStore.location=";

    @TempDir
    static Path folder;

    private static Certificates certificates;
    private static HttpServer web;
    private static Responder responder;

    @BeforeAll
    static void makeCertificates() throws Exception {
        certificates = new Certificates(folder);
        certificates.make("peer", "CN=peer");
        certificates.make("stranger", "CN=stranger");
        certificates.makeForAnotherHost("next", "CN=next");
        certificates.make("signer", "CN=signer");
        web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String place = "http://127.0.0.1:" + web.getAddress().getPort() + "/responder";
        certificates.makeSigned("signed", "CN=signed", "signer", Issuer.responderAt(place));
        responder = certificates.responder("signer");
        web.createContext("/responder", responder);
        web.start();
    }

    @AfterAll
    static void stop() {
        web.stop(0);
    }

    @Test
    void anEnsembleServesOverMutualTlsAndSurvivesTheLossOfItsLeader() throws Exception {
        Path trust = certificates.trust("p12", List.of("peer", "signer"));
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(
                settings(trust).withConfig("ssl.quorum.ocsp", "true").withJvmArgument(Responder.LONG_TIMEOUT))) {
            for (ServerProcess server : ensemble.servers()) {
                server.startWith(List.of(keys("peer")));
            }
            ensemble.awaitServing();
            for (ServerProcess server : ensemble.servers()) {
                write(server, "/by-" + server.id());
            }

            ServerProcess leader = ensemble.awaitLeader(Duration.ofMinutes(1));
            leader.kill9();
            ServerProcess next = ensemble.awaitLeader(Duration.ofMinutes(1));
            next.awaitServing(soon());
            write(next, "/by-the-next");
            leader.startWith(List.of(keys("peer")));
            ensemble.awaitServing();

            ReplicaChecker.awaitEqual(
                    ensemble.servers().stream().map(ServerProcess::words).toList(), soon());
            for (int port : peerPorts(ensemble)) {
                assertThat(isServed(port, "peer")).as("port %s, peer", port).isTrue();
                assertThat(isServed(port, "")).as("port %s, nobody", port).isFalse();
                assertThat(isServed(port, "stranger"))
                        .as("port %s, stranger", port)
                        .isFalse();
                assertThat(isServed(port, "signed")).as("port %s, signed", port).isTrue();
            }
            responder.revokeAll();
            for (int port : peerPorts(ensemble)) {
                assertThat(isServed(port, "signed"))
                        .as("port %s, revoked", port)
                        .isFalse();
            }
        }
    }

    @Test
    void aServerWithACertificateThatTheOthersDoNotTrustNeverJoins() throws Exception {
        Path trust = certificates.trust("p12", List.of("peer", "next"));
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings(trust).embedded())) {
            ServerProcess stranger = ensemble.server(3);
            stranger.startWith(List.of(keys("stranger")));
            ensemble.server(1).startWith(List.of(keys("peer")));
            ensemble.server(2).startWith(List.of(keys("peer")));
            ensemble.server(1).awaitServing(soon());
            ensemble.server(2).awaitServing(soon());

            for (int i = 0; i < 20; i++) {
                write(ensemble.server(1 + i % 2), "/n" + i);
            }

            assertThat(stranger.words().role()).isEmpty();
            stranger.stop();
            int port = peerPorts(ensemble).get(4);
            assertThatCode(() -> welcomeLeader(port, certificates.context("peer", List.of("peer"))))
                    .doesNotThrowAnyException();
            SSLContext other = certificates.context("next", List.of("peer"));
            soon().await("the leader refuses a trusted certificate of another host", () -> isRefused(port, other));
            stranger.startWith(List.of(keys("peer")));
            stranger.awaitServing(soon());
        }
    }

    /**
     * Whether the leader's next handshake ends with its alert. The alert is lost if this side is still writing when the
     * leader closes the connection; the next handshake then shows it.
     */
    private static boolean isRefused(int port, SSLContext context) {
        try {
            welcomeLeader(port, context);
        } catch (IOException refused) {
            return String.valueOf(refused.getMessage()).contains("certificate_unknown");
        }
        throw new AssertionError("the leader has accepted a certificate of another host");
    }

    /** Accepts the leader's next handshake on the Raft port of a server that is down. */
    private static void welcomeLeader(int port, SSLContext context) throws IOException {
        try (ServerSocket listener =
                context.getServerSocketFactory().createServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout(TIMEOUT_MS);
            try (SSLSocket leader = (SSLSocket) listener.accept()) {
                leader.startHandshake();
            }
        }
    }

    @Test
    void runningServersReloadTheirKeysAndCertificates() throws Exception {
        Path keys = Files.copy(certificates.keys("peer", "p12"), folder.resolve("keys.p12"));
        Path trust = Files.copy(certificates.trust("p12", List.of("peer")), folder.resolve("trust.p12"));
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings(trust)
                .embedded()
                .withConfig("sslQuorumReloadCertFiles", "true")
                .withConfig("ssl.quorum.hostnameVerification", "false"))) {
            for (ServerProcess server : ensemble.servers()) {
                server.startWith(List.of(KEYS + keys));
            }
            ensemble.awaitServing();

            Certificates.replace(trust, certificates.trust("p12", List.of("next")));
            Certificates.replace(keys, certificates.keys("next", "p12"));
            ServerProcess leader = ensemble.awaitLeader(Duration.ofMinutes(1));
            leader.stop();
            leader.startWith(List.of(KEYS + keys));
            ensemble.awaitServing();

            write(leader, "/by-the-one-that-knows-the-new-keys-only");
            ReplicaChecker.awaitEqual(
                    ensemble.servers().stream().map(ServerProcess::words).toList(), soon());
            SSLContext next = certificates.context("next", List.of("next"));
            for (int port : peerPorts(ensemble)) {
                soon().await("port " + port + " has the new keys", () -> isServed(port, next));
                assertThat(isServed(port, certificates.context("peer", List.of("next"))))
                        .as("port %s, peer", port)
                        .isFalse();
            }
        }
    }

    private static EnsembleSettings settings(Path trust) {
        return EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withConfig("sslQuorum", "true")
                .withConfig("ssl.quorum.keyStore.password", Certificates.PASSWORD)
                .withConfig("ssl.quorum.trustStore.location", trust.toString())
                .withConfig("ssl.quorum.trustStore.password", Certificates.PASSWORD);
    }

    private static String keys(String alias) throws IOException, GeneralSecurityException {
        return KEYS + certificates.keys(alias, "p12");
    }

    private static void write(ServerProcess server, String path) throws Exception {
        try (RawClient client = RawClient.openSession(server.address(), TIMEOUT_MS)) {
            assertThat(client.call(Requests.create(1, path, "x", 0), soon()).error())
                    .isZero();
        }
    }

    /** Returns both ports of each server from the configuration. */
    private static List<Integer> peerPorts(LocalEnsemble ensemble) throws IOException {
        List<Integer> ports = new ArrayList<>();
        for (String line :
                Files.readAllLines(ensemble.folder().resolve("server-1").resolve("zoo.cfg"))) {
            if (line.startsWith("server.")) {
                String[] parts = line.split(":", -1);
                ports.add(Integer.valueOf(parts[1]));
                ports.add(Integer.valueOf(parts[2]));
            }
        }
        assertThat(ports).hasSize(6);
        return ports;
    }

    /** Whether the handshake succeeds. It uses TLS 1.2, where the client learns of a refusal during the handshake. */
    private static boolean isServed(int port, String alias) throws IOException, GeneralSecurityException {
        return isServed(port, certificates.context(alias, List.of("peer")));
    }

    private static boolean isServed(int port, SSLContext context) {
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.setSoTimeout(TIMEOUT_MS);
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            socket.getOutputStream().write("PRI".getBytes(StandardCharsets.US_ASCII));
            return socket.getSession().getPeerCertificates().length > 0;
        } catch (IOException refused) {
            return false;
        }
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(1));
    }
}
