package io.paddock.cluster.ensemble;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.shell.ShellProgram;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Uses three servers through the Java client, the shell and HTTP. Each test writes at one server and reads at another. */
@Tag("short")
final class EverydayUseTest {
    private static final Duration WAIT_MAX = Duration.ofMinutes(2);
    private static final int TIMEOUT_MS = 40_000;
    private static final List<Integer> HTTP_PORTS = new ArrayList<>();

    private static LocalEnsemble ensemble;

    @RegisterExtension
    static final AfterTestExecutionCallback KEEP_FILES_OF_FAILURE =
            context -> context.getExecutionException().ifPresent(failure -> ensemble.keepFiles());

    @BeforeAll
    static void startServers() throws Exception {
        ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.serverAddress", "127.0.0.1"));
        for (ServerProcess server : ensemble.servers()) {
            int port = FreePorts.next();
            HTTP_PORTS.add(port);
            server.startWith(List.of("-Dzookeeper.admin.serverPort=" + port));
        }
        ensemble.awaitServing();
    }

    @AfterAll
    static void stopServers() {
        ensemble.close();
    }

    @Test
    void aWriteTriggersAWatchOnAnotherServer() throws Exception {
        try (OfficialClient writer = connect(1);
                OfficialClient watcher = connect(2)) {
            create(watcher, "/watched", "old", CreateMode.PERSISTENT);
            CompletableFuture<WatchedEvent> event = watch(watcher, "/watched");

            writer.zookeeper().setData("/watched", "new".getBytes(UTF_8), 0);

            assertThat(await(event).getType()).isEqualTo(EventType.NodeDataChanged);
            assertThat(read(watcher, "/watched")).isEqualTo("new");
        }
    }

    @Test
    void closingASessionRemovesItsEphemerals() throws Exception {
        try (OfficialClient watcher = connect(3)) {
            CompletableFuture<WatchedEvent> event;
            try (OfficialClient owner = connect(1)) {
                create(owner, "/closed", "", CreateMode.EPHEMERAL);
                event = watch(watcher, "/closed");
            }

            assertThat(await(event).getType()).isEqualTo(EventType.NodeDeleted);
        }
    }

    @Test
    void theSessionOfAClientThatDisappearsExpires() throws Exception {
        try (OfficialClient watcher = connect(3);
                OfficialClient owner = OfficialClient.connect(ensemble.server(2).connectString(), TIMEOUT_MS / 4)) {
            create(owner, "/abandoned", "", CreateMode.EPHEMERAL);
            CompletableFuture<WatchedEvent> event = watch(watcher, "/abandoned");

            // Stops the client without a message to the server.
            owner.zookeeper().getTestable().injectSessionExpiration();

            assertThat(await(event).getType()).isEqualTo(EventType.NodeDeleted);
        }
    }

    @Test
    void theJavaClientReadsWhatTheShellWrites() throws Exception {
        ShellProgram shell = new ShellProgram(ensemble.server(1).connectString());

        String output = shell.run("create", "/typed", "hello");

        assertThat(output).isEqualTo("Created /typed\n");
        try (OfficialClient client = connect(2)) {
            assertThat(read(client, "/typed")).isEqualTo("hello");
        }
    }

    @Test
    void aZnodeWrittenOverHttpIsReadOverHttpAndByTheJavaClient() throws Exception {
        HttpResponse<String> written = http(1, "PUT", "/v1/znodes/web", "hello");

        assertThat(written.statusCode()).as(written.body()).isEqualTo(201);
        assertThat(http(2, "GET", "/v1/znodes/web?linearizable=true", "").body())
                .contains("\"hello\"");
        try (OfficialClient client = connect(3)) {
            assertThat(read(client, "/web")).isEqualTo("hello");
        }
    }

    @Test
    void aRestoreBringsBackTheTreeOfTheBackupAndEndsAllSessions(@TempDir Path folder) throws Exception {
        String backup = folder.resolve("backup").toString();
        ShellProgram shell = new ShellProgram(ensemble.server(1).connectString());
        try (OfficialClient client = connect(1)) {
            create(client, "/saved", "before", CreateMode.PERSISTENT);
            assertThat(shell.run("snapshot", "save", backup)).contains("Saved ");
            client.zookeeper().setData("/saved", "after".getBytes(UTF_8), 0);
            create(client, "/later", "", CreateMode.PERSISTENT);

            assertThat(shell.run("snapshot", "restore", backup, "--yes")).contains("Restored ");

            Deadline.in(WAIT_MAX).await("the session ends", client::isExpired);
        }
        ensemble.awaitServing();
        ReplicaChecker.awaitEqual(
                ensemble.servers().stream().map(ServerProcess::words).toList(), Deadline.in(WAIT_MAX));
        try (OfficialClient client = connect(3)) {
            assertThat(read(client, "/saved")).isEqualTo("before");
            assertThat(client.zookeeper().exists("/later", false)).isNull();
        }
        for (ServerProcess server : ensemble.servers()) {
            Path replaced = server.dataFolder().resolve("store.replaced");
            Deadline.in(WAIT_MAX).await("the old store is deleted", () -> Files.notExists(replaced));
        }
    }

    private static OfficialClient connect(int server) throws IOException, InterruptedException {
        return OfficialClient.connect(ensemble.server(server).connectString(), TIMEOUT_MS);
    }

    private static void create(OfficialClient client, String path, String data, CreateMode mode)
            throws KeeperException, InterruptedException {
        client.zookeeper().create(path, data.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, mode);
    }

    private static String read(OfficialClient client, String path) throws KeeperException, InterruptedException {
        client.zookeeper().sync(path);
        return new String(client.zookeeper().getData(path, false, null), UTF_8);
    }

    /** Returns the next change of a znode that exists. */
    private static CompletableFuture<WatchedEvent> watch(OfficialClient client, String path)
            throws KeeperException, InterruptedException {
        CompletableFuture<WatchedEvent> next = new CompletableFuture<>();
        client.zookeeper().sync(path);
        client.zookeeper()
                .getData(
                        path,
                        event -> {
                            if (event.getType() != EventType.None) {
                                next.complete(event);
                            }
                        },
                        null);
        return next;
    }

    private static WatchedEvent await(CompletableFuture<WatchedEvent> event) throws Exception {
        return event.get(WAIT_MAX.toSeconds(), TimeUnit.SECONDS);
    }

    private static HttpResponse<String> http(int server, String method, String path, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + HTTP_PORTS.get(server - 1) + path))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(WAIT_MAX)
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(UTF_8)))
                .method(method, BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }
}
