package io.paddock.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients whose certificates have a common signer, which has revoked one of them. */
final class RevocationTest {
    private static final int TIMEOUT_MS = 60_000;
    private static final int BACKLOG = 50;

    @TempDir
    static Path folder;

    private static Certificates certificates;
    private static HttpServer web;
    private static Responder responder;
    private static ServerSocket silence;

    @BeforeAll
    static void makeCertificates() throws Exception {
        AtomicReference<byte[]> list = new AtomicReference<>();
        web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.createContext("/list", request -> {
            request.sendResponseHeaders(200, list.get().length);
            request.getResponseBody().write(list.get());
            request.close();
        });
        String place = "http://127.0.0.1:" + web.getAddress().getPort();
        certificates = new Certificates(folder);
        certificates.make("server", "CN=server");
        certificates.make("signer", "CN=signer");
        // This port accepts connections but never answers.
        silence = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        byte[] silent = Issuer.responderAt("http://127.0.0.1:" + silence.getLocalPort());
        certificates.makeSigned("bob", "CN=bob", "signer", silent, Issuer.listAt(place + "/list"));
        certificates.makeSigned("eve", "CN=eve", "signer", silent, Issuer.listAt(place + "/list"));
        certificates.makeSigned("ann", "CN=ann", "signer", Issuer.responderAt(place + "/responder"));
        list.set(certificates.revocations("signer", "eve"));
        responder = certificates.responder("signer");
        web.createContext("/responder", responder);
        web.start();
    }

    @AfterAll
    static void stop() throws IOException {
        silence.close();
        web.stop(0);
    }

    @ParameterizedTest
    @CsvSource({"PADDOCK,ssl.crl,true", "PADDOCK,ssl.crl,false", "PADDOCK,ssl.ocsp,true"})
    void aRevokedCertificateIsRefusedIfRevocationIsChecked(ServerKind kind, String setting, boolean isAsked)
            throws Exception {
        int port = FreePorts.next();
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings(kind, port, setting, isAsked))) {
            assertThat(ensemble.server(1).words().answer("ruok")).isEqualTo("imok");
            assertThat(isServed(port, "bob")).as("bob").isTrue();
            assertThat(isServed(port, "eve")).as("eve").isNotEqualTo(isAsked);
        }
    }

    @Test
    @Tag("release")
    void zooKeeperRefusesARevokedCertificateToo() throws Exception {
        aRevokedCertificateIsRefusedIfRevocationIsChecked(ServerKind.ZOOKEEPER, "ssl.crl", true);
    }

    @Test
    void aClientWithARevokedCertificateCannotResumeItsTlsSession() throws Exception {
        int port = FreePorts.next();
        SSLContext ann = certificates.context("ann", List.of("server"));
        try (LocalEnsemble ensemble = LocalEnsemble.start(
                settings(ServerKind.PADDOCK, port, "ssl.ocsp", true).withJvmArgument(Responder.LONG_TIMEOUT))) {
            assertThat(ensemble.server(1).words().answer("ruok")).isEqualTo("imok");
            assertThat(isServed(port, ann)).isTrue();

            responder.revokeAll();

            assertThat(isServed(port, ann)).isFalse();
        }
    }

    private static EnsembleSettings settings(ServerKind kind, int port, String setting, boolean isAsked)
            throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(kind, 1)
                .withConfig("secureClientPort", Integer.toString(port))
                .withConfig("secureClientPortAddress", "127.0.0.1")
                .withConfig(
                        "ssl.keyStore.location",
                        certificates.keys("server", "p12").toString())
                .withConfig("ssl.keyStore.password", Certificates.PASSWORD)
                .withConfig(
                        "ssl.trustStore.location",
                        certificates.trust("p12", List.of("signer")).toString())
                .withConfig("ssl.trustStore.password", Certificates.PASSWORD)
                .withConfig(setting, Boolean.toString(isAsked))
                // The list comes from this process, which may pause for longer than the default of 2 s.
                .withJvmArgument("-Dcom.sun.security.crl.readtimeout=8")
                // The server's own setting takes precedence over this property.
                .withJvmArgument("-Dcom.sun.net.ssl.checkRevocation=true");
        return kind == ServerKind.PADDOCK
                ? settings
                : settings.withConfig("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
    }

    private static boolean isServed(int port, String alias) throws Exception {
        return isServed(port, certificates.context(alias, List.of("server")));
    }

    private static boolean isServed(int port, SSLContext context) {
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write("ruok".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).equals("imok");
        } catch (IOException refused) {
            return false;
        }
    }
}
