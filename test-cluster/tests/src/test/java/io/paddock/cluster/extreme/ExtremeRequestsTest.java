package io.paddock.cluster.extreme;

import static io.paddock.cluster.extreme.Dimension.ACL;
import static io.paddock.cluster.extreme.Dimension.CONTAINERS;
import static io.paddock.cluster.extreme.Dimension.DEPTH;
import static io.paddock.cluster.extreme.Dimension.EPHEMERALS;
import static io.paddock.cluster.extreme.Dimension.IDENTITIES;
import static io.paddock.cluster.extreme.Dimension.IN_FLIGHT;
import static io.paddock.cluster.extreme.Dimension.NAME;
import static io.paddock.cluster.extreme.Dimension.PARTS;
import static io.paddock.cluster.extreme.Dimension.QUOTAS;
import static io.paddock.cluster.extreme.Dimension.WATCHES;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Takes each {@link Dimension} to its limit, against three servers with a heap of 128 MB. With {@code
 * -Dextreme.minutes=N} it goes through all dimensions and pairs in a random order instead of a few; {@code
 * -Dextreme.seed} selects another order. {@code -Dextreme.rounds=DEPTH+QUOTAS,ACL} runs these rounds once.
 */
final class ExtremeRequestsTest {

    private static final long MINUTES = Long.getLong("extreme.minutes", 0);
    private static final boolean IS_LONG_RUN = MINUTES > 0 || System.getProperty("extreme.rounds") != null;

    private static final EnsembleSettings SETTINGS = EnsembleSettings.of(ServerKind.PADDOCK, 3)
            .withConfig("paddock.operators", "ip:127.0.0.1")
            .withConfig("maxSessionTimeout", Integer.toString(Sender.SESSION_TIMEOUT_MS))
            .withConfig("paddock.keeperExtensions", "true")
            .withJvmArgument("-Dzookeeper.extendedTypesEnabled=true")
            .withJvmArgument("-Dio.netty.allocator.type=pooled")
            .withJvmArgument("-Xmx128m")
            // A recursion over the tree overflows this stack at a depth that a round can afford.
            .withJvmArgument("-Xss256k")
            .withJvmArgument("-XX:+ExitOnOutOfMemoryError");

    private static final long MB = 1 << 20;

    /** More than the heap. */
    private static final long LONG_RUN_BYTES = Long.getLong("extreme.megabytes", 140) * MB;

    private static LocalEnsemble ensemble;

    private int rounds;
    private Duration timeOfKilledServers = Duration.ZERO;

