package io.paddock.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildDialogue;
import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The shell, the HTTP API and the console name the same holders and waiters of real recipes. */
final class LockRecipesTest {

    private static final int PORT = FreePorts.next();
    private static final List<CuratorFramework> CLIENTS = new ArrayList<>();
    private static final ExecutorService WAITERS = Executors.newCachedThreadPool();

    /** The state and session of each contender, by the path that is asked for. */
    private static final Map<String, List<String>> EXPECTED = new TreeMap<>();

    private static LocalEnsemble ensemble;
    private static ChildDialogue kazoo;

    @BeforeAll
    static void contend() throws Exception {
        Clients.require("kazoo (Debian's python3-kazoo)", List.of("/usr/bin/python3", "-c", "import kazoo.client"));
        ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("maxSessionTimeout", "120000")
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", String.valueOf(PORT)));
        kazoo = ChildDialogue.with(
                List.of("/usr/bin/python3", "src/test/resources/kazoo/contending.py", ensemble.connectString()));
        kazoo.hear("queued");
        expect(
                List.of(kazoo.unread()
                        .replaceFirst("(?s).*sessions (.*) queued.*", "$1")
                        .split(" ", -1)),
                "/kazoo/lock",
                "/kazoo/pool",
                "/kazoo/pool-__lock__");
        List<String> sessions = new ArrayList<>();
        for (int place = 0; place < 3; place++) {
            sessions.add(queue(place));
        }
        expect(sessions, "/mutex", "/pool", "/pool/locks", "/pool/leases", "/plain");
        InterProcessReadWriteLock both = new InterProcessReadWriteLock(CLIENTS.get(0), "/both");
        both.writeLock().acquire();
        both.readLock().acquire();
        EXPECTED.put("/both", Collections.nCopies(2, "holds " + sessions.get(0)));
        CLIENTS.get(0)
                .create()
                .creatingParentsIfNeeded()
                .withMode(CreateMode.EPHEMERAL)
                .forPath("/own/master");
        EXPECTED.put("/own", List.of("unknown " + sessions.get(0)));
    }

    private static String queue(int place) throws Exception {
        CuratorFramework client = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(100));
        CLIENTS.add(client);
        client.start();
        client.blockUntilConnected();
        for (InterProcessLock lock :
                List.of(new InterProcessMutex(client, "/mutex"), new InterProcessSemaphoreMutex(client, "/pool"))) {
            Future<Boolean> acquired = WAITERS.submit(() -> lock.acquire(1, TimeUnit.HOURS));
            if (place == 0) {
                assertThat(acquired.get()).isTrue();
            }
        }
        Deadline deadline = soon();
        while ((client.getChildren().forPath("/mutex").size() <= place
                        || client.getChildren().forPath("/pool/locks").size() != place)
                && !deadline.hasPassed()) {
            Deadline.pause();
        }
        long session = client.getZookeeperClient().getZooKeeper().getSessionId();
        // Maven Central lacks ZooKeeper's WriteLock, so this creates its znode.
        client.create()
                .creatingParentsIfNeeded()
                .withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
                .forPath("/plain/x-" + session + "-");
        return "0x" + Long.toHexString(session);
    }

    private static void expect(List<String> sessions, String... paths) {
        for (String path : paths) {
            EXPECTED.put(
                    path, List.of("holds " + sessions.get(0), "waits " + sessions.get(1), "waits " + sessions.get(2)));
        }
    }

    @AfterAll
    static void stop() throws IOException {
        WAITERS.shutdownNow();
        CLIENTS.forEach(CuratorFramework::close);
        if (kazoo != null) {
            kazoo.close();
        }
        Optional.ofNullable(ensemble).ifPresent(LocalEnsemble::close);
    }

    @Test
    void theShellAndTheApiNameEachHolderAndWaiter() throws Exception {
        EmbeddedShell shell = new EmbeddedShell(ensemble.connectString(), "");
        HttpClient http = HttpClient.newHttpClient();
        for (String path : EXPECTED.keySet()) {
            JsonNode ofShell = new ObjectMapper().readTree(shell.run("--output", "json", "locks", path));
            JsonNode ofApi = new ObjectMapper()
                    .readTree(http.send(
                                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORT + "/v1/locks" + path))
                                            .header("Authorization", "Basic YTpi")
                                            .build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .body());

            assertThat(states(shell.run("locks", path))).as(path).isEqualTo(EXPECTED.get(path));
            for (String field : List.of("path", "name", "holds", "session")) {
                assertThat(ofApi.findValuesAsString(field)).isEqualTo(ofShell.findValuesAsString(field));
            }
        }
        assertThat(states(shell.run("locks", "/"))).hasSize(18);
    }

    @Test
    @Tag("surface")
    @Tag("release")
    void theConsoleNamesEachHolderAndWaiter(@TempDir Path profile) throws Exception {
        Browser.require();
        try (Browser browser = new Browser(profile)) {
            browser.resize(1280, 900);
            for (String path : List.of("/kazoo/pool", "/pool", "/own", "/plain")) {
                browser.open("http://127.0.0.1:" + PORT + "/#/znodes" + path);
                List<String> expected = EXPECTED.get(path);
                String last = expected.get(expected.size() - 1);

                String shown = browser.find(
                                ".lock", path.equals("/own") ? "Unknown" : last.substring(last.indexOf("0x")))
                        .getText();

                assertThat(states(shown.toLowerCase(Locale.ROOT))).as(path).isEqualTo(expected);
            }
            browser.assertNoErrors();
        }
    }

    private static List<String> states(String table) {
        return Pattern.compile("(?s)(holds|waits|unknown).*?(0x\\w+)")
                .matcher(table)
                .results()
                .map(row -> row.group(1) + " " + row.group(2))
                .toList();
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(2));
    }
}
