package io.paddock.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** etcd, the API server and the controllers of Kubernetes, on the loopback address of a private network. Thread-safe. */
final class ControlPlane implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String ADDRESS = "https://127.0.0.1:6443";
    private static final String CONTROLLERS =
            "statefulset,endpointslice,garbagecollector,pvc-protection,serviceaccount,disruption";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path folder;
    private final Path kubeconfig;
    private final String token = UUID.randomUUID().toString();
    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private volatile HttpClient http;

    ControlPlane(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.kubeconfig = folder.resolve("kubeconfig");
    }

    /** Starts the programs, and returns when the API server is ready. */
    void start() throws IOException, InterruptedException, GeneralSecurityException {
        Path certificate = folder.resolve("apiserver.crt");
        Files.writeString(kubeconfig, """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
                users: [{name: test, user: {token: "%s"}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                current-context: test
                """.formatted(ADDRESS, certificate, token));
        Files.setPosixFilePermissions(kubeconfig, PosixFilePermissions.fromString("rw-------"));
        launch(
                "etcd",
                "--data-dir=" + folder.resolve("etcd"),
                "--listen-client-urls=http://127.0.0.1:2379",
                "--advertise-client-urls=http://127.0.0.1:2379",
                "--listen-peer-urls=http://127.0.0.1:2380");
        Path key = signingKey();
        launch(
                "kube-apiserver",
                "--etcd-servers=http://127.0.0.1:2379",
                "--bind-address=127.0.0.1",
                "--advertise-address=" + PodNetwork.NODE_ADDRESS,
                "--endpoint-reconciler-type=none",
                "--cert-dir=" + folder,
                "--token-auth-file=" + Files.writeString(folder.resolve("tokens"), token + ",test,1,system:masters\n"),
                "--service-account-issuer=" + ADDRESS,
                "--service-account-key-file=" + key,
                "--service-account-signing-key-file=" + key,
                "--service-cluster-ip-range=10.96.0.0/24",
                "--enable-priority-and-fairness=false");
        Deadline deadline = Deadline.in(TIMEOUT);
        // The key is written after the certificate.
        deadline.await("the API server has a certificate", () -> Files.exists(folder.resolve("apiserver.key")));
        http = HttpClient.newBuilder()
                .sslContext(trusting(certificate))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        deadline.await("the API server is ready, see " + folder, this::isReady);
        launch(
                "kube-controller-manager",
                "--kubeconfig=" + kubeconfig,
                "--controllers=" + CONTROLLERS,
                "--leader-elect=false",
                "--secure-port=0");
    }

    private void launch(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(Programs.path(program)));
        command.addAll(List.of(arguments));
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(program + ".log").toFile())
                .start());
    }

    private Path signingKey() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        String key = Base64.getMimeEncoder()
                .encodeToString(generator.generateKeyPair().getPrivate().getEncoded());
        return Files.writeString(
                folder.resolve("accounts.key"),
                "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n");
    }

    private static SSLContext trusting(Path certificates) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream in = Files.newInputStream(certificates)) {
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("certificate-" + store.size(), certificate);
            }
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private boolean isReady() throws InterruptedException {
        assertThat(processes).as("etcd and the API server, see " + folder).allMatch(Process::isAlive);
        try {
            return exchange("GET", "/readyz", "").statusCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Returns an object or a list, or a missing node if it does not exist. */
    JsonNode get(String path) throws InterruptedException {
        return send("GET", path, "");
    }

    /** Sends a request. An object that is gone, or was replaced by another one of its name, is no error. */
    JsonNode send(String method, String path, String body) throws InterruptedException {
        try {
            HttpResponse<String> response = exchange(method, path, body);
            int status = response.statusCode();
            if (status == HttpURLConnection.HTTP_NOT_FOUND || status == HttpURLConnection.HTTP_CONFLICT) {
                return JSON.missingNode();
            }
            if (status >= HttpURLConnection.HTTP_MULT_CHOICE) {
                throw new IOException(method + " " + path + ": " + response.body());
            }
            return JSON.readTree(response.body());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private HttpResponse<String> exchange(String method, String path, String body)
            throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create(ADDRESS + path))
                        .timeout(TIMEOUT)
                        .header("Authorization", "Bearer " + token)
                        .header(
                                "Content-Type",
                                method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Runs Helm or kubectl in a namespace, with its caches in this object's folder. Returns the output. */
    String run(String program, String namespace, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "HOME=" + folder,
                Programs.path(program),
                "--kubeconfig=" + kubeconfig,
                "--namespace=" + namespace));
        command.addAll(List.of(arguments));
        return Programs.run(command);
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
    }
}
