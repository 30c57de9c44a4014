package io.paddock.cluster.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Servers with admin ports and a super user. Its requests are thread-safe. */
final class AdminEnsemble implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    static final String SUPER = "digest super:secret";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final LocalEnsemble ensemble;
    private final Map<Integer, Integer> ports = new HashMap<>();

    /** Prepares the servers without starting them. */
    AdminEnsemble(EnsembleSettings settings) throws Exception {
        ensemble = LocalEnsemble.prepare(settings.withSteadyLeader()
                .withConfig("admin.enableServer", "true")
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("extendedTypesEnabled", "true")
                .withConfig("enforceQuota", "true")
                .withJvmArgument("-Dzookeeper.DigestAuthenticationProvider.superDigest="
                        + DigestAuthenticationProvider.generateDigest("super:secret")));
        for (ServerProcess server : ensemble.servers()) {
            ports.put(server.id(), FreePorts.next());
            Files.writeString(
                    server.config(), "admin.serverPort=" + port(server.id()) + "\n", StandardOpenOption.APPEND);
        }
    }

    void start() throws Exception {
        for (ServerProcess server : ensemble.servers()) {
            server.start();
        }
        ensemble.awaitServing();
    }

    ServerProcess server(int id) {
        return ensemble.server(id);
    }

    int leader() throws InterruptedException {
        return ensemble.awaitLeader(TIMEOUT).id();
    }

    int port(int id) {
        return Objects.requireNonNull(ports.get(id));
    }

    OfficialClient connect(int id) throws IOException, InterruptedException {
        OfficialClient client = OfficialClient.connect(server(id).connectString(), 40_000);
        client.zookeeper().addAuthInfo("digest", "super:secret".getBytes(UTF_8));
        return client;
    }

    /** @param login the header Authorization, or an empty string */
    HttpRequest.Builder request(int id, String command, String login) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port(id) + "/commands/" + command))
                .timeout(TIMEOUT);
        return login.isEmpty() ? request : request.header("Authorization", login);
    }

    HttpResponse<byte[]> get(int id, String command) {
        return send(request(id, command, SUPER)).join();
    }

    CompletableFuture<HttpResponse<byte[]>> post(int id, String command, byte[] body) {
        return send(request(id, command, SUPER).POST(HttpRequest.BodyPublishers.ofByteArray(body)));
    }

    static CompletableFuture<HttpResponse<byte[]>> send(HttpRequest.Builder request) {
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    static JsonNode json(int status, HttpResponse<byte[]> reply) throws IOException {
        assertThat(reply.statusCode()).as(new String(reply.body(), UTF_8)).isEqualTo(status);
        return new ObjectMapper().readTree(reply.body());
    }

    byte[] snapshot(int id) {
        HttpResponse<byte[]> reply = get(id, "snapshot");
        assertThat(reply.statusCode()).as(() -> new String(reply.body(), UTF_8)).isEqualTo(200);
        assertThat(reply.headers().firstValueAsLong("snapshot_size")).hasValue(reply.body().length);
        return reply.body();
    }

    @Override
    public void close() {
        ensemble.close();
    }
}