    @BeforeAll
    static void start() throws Exception {
        ensemble = LocalEnsemble.start(
                IS_LONG_RUN ? SETTINGS.withJvmDefaults().withJvmArgument("-XX:+UseParallelGC") : SETTINGS);
        soon().await(
                        "the new ensemble writes the newest format",
                        () -> ensemble.servers().stream()
                                .allMatch(server ->
                                        figure(server, "zk_format") == figure(server, "zk_format_supported")));
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @Test
    @Tag("release")
    void allServersSurviveExtremeRequestsAndRestartWithAnEmptyBudget() throws Exception {
        try {
            if (IS_LONG_RUN) {
                search(MINUTES, Long.getLong("extreme.seed", Long.getLong("paddock.seed", 1)));
            } else {
                runTheCostliestPairs();
            }
            awaitEmptyBudgets();
            restart();
            awaitEmptyBudgets();
        } catch (Exception | AssertionError failed) {
            ensemble.keepFiles();
            throw failed;
        }
    }

    /** These store little compared with what they expand to. */
    private void runTheCostliestPairs() throws Exception {
        Random random = new Random(1);
        run(Shape.of(EnumSet.of(IDENTITIES, ACL), 3 * MB, random), () -> null);
        run(Shape.of(EnumSet.of(ACL, EPHEMERALS), 140 * MB, random), () -> null);
        run(Shape.of(EnumSet.of(PARTS, IN_FLIGHT), 12 * MB, random), () -> null);
        run(Shape.of(EnumSet.of(DEPTH, QUOTAS), 4 * MB, random), () -> null);
        run(Shape.of(EnumSet.of(NAME, CONTAINERS), 4 * MB, random), () -> null);
        run(Shape.of(EnumSet.of(NAME, WATCHES), 10 * MB, new Random(2)), () -> null);
    }

    /** @param minutes no round begins after this time; 0 to run each round once */
    private void search(long minutes, long seed) throws Exception {
        System.out.println("repeat with -Dextreme.seed=" + seed);
        List<Set<Dimension>> all = chooseRounds(seed);
        Deadline end = Deadline.in(Duration.ofMinutes(minutes));
        IntPredicate runs = number -> (minutes > 0 ? !end.hasPassed() : number < all.size());
        for (int next = Integer.getInteger("extreme.skip", 0); runs.test(next); next++) {
            Set<Dimension> extremes = all.get(next % all.size());
            // The first numbers of similar seeds are similar.
            Random ofRound = new Random(new SplittableRandom(seed + next).nextLong());
            rounds = next;
            if (extremes.contains(Dimension.SESSIONS)) {
                floodWithSessions();
            } else {
                Shape shape = Shape.of(extremes, LONG_RUN_BYTES, ofRound);
                boolean restarts = ofRound.nextInt(6) == 0 || (shape.has(DEPTH) && shape.has(QUOTAS));
                run(shape, () -> restarts ? restart() : null);
            }
            awaitEmptyBudgets();
        }
    }

    private static List<Set<Dimension>> chooseRounds(long seed) {
        String chosen = System.getProperty("extreme.rounds");
        if (chosen != null) {
            return Dimension.parse(chosen);
        }
        List<Set<Dimension>> all = Dimension.aloneAndInPairs();
        Collections.shuffle(all, new Random(seed));
        return all;
    }

    private void run(Shape shape, Callable<?> inBetween) throws Exception {
        long begin = System.nanoTime();
        Duration workBefore = processorTime();
        System.out.println("round " + rounds + ": " + shape);
        Map<Integer, Long> errors = new ExtremeRound(ensemble, "/" + rounds++, shape).run(inBetween);
        System.out.println("  replies by error " + errors + " in "
                + Duration.ofNanos(System.nanoTime() - begin).toMillis() + " ms, with "
                + processorTime().minus(workBefore).toMillis() + " ms of processor time");
    }

    /** After the restart, all sessions expire at the same moment. */
    private void floodWithSessions() throws Exception {
        System.out.println("round " + rounds++ + ": sessions");
        double before = figure(ensemble.server(1), "zk_global_sessions");
        long sessions = SessionFlood.run(ensemble);
        System.out.println("  opened " + sessions);
        assertThat(sessions).isPositive();
        assertThat(ensemble.servers()).allMatch(ServerProcess::isAlive);
        restart();
        Deadline.in(Duration.ofMinutes(10))
                .await("the sessions expire", () -> figure(ensemble.server(1), "zk_global_sessions") <= before);
    }

    /** Returns the time of the clients and all servers, which hardly depends on the other load of the machine. */
    private Duration processorTime() {
        return Stream.concat(
                        Stream.of(ProcessHandle.current()),
                        ProcessHandle.current().children())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(timeOfKilledServers, Duration::plus);
    }

    /** Kills all servers, so that they apply the last entries again. */
    private LocalEnsemble restart() throws Exception {
        Duration before = processorTime();
        for (ServerProcess server : ensemble.servers()) {
            server.kill9();
        }
        timeOfKilledServers = timeOfKilledServers.plus(before.minus(processorTime()));
        for (ServerProcess server : ensemble.servers()) {
            server.start();
        }
        ensemble.awaitServing();
        ReplicaChecker.awaitEqual(
                ensemble.servers().stream().map(ServerProcess::words).toList(), soon());
        return ensemble;
    }

    @Test
    void longMultiReadsThatFillTheBudgetAllGetTheirLongReplies() throws Exception {
        ServerProcess server = ensemble.server(1);
        Stream<Operation> reads = Stream.concat(
                        Stream.of("/long"),
                        Stream.generate(() -> "/" + "x".repeat(1_000)).limit(390))
                .map(path -> Operation.read(OpCode.GET_DATA, path));
        Bytes frame = new Request(
                        1,
                        OpCode.MULTI_READ,
                        Operation.packed(OpCode.MULTI_READ, reads)
                                .findFirst()
                                .orElseThrow()
                                .body())
                .frame();
        byte[] bytes = frame.toArray();
        List<RawClient> clients = new ArrayList<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (int i = 0; i < 80; i++) {
                clients.add(RawClient.openSession(server.address(), Sender.SESSION_TIMEOUT_MS));
            }
            assertThat(clients.get(0)
                            .call(Requests.create(2, "/long", "v".repeat(1_000_000), 0), soon())
                            .error())
                    .isZero();
            for (RawClient client : clients) {
                client.sendBytes(Bytes.copyOf(Arrays.copyOf(bytes, 1_000)));
            }
            soon().await("requests wait for memory", () -> figure(server, "zk_long_requests_delayed") > 0);

            List<Future<Received.Reply>> replies = clients.stream()
                    .map(client -> threads.submit(() -> {
                        client.sendBytes(Bytes.copyOf(Arrays.copyOfRange(bytes, 1_000, bytes.length)));
                        return client.takeReply(1, soon());
                    }))
                    .toList();

            for (Future<Received.Reply> reply : replies) {
                assertThat(reply.get(3, TimeUnit.MINUTES).body().length()).isGreaterThan(1_000_000);
            }
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
            threads.shutdownNow();
        }
        awaitEmptyBudgets();
    }

    /** The replies are longer than what the kernel buffers, and together longer than the server's direct memory. */
    @Test
    void manyClientsThatPauseAllGetTheirRepliesLater() throws Exception {
        ServerProcess server = ensemble.server(1);
        try (RawClient client = RawClient.openSession(server.address(), Sender.SESSION_TIMEOUT_MS)) {
            assertThat(client.call(Requests.create(1, "/paused", "v".repeat(30_000), 0), soon())
                            .error())
                    .isZero();
        }
        List<PausedReader> readers =
                Stream.generate(PausedReader::new).limit(150).toList();
        try {
            for (PausedReader reader : readers) {
                reader.request(server.address(), "/paused", 200);
            }
            for (PausedReader reader : readers) {
                assertThat(reader.readReplies()).isGreaterThan(30_000);
            }
        } finally {
            for (PausedReader reader : readers) {
                reader.close();
            }
        }
        awaitEmptyBudgets();
    }

    private static void awaitEmptyBudgets() throws InterruptedException {
        for (ServerProcess server : ensemble.servers()) {
            soon().await(server + " reports an empty budget", () -> figure(server, "zk_client_memory_bytes") == 0);
        }
    }

    /** Returns a number of {@code mntr}, or NaN while the server does not report it. */
    private static double figure(ServerProcess server, String key) {
        try {
            return Double.parseDouble(server.words().monitor().getOrDefault(key, "NaN"));
        } catch (IOException busy) {
            return Double.NaN;
        }
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(2));
    }
}
