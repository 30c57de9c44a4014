package io.paddock.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.shell.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipes of the HTTP API's manual and standard clients, on three servers that fail. */
final class HttpRecipesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String PYTHON = "/usr/bin/python3";
    private static final String RESOURCES = "src/test/resources/http/";
    private static final String LOCK = "/contested";
    private static final String SEED = Long.toString(Long.getLong("paddock.seed", 1));
    private static final int KILLS = 2;
    private static final int ROUNDS = 3;
    private static final int STALE_ROUNDS = 10;
    private static final List<Integer> PORTS = List.of(FreePorts.next(), FreePorts.next(), FreePorts.next());

    private static LocalEnsemble ensemble;

    @TempDir
    Path directory;

    private final Map<String, Process> contenders = new LinkedHashMap<>();
    private final AtomicBoolean isOver = new AtomicBoolean();

    @BeforeAll
    static void start() throws Exception {
        Clients.require("Node.js", List.of("node", "--version"));
        Clients.require("Python", List.of(PYTHON, "--version"));
        ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withConfig("maxSessionTimeout", "120000")
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.serverAddress", "127.0.0.1"));
        for (ServerProcess server : ensemble.servers()) {
            launch(server);
        }
        ensemble.awaitServing();
    }

    private static void launch(ServerProcess server) throws IOException {
        server.startWith(List.of("-Dzookeeper.admin.serverPort=" + PORTS.get(server.id() - 1)));
    }

    @AfterAll
    static void stop() {
        if (ensemble != null) {
            ensemble.close();
        }
    }

    @Test
    void pythonNodeTheShellAndCuratorNeverHoldOneLockTogether() throws Exception {
        Files.createFile(journal());
        try (CuratorFramework curator =
                CuratorFrameworkFactory.newClient(ensemble.connectString(), 120_000, 15_000, new RetryForever(200))) {
            curator.start();
            curator.create().forPath(LOCK);
            FutureTask<Void> java = new FutureTask<>(() -> contend(curator));
            Thread.ofPlatform().daemon().start(java);
            startContenders();
            for (int kill = 0; kill < KILLS; kill++) {
                awaitRounds(java);
                ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
                leader.kill9();
                awaitRounds(java);
                launch(leader);
                leader.awaitServing(Deadline.in(TIMEOUT));
            }
            Deadline.in(TIMEOUT)
                    .await("both recipes lose replies", () -> lines().containsAll(List.of("lost python", "lost node")));
            isOver.set(true);
            java.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            isOver.set(true);
            for (Process contender : contenders.values()) {
                // The shell's program would create the journal again while the directory is deleted.
                List<ProcessHandle> programs = contender.descendants().toList();
                contender.destroyForcibly().waitFor();
                programs.forEach(ProcessHandle::destroyForcibly);
            }
        }

        checkJournal();
    }

    /** The shell stops its program when it is disconnected, so a holder may enter without leaving. */
    private void checkJournal() {
        List<String> steps =
                lines().stream().filter(line -> !line.startsWith("lost")).toList();
        long last = 0;
        for (int i = 0; i < steps.size(); i++) {
            String step = steps.get(i);
            if (step.startsWith("leave")) {
                assertThat(steps.get(i - 1))
                        .as("before line %d of %s", i, steps)
                        .isEqualTo(step.replace("leave", "enter"));
            } else {
                long fence = Long.parseLong(step.substring(step.lastIndexOf(' ') + 1));
                assertThat(fence).as("line %d of %s", i, steps).isGreaterThan(last);
                last = fence;
            }
        }
    }

    private void startContenders() throws IOException {
        String journal = journal().toString();
        run("python", PYTHON, "-B", RESOURCES + "contender.py", recipes("python", "recipe.py"), journal, SEED);
        run("node", "node", RESOURCES + "contender.mjs", recipes("js", "recipe.mjs"), journal, SEED);
        Path program = Files.writeString(directory.resolve("program"), """
                echo "enter shell $PADDOCK_FENCE" >>"$1"
                sleep 0.02
                echo "leave shell $PADDOCK_FENCE" >>"$1"
                """);
        Path script = Files.write(
                directory.resolve("script"),
                Collections.nCopies(5_000, "lock " + LOCK + " -- sh " + program + " " + journal));
        run(
                "shell",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                "-cp",
                System.getProperty("java.class.path"),
                Shell.class.getName(),
                "--server=" + ensemble.connectString(),
                "--timeout=30000",
                "--keep-going",
                "--file=" + script);
    }

    /** Writes the manual's recipes in a language to a file, with these servers and a lease that outlasts a slow election. */
    private String recipes(String language, String file) throws IOException {
        List<String> blocks = Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Path.of("../../docs/data/http.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(blocks)
                .isNotEmpty()
                .allSatisfy(block -> assertThat(block.lines()).hasSizeLessThanOrEqualTo(15));
        String text = String.join("\n", blocks).replace("timeout=30000", "timeout=120000");
        for (int id = 1; id <= PORTS.size(); id++) {
            text = text.replace("zk" + id + ":8080", "127.0.0.1:" + PORTS.get(id - 1));
        }
        return Files.writeString(directory.resolve(file), text).toString();
    }

    private void run(String name, String... command) throws IOException {
        contenders.put(
                name,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve(name + ".log").toFile())
                        .start());
    }

    private Void contend(CuratorFramework curator) throws Exception {
        Mutex mutex = new Mutex(curator);
        while (!isOver.get()) {
            mutex.acquire();
            long fence = curator.checkExists().forPath(mutex.znode()).getCzxid();
            Files.writeString(journal(), "enter curator " + fence + "\n", StandardOpenOption.APPEND);
            curator.setData().forPath(LOCK);
            Files.writeString(journal(), "leave curator " + fence + "\n", StandardOpenOption.APPEND);
            mutex.release();
        }
        return null;
    }

    private void awaitRounds(FutureTask<Void> java) throws Exception {
        int begin = lines().size();
        for (String name : List.of("python", "node", "shell", "curator")) {
            Deadline.in(TIMEOUT)
                    .await(
                            name + " gets the lock",
                            () -> java.isDone()
                                    || !contenders.values().stream().allMatch(Process::isAlive)
                                    || lines().stream()
                                                    .skip(begin)
                                                    .filter(line -> line.startsWith("leave " + name))
                                                    .count()
                                            >= ROUNDS);
        }
        if (java.isDone()) {
            java.get();
        }
        for (Map.Entry<String, Process> contender : contenders.entrySet()) {
            assertThat(contender.getValue().isAlive())
                    .as(Files.readString(directory.resolve(contender.getKey() + ".log")))
                    .isTrue();
        }
    }

    private Path journal() {
        return directory.resolve("journal");
    }

    private List<String> lines() {
        try {
            return Files.readAllLines(journal());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** The follower still has a connection of the lease, and has not applied the entries that moved it and took the lock. */
    @Test
    void aFollowerThatIsBehindConfirmsNoReleaseInVain() throws Exception {
        ensemble.awaitServing();
        ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
        ServerProcess follower = ensemble.server(leader.id() % PORTS.size() + 1);
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (int round = 0; round < STALE_ROUNDS; round++) {
                String lock = "locks/stale" + round;
                String lease = field(call(client, request(follower, "POST", "leases?timeout=120000", "")), "lease");
                String release;
                CompletableFuture<HttpResponse<String>> early;
                follower.pause();
                try {
                    release = lock + "?fence=" + field(call(client, request(leader, "PUT", lock, lease)), "fence");
                    early = client.sendAsync(request(follower, "DELETE", release, lease), BodyHandlers.ofString());
                } finally {
                    follower.resume();
                }
                if (early.get().statusCode() != 204) {
                    call(client, request(follower, "DELETE", release, lease));
                }

                String queue = "znodes/stale" + round + "?children=names&linearizable=true";
                assertThat(call(client, request(leader, "GET", queue, ""))).doesNotContain("-lock-");
            }
        }
    }

    private static HttpRequest request(ServerProcess server, String method, String path, String lease) {
        String login = Base64.getEncoder().encodeToString("me:secret".getBytes(StandardCharsets.UTF_8));
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + PORTS.get(server.id() - 1) + "/v1/" + path))
                .method(method, BodyPublishers.noBody())
                .timeout(TIMEOUT)
                .header("Authorization", "Basic " + login);
        return (lease.isEmpty() ? request : request.header("Paddock-Lease", lease)).build();
    }

    /** Repeats a request after status 503, as the manual demands. */
    private static String call(HttpClient client, HttpRequest request) throws InterruptedException {
        List<HttpResponse<String>> replies = new ArrayList<>();
        Deadline.in(TIMEOUT).await("a reply to " + request, () -> {
            replies.add(client.sendAsync(request, BodyHandlers.ofString()).join());
            return replies.getLast().statusCode() != 503;
        });
        return replies.getLast().body();
    }

    private static String field(String json, String name) {
        Matcher value = Pattern.compile('"' + name + "\" : \"(.*)\"").matcher(json);
        assertThat(value.find()).as(json).isTrue();
        return value.group(1);
    }

    @Test
    void aStandardEventSourceMissesNothingInARollingRestart() throws Exception {
        ensemble.awaitServing();
        List<String> command =
                new ArrayList<>(List.of("node", "--experimental-eventsource", RESOURCES + "event-sources.mjs"));
        PORTS.forEach(port -> command.add(port.toString()));
        try (ChildDialogue sources = ChildDialogue.with(command);
                CuratorFramework curator =
                        CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryForever(200))) {
            sources.hear(PORTS.stream().map(port -> port + " follows").toArray(String[]::new));
            curator.start();
            curator.create().idempotent().forPath("/followed");

            for (ServerProcess server : ensemble.servers()) {
                server.stop();
                curator.setData().idempotent().withVersion(server.id() - 1).forPath("/followed", new byte[] {
                    (byte) server.id()
                });
                launch(server);
                server.awaitServing(Deadline.in(TIMEOUT));
            }

            sources.hear(PORTS.stream().map(port -> port + " has [0,1,2,3]").toArray(String[]::new));
        }
    }

    /** Shows the znode of the holder, whose czxid is the fencing token. */
    private static final class Mutex extends InterProcessMutex {
        Mutex(CuratorFramework curator) {
            super(curator, LOCK);
        }

        String znode() {
            return getLockPath();
        }
    }
}
