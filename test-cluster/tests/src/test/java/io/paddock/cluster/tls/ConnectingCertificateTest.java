package io.paddock.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Which certificates of the connecting side the Raft port, the peer port and the TLS client port accept. */
final class ConnectingCertificateTest {
    private static final int TIMEOUT_MS = 60_000;
    /** Certificates for 127.0.0.1, for its reverse name, and for another host. */
    private static final List<String> TRUSTED = List.of("address", "name", "other");

    @TempDir
    static Path directory;

    private static Certificates certificates;

    @BeforeAll
    static void makeCertificates() throws Exception {
        certificates = new Certificates(directory);
        certificates.make("address", "CN=address");
        certificates.makeFor("name", "CN=name", InetAddress.getLoopbackAddress().getCanonicalHostName());
        certificates.makeFor("other", "CN=localhost", "other.example.org");
    }

    @Test
    void onlyTheServersCheckTheHostOfTheConnectingSideByDefault() throws Exception {
        assertThat(accepted(ServerKind.PADDOCK, "hostnameVerification=true"))
                .containsExactly("address name", "address name", "address name other");
    }

    @Test
    void aReverseNameCountsByDefaultOnlyBetweenServers() throws Exception {
        assertThat(accepted(ServerKind.PADDOCK, "clientHostnameVerification=true"))
                .containsExactly("address name", "address name", "address");
    }

    /**
     * Returns the settings, the certificates that all ports accept, and those that ZooKeeper's TLS client port accepts.
     * There, ZooKeeper 3.9.5 takes every client for localhost, so it accepts that name without a lookup.
     */
    static Stream<Arguments> cases() {
        return Stream.of(
                Arguments.of("clientAuth=need", "address name other", "address name other"),
                Arguments.of("clientAuth=none", "address name other none", "address name other none"),
                Arguments.of("clientHostnameVerification=true allowReverseDnsLookup=false", "address", "address name"),
                Arguments.of(
                        "clientHostnameVerification=true allowReverseDnsLookup=true clientAuth=want",
                        "address name none",
                        "address name none"));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theSettingsDetermineWhichCertificatesAllPortsAccept(String lines, String expected) throws Exception {
        assertThat(accepted(ServerKind.PADDOCK, lines)).containsExactly(expected, expected, expected);
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("release")
    void zooKeeperAcceptsTheSameCertificates(String lines, String expected, String clients) throws Exception {
        assertThat(accepted(ServerKind.ZOOKEEPER, lines)).containsExactly(expected, expected, clients);
    }

    @Test
    @Tag("release")
    void zooKeeperChecksTheHostOfAConnectingServerByDefault() throws Exception {
        assertThat(accepted(ServerKind.ZOOKEEPER, "hostnameVerification=true"))
                .containsExactly("address", "address", "address name other");
    }

    /** Asks the leader, because ZooKeeper's followers do not open their first port. */
    private static List<String> accepted(ServerKind kind, String lines) throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings(kind, lines))) {
            List<Integer> securePorts = List.of(FreePorts.next(), FreePorts.next());
            for (int id : List.of(1, 2)) {
                Path config = ensemble.server(id).config();
                Files.writeString(
                        config,
                        Files.readString(config) + "secureClientPortAddress=127.0.0.1\nsecureClientPort="
                                + securePorts.get(id - 1) + "\n");
                ensemble.server(id).start();
            }
            ServerProcess leader = ensemble.awaitLeader(Duration.ofMinutes(2));
            List<Integer> ports = ensemble.peerPorts(leader.id());
            return List.of(accepted(ports.get(0)), accepted(ports.get(1)), accepted(securePorts.get(leader.id() - 1)));
        }
    }

    private static String accepted(int port) throws Exception {
        List<String> accepted = new ArrayList<>();
        for (String alias : TRUSTED) {
            if (accepts(port, certificates.context(alias, List.of("address")))) {
                accepted.add(alias);
            }
        }
        if (accepts(port, certificates.context("", List.of("address")))) {
            accepted.add("none");
        }
        return String.join(" ", accepted);
    }

    private static EnsembleSettings settings(ServerKind kind, String lines) throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(kind, 3)
                .embedded()
                .withSteadyLeader()
                .withConfig("sslQuorum", "true")
                .withConfig("portUnification", "true")
                .withConfig("ssl.enabledProtocols", "TLSv1.3,TLSv1.2")
                .withConfig("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
        if (lines.contains("clientHostnameVerification")) {
            settings = settings.withConfig("fips-mode", "false");
        } else if (lines.contains("clientAuth")) {
            // Between servers, this check is the default.
            settings = settings.withConfig("ssl.quorum.clientHostnameVerification", "false");
        }
        for (String prefix : List.of("ssl.", "ssl.quorum.")) {
            settings = settings.withConfig(
                            prefix + "keyStore.location",
                            certificates.keys("address", "pem").toString())
                    .withConfig(
                            prefix + "trustStore.location",
                            certificates.trust("pem", TRUSTED).toString());
            for (String line : lines.split(" ", -1)) {
                String[] parts = line.split("=", 2);
                settings = settings.withConfig(prefix + parts[0], parts[1]);
            }
        }
        return settings;
    }

    /** Uses TLS 1.2, where the connecting side learns of a refusal during the handshake. */
    private static boolean accepts(int port, SSLContext context) throws IOException {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.setSoTimeout(TIMEOUT_MS);
            socket.startHandshake();
            return true;
        } catch (SSLException | SocketException refused) {
            return false;
        }
    }
}
