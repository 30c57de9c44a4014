package io.paddock.cluster.console;

import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.command.EnsembleFormat;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** A server with the console that enforces access rules, and the clients of its operator. Owned by one thread. */
final class OperatedServer implements AutoCloseable {
    static final String OPERATOR = "ann:secret";

    /** A session must not expire while a slow machine restarts the server. */
    private static final int SESSION_MS = 300_000;

    private final LocalEnsemble ensemble;
    private final int port;
    private HttpClient http = newHttpClient();
    private Optional<OfficialClient> client = Optional.empty();

    private OperatedServer(LocalEnsemble ensemble, int port) {
        this.ensemble = ensemble;
        this.port = port;
    }

    static OperatedServer start() throws Exception {
        int port = FreePorts.next();
        OperatedServer server = new OperatedServer(
                LocalEnsemble.start(ConsoleUser.settings(port)
                        .withConfig("enforceQuota", "true")
                        .withConfig("maxSessionTimeout", String.valueOf(SESSION_MS))
                        .withConfig(
                                "paddock.operators",
                                "digest:" + DigestAuthenticationProvider.generateDigest(OPERATOR))),
                port);
        try {
            server.awaitServing();
            new EmbeddedShell(server.ensemble.connectString(), OPERATOR).run("access", "mode", "enforce", "--yes");
            return server;
        } catch (Exception | AssertionError failed) {
            server.close();
            throw failed;
        }
    }

    private static HttpClient newHttpClient() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    private void awaitServing() throws Exception {
        ensemble.awaitServing();
        client = Optional.of(connect());
        Deadline.in(Duration.ofMinutes(1))
                .await(
                        "the newest format",
                        () -> api("GET znodes/zookeeper/paddock", "").contains("format=" + EnsembleFormat.CURRENT));
    }

    int port() {
        return port;
    }

    /** Opens a further session of the operator, which the caller must close. */
    OfficialClient connect() throws Exception {
        OfficialClient opened = OfficialClient.connect(ensemble.connectString(), SESSION_MS);
        opened.zookeeper().addAuthInfo("digest", OPERATOR.getBytes(StandardCharsets.UTF_8));
        return opened;
    }

    ZooKeeper zookeeper() {
        return client.orElseThrow().zookeeper();
    }

    /** Creates open znodes, each with the data "in PATH". */
    void create(String... paths) throws KeeperException, InterruptedException {
        zookeeper()
                .multi(Stream.of(paths)
                        .map(path -> Op.create(
                                path,
                                ("in " + path).getBytes(StandardCharsets.UTF_8),
                                Ids.OPEN_ACL_UNSAFE,
                                CreateMode.PERSISTENT))
                        .toList());
    }

    /** Sends a request as the operator. */
    String api(String request, String body) throws InterruptedException {
        String[] words = request.split(" ", 2);
        String login = Base64.getEncoder().encodeToString(OPERATOR.getBytes(StandardCharsets.UTF_8));
        try {
            return http.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/" + words[1]))
                                    .timeout(Duration.ofMinutes(1))
                                    .header("Authorization", "Basic " + login)
                                    .method(words[0], HttpRequest.BodyPublishers.ofString(body))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException failed) {
            throw new AssertionError(request, failed);
        }
    }

    /** Stops the server. The clients end first, so that no later request meets a dead connection. */
    void stop() throws InterruptedException {
        closeClients();
        ensemble.servers().getFirst().stop();
    }

    void startAgain() throws Exception {
        http = newHttpClient();
        ensemble.servers().getFirst().start();
        awaitServing();
    }

    private void closeClients() {
        http.close();
        client.ifPresent(OfficialClient::close);
        client = Optional.empty();
    }

    @Override
    public void close() {
        closeClients();
        ensemble.close();
    }
}
