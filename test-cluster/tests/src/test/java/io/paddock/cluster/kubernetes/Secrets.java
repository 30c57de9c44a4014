package io.paddock.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.tls.Certificates;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.KeeperException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The secrets of the chart under test, and checks that its servers use them. Owned by one thread. */
final class Secrets {
    private static final String PASSWORD = "a b$c";
    private static final int SESSION_MS = 40_000;
    private static final List<String> OWNERS = List.of("first", "renewed");

    private final Release release;
    private final Path folder;
    private final Certificates certificates;

    /** Creates the secrets {@code tls}, {@code peer-tls} and {@code super-user}. */
    Secrets(Release release, String namespace, Path folder)
            throws IOException, InterruptedException, GeneralSecurityException {
        this.release = release;
        this.folder = Files.createDirectories(folder);
        this.certificates = new Certificates(folder);
        for (String owner : List.of("first", "renewed", "peer")) {
            certificates.makeFor(owner, "CN=" + owner, "*.paddock-servers." + namespace + ".svc.cluster.local");
        }
        store("tls", "first", OWNERS);
        store("peer-tls", "peer", List.of("peer"));
        release.run("kubectl", "create", "secret", "generic", "super-user", "--from-literal=password=" + PASSWORD);
    }

    /** Replaces the certificate in the secret. */
    void renew() throws IOException, InterruptedException, GeneralSecurityException {
        store("tls", "renewed", OWNERS);
    }

    private void store(String name, String owner, List<String> trusted)
            throws IOException, InterruptedException, GeneralSecurityException {
        String pem = Files.readString(certificates.keys(owner, "pem"));
        int certificate = pem.indexOf("-----BEGIN CERTIFICATE");
        ObjectNode secret = new ObjectMapper()
                .createObjectNode()
                .put("apiVersion", "v1")
                .put("kind", "Secret")
                .put("type", "kubernetes.io/tls");
        secret.putObject("metadata").put("name", name);
        secret.putObject("stringData")
                .put("tls.key", pem.substring(0, certificate))
                .put("tls.crt", pem.substring(certificate))
                .put("ca.crt", Files.readString(certificates.trust("pem", trusted)));
        Path file = Files.writeString(folder.resolve("secret.json"), secret.toString());
        release.run("kubectl", "apply", "--validate=false", "--filename=" + file);
    }

    /** Returns the subject of the certificate on the TLS port of a pod. */
    String subjectAt(String address) {
        try (SSLSocket socket = (SSLSocket)
                certificates.context("first", OWNERS).getSocketFactory().createSocket(address, 2281)) {
            socket.startHandshake();
            return socket.getSession().getPeerPrincipal().getName();
        } catch (IOException | GeneralSecurityException failed) {
            throw new IllegalStateException(failed);
        }
    }

    /** Returns the subjects of the CAs whose certificates the peer port of a pod accepts. */
    List<String> trustedAtPeerPortOf(String address) throws IOException, InterruptedException {
        return ChildCommand.run(List.of("bash", "-c", "openssl s_client -connect \"$0\":3888 </dev/null", address))
                .output()
                .lines()
                .dropWhile(line -> !line.startsWith("Acceptable client certificate CA names"))
                .skip(1)
                .takeWhile(line -> line.startsWith("CN"))
                .map(line -> line.replace(" ", ""))
                .toList();
    }

    /** Checks that the password in the secret is that of the super user, and that other clients are no operators. */
    void verifyRightsAt(String address) throws IOException, InterruptedException, KeeperException {
        try (OfficialClient client = OfficialClient.connect(address + ":2181", SESSION_MS)) {
            assertThat(rights(client)).contains("operator=false");
            client.zookeeper().addAuthInfo("digest", ("super:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
            assertThat(rights(client)).contains("super=true");
        }
    }

    private static String rights(OfficialClient client) throws InterruptedException, KeeperException {
        return new String(client.zookeeper().getData("/zookeeper/paddock/rights", false, null), StandardCharsets.UTF_8);
    }
}
