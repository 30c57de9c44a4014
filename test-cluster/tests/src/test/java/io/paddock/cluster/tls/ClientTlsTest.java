package io.paddock.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.auth.StateRecordingClient;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the secure port with real clients and with certificates created for the test. */
final class ClientTlsTest {
    private static final int TIMEOUT_MS = 20_000;
    private static final List<String> KNOWN = List.of("bob", "root");

    @TempDir
    static Path folder;

    private static Certificates certificates;

    @BeforeAll
    static void makeCertificates() throws IOException {
        certificates = new Certificates(folder);
        certificates.make("server", "CN=server");
        certificates.make("bob", "CN=bob, OU=Field Team, O=Paddock, C=DE");
        certificates.make("root", "CN=root");
        certificates.make("stranger", "CN=stranger");
        certificates.make("next", "CN=next");
    }

    @ParameterizedTest
    @CsvSource({"PADDOCK,p12", "PADDOCK,jks", "PADDOCK,pem"})
    void aClientHasTheIdentityOfItsCertificate(ServerKind kind, String form) throws Exception {
        int port = FreePorts.next();
        EnsembleSettings settings = secure(kind, form, port)
                .withJvmArgument("-Dzookeeper.X509AuthenticationProvider.superUser=" + certificates.id("root"));
        on(settings, ensemble -> {
            try (StateRecordingClient bob = client(port, "bob");
                    StateRecordingClient root = client(port, "root");
                    StateRecordingClient plain =
                            new StateRecordingClient(ensemble.connectString(), TIMEOUT_MS, new ZKClientConfig())) {
                plain.await(KeeperState.SyncConnected, soon());
                String id = certificates.id("bob");
                bob.zookeeper().create("/own", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                bob.zookeeper().create("/given", new byte[0], acl(id), CreateMode.PERSISTENT);

                assertThat(id).isEqualTo("CN=bob,OU=Field Team,O=Paddock,C=DE");
                assertThat(bob.zookeeper().getACL("/own", null)).isEqualTo(acl(id));
                assertThat(bob.zookeeper().whoAmI().stream().map(info -> info.getAuthScheme() + ":" + info.getUser()))
                        .containsExactlyInAnyOrder("ip:127.0.0.1", "x509:" + id);
                assertThat(root.zookeeper().whoAmI().stream().map(info -> info.getAuthScheme() + ":" + info.getUser()))
                        .containsExactlyInAnyOrder("ip:127.0.0.1", "super:", "x509:" + certificates.id("root"));
                for (String path : List.of("/own", "/given")) {
                    assertThat(bob.zookeeper().getData(path, false, null)).isEmpty();
                    assertThat(root.zookeeper().getData(path, false, null)).isEmpty();
                    assertThatThrownBy(() -> plain.zookeeper().getData(path, false, null))
                            .isInstanceOf(KeeperException.NoAuthException.class);
                }
            }
        });
    }

    @Test
    void aCertificateWithoutASubjectGivesNoIdentity() throws Exception {
        certificates.makeWithoutSubject("nameless", "root");
        int port = FreePorts.next();
        on(secure(ServerKind.PADDOCK, "p12", port), ensemble -> {
            try (StateRecordingClient bob = client(port, "bob");
                    StateRecordingClient nameless = client(port, "nameless")) {
                bob.zookeeper().create("/own", new byte[0], Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);

                assertThatThrownBy(() -> nameless.zookeeper().getData("/own", false, null))
                        .isInstanceOf(KeeperException.NoAuthException.class);
                assertThat(nameless.zookeeper().whoAmI().stream().map(info -> info.getAuthScheme()))
                        .containsExactly("ip");
            }
        });
    }

    @Test
    @Tag("release")
    void zooKeeperGivesAClientTheSameIdentity() throws Exception {
        aClientHasTheIdentityOfItsCertificate(ServerKind.ZOOKEEPER, "p12");
        aClientNeedsNoCertificateIfClientAuthAllowsThat(ServerKind.ZOOKEEPER, "none");
    }

    /** Returns a mutable list, because the client calls contains(null), which lists of List.of reject. */
    private static List<ACL> acl(String id) {
        return new ArrayList<>(List.of(new ACL(Perms.ALL, new Id("x509", id))));
    }

    @ParameterizedTest
    @MethodSource("io.paddock.cluster.ensemble.KindsUnderTest#all")
    void aClientWithoutATrustedCertificateIsRefused(ServerKind kind) throws Exception {
        int port = FreePorts.next();
        on(secure(kind, "p12", port), ensemble -> {
            assertThat(srvr(port, "bob")).contains("Zookeeper version");
            assertThat(srvr(port, "stranger")).isEmpty();
            assertThat(srvr(port, "")).isEmpty();
            // Send one byte more than the command: with only four bytes, both servers wait ten seconds for the rest of
            // a TLS record.
            assertThat(plain(port, "srvr\n")).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({"PADDOCK,want", "PADDOCK,none"})
    void aClientNeedsNoCertificateIfClientAuthAllowsThat(ServerKind kind, String clientAuth) throws Exception {
        int port = FreePorts.next();
        on(secure(kind, "p12", port).withConfig("ssl.clientAuth", clientAuth), ensemble -> {
            try (StateRecordingClient nobody = new StateRecordingClient("127.0.0.1:" + port, TIMEOUT_MS, tls(""))) {
                nobody.await(KeeperState.SyncConnected, soon());

                assertThat(nobody.zookeeper().whoAmI().stream().map(info -> info.getAuthScheme()))
                        .containsExactly("ip");
            }
        });
    }

    @ParameterizedTest
    @MethodSource("io.paddock.cluster.ensemble.KindsUnderTest#all")
    void onePortServesBothTlsAndPlainText(ServerKind kind) throws Exception {
        EnsembleSettings settings = tlsSettings(kind, "p12").withConfig("client.portUnification", "true");
        on(settings, ensemble -> {
            int port = ensemble.server(1).address().getPort();
            try (StateRecordingClient plain =
                    new StateRecordingClient(ensemble.connectString(), TIMEOUT_MS, new ZKClientConfig())) {
                plain.await(KeeperState.SyncConnected, soon());
                plain.zookeeper().create("/plain", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                assertThat(plainSrvr(port)).contains("Node count: 6");
                if (kind == ServerKind.PADDOCK) {
                    // Without secureClientPort, ZooKeeper has no x509 provider and closes the connection of such a
                    // client.
                    try (StateRecordingClient encrypted = client(port, "bob")) {
                        assertThat(encrypted.zookeeper().exists("/plain", false))
                                .isNotNull();
                    }
                    assertThat(srvr(port, "bob")).contains("Node count: 6");
                    assertThat(srvr(port, "stranger")).isEmpty();
                }
            }
        });
    }

    @ParameterizedTest
    @MethodSource("io.paddock.cluster.ensemble.KindsUnderTest#all")
    void onlyTheEnabledProtocolsAreAccepted(ServerKind kind) throws Exception {
        int port = FreePorts.next();
        on(secure(kind, "p12", port).withConfig("ssl.enabledProtocols", "TLSv1.2"), ensemble -> {
            SSLContext context = certificates.context("bob", List.of("server"));
            assertThat(srvr(context, port, "TLSv1.2")).contains("Zookeeper version");
            assertThat(srvr(context, port, "TLSv1.3")).isEmpty();
        });
    }

    @ParameterizedTest
    @MethodSource("io.paddock.cluster.ensemble.KindsUnderTest#all")
    void newConnectionsUseReloadedKeysAndCertificates(ServerKind kind) throws Exception {
        int port = FreePorts.next();
        Path keys = Files.copy(certificates.keys("server", "p12"), folder.resolve("keys-" + kind + ".p12"));
        Path trust = Files.copy(certificates.trust("p12", KNOWN), folder.resolve("trust-" + kind + ".p12"));
        EnsembleSettings settings = secure(kind, "p12", port)
                .withConfig("ssl.keyStore.location", keys.toString())
                .withConfig("ssl.trustStore.location", trust.toString())
                .withConfig("client.certReload", "true");
        on(settings, ensemble -> {
            SSLContext bob = certificates.context("bob", List.of("server", "next"));
            SSLContext stranger = certificates.context("stranger", List.of("next"));
            try (StateRecordingClient connected = client(port, "bob")) {
                assertThat(srvr(bob, port, "TLSv1.3")).contains("Zookeeper version");
                assertThat(srvr(stranger, port, "TLSv1.3")).isEmpty();

                Certificates.replace(keys, certificates.keys("next", "p12"));
                Certificates.replace(trust, certificates.trust("p12", List.of("stranger")));
                soon().await("the new keys are used", () -> isServed(stranger, port));

                assertThat(srvr(bob, port, "TLSv1.3"))
                        .as("who is not trusted any more cannot go on with what was agreed on before")
                        .isEmpty();
                assertThat(connected.zookeeper().exists("/", false)).isNotNull();
            }
        });
    }

    @Test
    void unreadableKeysLeaveTheOldOnesInUse() throws Exception {
        int port = FreePorts.next();
        Path keys = Files.copy(certificates.keys("server", "p12"), folder.resolve("keys-spoilt.p12"));
        Path password = Files.writeString(folder.resolve("password"), Certificates.PASSWORD + "\n");
        EnsembleSettings settings = secure(ServerKind.PADDOCK, "p12", port)
                .withConfig("ssl.keyStore.location", keys.toString())
                .withConfig("ssl.keyStore.passwordPath", password.toString())
                .withConfig("client.certReload", "true");
        on(settings, ensemble -> {
            Path log = ensemble.server(1).log();
            Files.writeString(password, "wrong");
            soon().await(
                            "the server logs the invalid file",
                            () -> count(log, "the previous content stays in use") == 1);
            assertThat(srvr(port, "bob")).contains("Zookeeper version");

            Files.delete(keys);
            soon().await(
                            "the server logs the invalid file",
                            () -> count(log, "the previous content stays in use") == 2);
            assertThat(srvr(port, "bob")).contains("Zookeeper version");

            Files.writeString(password, Certificates.PASSWORD);
            Certificates.replace(keys, certificates.keys("next", "p12"));
            SSLContext bob = certificates.context("bob", List.of("next"));
            soon().await("the new keys are used", () -> isServed(bob, port));
        });
    }

    private static boolean isServed(SSLContext context, int port) {
        try {
            return !srvr(context, port, "TLSv1.3").isEmpty();
        } catch (IOException refused) {
            return false;
        }
    }

    private static long count(Path log, String text) {
        try (Stream<String> lines = Files.lines(log)) {
            return lines.filter(line -> line.contains(text)).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static EnsembleSettings secure(ServerKind kind, String form, int port)
            throws IOException, GeneralSecurityException {
        return tlsSettings(kind, form)
                .withConfig("secureClientPort", String.valueOf(port))
                .withConfig("secureClientPortAddress", "127.0.0.1");
    }

    private static EnsembleSettings tlsSettings(ServerKind kind, String form)
            throws IOException, GeneralSecurityException {
        EnsembleSettings settings = EnsembleSettings.of(kind, 1)
                .embedded()
                .withConfig(
                        "ssl.keyStore.location",
                        certificates.keys("server", form).toString())
                .withConfig("ssl.keyStore.password", form.equals("pem") ? "" : Certificates.PASSWORD)
                .withConfig(
                        "ssl.trustStore.location",
                        certificates.trust(form, KNOWN).toString())
                .withConfig("ssl.trustStore.password", form.equals("pem") ? "" : Certificates.PASSWORD);
        return kind == ServerKind.PADDOCK
                ? settings
                : settings.withConfig("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
    }

    private static StateRecordingClient client(int port, String alias) throws Exception {
        return new StateRecordingClient("127.0.0.1:" + port, TIMEOUT_MS, tls(alias))
                .await(KeeperState.SyncConnected, soon());
    }

    private static ZKClientConfig tls(String alias) throws IOException, GeneralSecurityException {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty("zookeeper.client.secure", "true");
        config.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty(
                "zookeeper.ssl.trustStore.location",
                certificates.trust("p12", List.of("server")).toString());
        config.setProperty("zookeeper.ssl.trustStore.password", Certificates.PASSWORD);
        if (!alias.isEmpty()) {
            config.setProperty(
                    "zookeeper.ssl.keyStore.location",
                    certificates.keys(alias, "p12").toString());
            config.setProperty("zookeeper.ssl.keyStore.password", Certificates.PASSWORD);
        }
        return config;
    }

    /** Returns the answer to the command srvr over TLS, or an empty text if the connection ends first. */
    private static String srvr(int port, String alias) throws IOException, GeneralSecurityException {
        return srvr(certificates.context(alias, List.of("server")), port, "TLSv1.3");
    }

    private static String srvr(SSLContext context, int port, String protocol) throws IOException {
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.setEnabledProtocols(new String[] {protocol});
            return ask(socket, "srvr");
        }
    }

    private static String plainSrvr(int port) throws IOException {
        return plain(port, "srvr");
    }

    private static String plain(int port, String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return ask(socket, word);
        }
    }

    private static String ask(Socket socket, String word) {
        try {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().flush();
            String text = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return text.contains("Zookeeper version") ? text : "";
        } catch (IOException cutOff) {
            return "";
        }
    }

    private static void on(EnsembleSettings settings, Body body) throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            body.run(ensemble);
        }
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(1));
    }

    /** An action on the server. */
    @FunctionalInterface
    private interface Body {
        void run(LocalEnsemble ensemble) throws Exception;
    }
}
