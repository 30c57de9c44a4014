package io.paddock.cluster.faults.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Real servers whose link carries 1 Mbit/s, or changes bytes. Successive tests with the same settings share an ensemble,
 * so one that leaves a server down or a large tree comes last among them.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SlowLinkTest {
    private static final int BYTES_PER_SECOND = 125_000;
    /** Takes 8 s, longer than every timeout between the servers. */
    private static final int LARGE_BYTES = 1_000_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int SESSION_MS = 120_000;
    private static final List<Integer> IDS = List.of(1, 2, 3);
    /** With this syncLimit, a connection on the peer port may be silent for 2 s, less than a part of a snapshot takes. */
    private static final EnsembleSettings SETTINGS = EnsembleSettings.of(ServerKind.PADDOCK, 3)
            .withTickTimeMs(2_000)
            .withConfig("syncLimit", "1")
            .withConfig("maxSessionTimeout", String.valueOf(SESSION_MS));

    private final Random random = new Random(1);
    /** The length of each server's log when the current test got the ensemble. */
    private final Map<Integer, Integer> earlierMessages = new HashMap<>();
    /** Empty while no ensemble is open. */
    private Optional<Layout> running = Optional.empty();

    private LocalEnsemble ensemble;
    private Network network;

    @RegisterExtension
    final AfterTestExecutionCallback keepsLogs = test -> {
        if (test.getExecutionException().isPresent()) {
            ensemble.keepFiles();
            close();
        }
    };

    @AfterAll
    void close() throws IOException {
        if (running.isPresent()) {
            running = Optional.empty();
            ensemble.close();
            network.close();
        }
    }

    @Test
    @Order(1)
    void aFollowerCatchesUpFromTheLogStepByStep() throws Exception {
        ServerProcess leader = start(SETTINGS, IDS);
        ServerProcess follower = ensemble.server(leader.id() % 3 + 1);
        follower.kill9();
        long before = applied(leader);
        write(leader, 6, 100_000);
        write(leader, 1, LARGE_BYTES);
        long after = applied(leader);

        throttle(follower);
        start(follower);

        Deadline.in(TIMEOUT).await("the follower has a part of the entries", () -> applied(follower) > before);
        assertThat(applied(follower)).isLessThan(after);
        awaitEqual();
        assertThat(messages(follower)).doesNotContain("has fetched a snapshot");
    }

    @Test
    @Order(6)
    void aServerThatIsBehindSendsAMovingClientOnAndLeavesItsSessionAlone() throws Exception {
        ServerProcess leader = start(SETTINGS.withSteadyLeader(), IDS);
        ServerProcess follower = ensemble.server(leader.id() % 3 + 1);
        try (RawClient first = RawClient.openSession(leader.address(), SESSION_MS)) {
            awaitEqual();
            throttle(follower);
            Handshake move = Handshake.forSession(first.session(), SESSION_MS, write(leader, 1, LARGE_BYTES));

            try (RawClient second = RawClient.connect(follower.address())) {
                assertThat(second.handshake(move, Deadline.in(TIMEOUT))).isEmpty();
            }

            awaitEqual();
            assertThat(first.call(Requests.setData(1, "/", "x"), Deadline.in(TIMEOUT))
                            .error())
                    .isZero();
        }
    }

    @Test
    @Order(3)
    void aFollowerCatchesUpFromASnapshot() throws Exception {
        ServerProcess leader = start(
                SETTINGS.withConfig("paddock.snapshotLogBytes", "1M").withConfig("paddock.logEntriesKept", "0"), IDS);
        ServerProcess follower = ensemble.server(leader.id() % 3 + 1);
        follower.kill9();
        write(leader, 23, 100_000);

        throttle(follower);
        start(follower);

        awaitEqual();
        assertThat(messages(follower)).contains("has fetched a snapshot");
    }

    @Test
    @Order(4)
    void aRepairGetsItsSnapshotOverConnectionsThatEachCarryOnlyAPart() throws Exception {
        ServerProcess leader = start(
                SETTINGS.withConfig("paddock.snapshotLogBytes", "1M").withConfig("paddock.logEntriesKept", "0"), IDS);
        ServerProcess follower = ensemble.server(leader.id() % 3 + 1);
        write(leader, 50, 100_000);
        awaitEqual();
        Deadline.in(TIMEOUT)
                .await(
                        "a purge",
                        () -> files(follower, "raft", "log_(0-.*|inprogress_0)").isEmpty());
        follower.stop();
        for (Path current : files(follower, "", "CURRENT")) {
            Files.writeString(current, "damaged");
        }
        List<Way> ways = Network.between(List.of(follower.id()), IDS);
        network.limit(ways, 8 * BYTES_PER_SECOND);
        LongSupplier carried =
                () -> ways.stream().mapToLong(network::limitedBytes).sum();

        start(follower);
        Deadline deadline = Deadline.in(TIMEOUT);
        while (!isRebuilt(follower)) {
            long before = carried.getAsLong();
            deadline.await("a part arrives", () -> carried.getAsLong() > before + LARGE_BYTES || isRebuilt(follower));
            for (int id : IDS) {
                network.reset(id);
            }
        }

        awaitEqual();
        assertThat(messages(follower)).contains("the transfer will continue after");
    }

    private boolean isRebuilt(ServerProcess server) {
        return messages(server).contains("rebuilds its store from the snapshot of another server");
    }

    /** The server may delete files meanwhile. */
    private static List<Path> files(ServerProcess server, String directory, String pattern) {
        List<Path> found = new ArrayList<>();
        Path parent = server.dataFolder().resolve(directory);
        for (String name : Objects.requireNonNullElse(parent.toFile().list(), new String[0])) {
            Path child = parent.resolve(name);
            found.addAll(name.matches(pattern) ? List.of(child) : files(server, child.toString(), pattern));
        }
        return found;
    }

    @Test
    @Order(8)
    void aLargeWriteThroughAFollowerCrossesTheLinkOnceAndCausesNoElection() throws Exception {
        ServerProcess leader = start(SETTINGS.withTickTimeMs(4_000), IDS);
        ServerProcess follower = ensemble.server(leader.id() % 3 + 1);
        long term = write(follower, 1, 1) >> Integer.SIZE;

        throttle(leader);
        write(follower, 1, LARGE_BYTES);
        long zxid = write(follower, 1, 1);

        assertThat(zxid >> Integer.SIZE).isEqualTo(term);
        assertThat(network.limitedBytes(new Way(follower.id(), leader.id()))).isLessThan(2L * LARGE_BYTES);
        awaitEqual();
    }

    @Test
    @Order(5)
    void aFollowerStopsServingWhileEachConnectionBreaksBeforeItsWriteArrives() throws Exception {
        ServerProcess leader = start(SETTINGS.withSteadyLeader(), IDS);
        ServerProcess follower = ensemble.server(leader.id() % 3 + 1);
        Way up = new Way(follower.id(), leader.id());
        Deadline deadline = Deadline.in(TIMEOUT);
        try (RawClient client = RawClient.openSession(follower.address(), SESSION_MS)) {
            network.limit(List.of(up), BYTES_PER_SECOND / 4);
            client.send(Requests.setData(1, "/", "x".repeat(LARGE_BYTES)));

            while (!messages(follower).contains("does not reach the leader's peer port")) {
                assertThat(deadline.hasPassed()).as("it keeps its clients").isFalse();
                awaitPartOfWrite(up);
                network.reset(leader.id());
            }
            awaitPartOfWrite(up);
            assertThat(follower.words().role()).isEmpty();
        }

        network.limit(List.of(up), 0);
        follower.awaitServing(Deadline.in(TIMEOUT));
        write(follower, 1, 1);
        awaitEqual();
    }

    private void awaitPartOfWrite(Way way) throws InterruptedException {
        long before = network.limitedBytes(way);
        Deadline.in(TIMEOUT).await("a part arrives", () -> network.limitedBytes(way) > before + BYTES_PER_SECOND / 4);
    }

    @Test
    @Order(2)
    void aLeaderThatDiesInTheMiddleOfALargeEntryIsReplacedBeforeTheRestArrives() throws Exception {
        ServerProcess leader = start(SETTINGS, IDS);
        ServerProcess follower = ensemble.server(leader.id() % 3 + 1);
        Way slow = new Way(leader.id(), follower.id());
        long before = network.limitedBytes(slow);
        network.limit(List.of(slow), BYTES_PER_SECOND / 10);
        write(leader, 1, LARGE_BYTES);

        leader.kill9();
        ensemble.awaitLeader(TIMEOUT);

        assertThat(network.limitedBytes(slow) - before).isLessThan(LARGE_BYTES);
    }

    @Test
    @Order(9)
    void aNewVoterIsAddedOverTheLink() throws Exception {
        ServerProcess leader = start(SETTINGS, List.of(1, 2));
        ServerProcess added = ensemble.server(3);
        write(leader, 1, LARGE_BYTES);

        throttle(added);
        start(added);
        String line = Files.readAllLines(added.config()).stream()
                .filter(one -> one.startsWith("server.3="))
                .findFirst()
                .orElseThrow();
        Files.write(ensemble.server(1).config(), List.of(line), StandardOpenOption.APPEND);
        Files.write(ensemble.server(2).config(), List.of(line), StandardOpenOption.APPEND);

        added.awaitServing(Deadline.in(TIMEOUT));
        awaitEqual();
    }

    @Test
    @Order(7)
    void noServerStoresAValueThatTheLinkHasChanged() throws Exception {
        ServerProcess leader = start(SETTINGS.withSteadyLeader(), IDS);
        ServerProcess follower = ensemble.server(leader.id() % 3 + 1);
        Way up = new Way(follower.id(), leader.id());
        Way down = new Way(leader.id(), follower.id());
        int peerPort = ensemble.peerPorts(leader.id()).get(1);
        int raftPort = ensemble.peerPorts(follower.id()).get(0);
        byte[] data = new byte[20_000];
        random.nextBytes(data);
        List<String> acknowledged = new ArrayList<>();

        try (OfficialClient client = OfficialClient.connect(follower.connectString(), SESSION_MS)) {
            acknowledged.addAll(writeUntil(network.corruptOnce(up, peerPort, data.length / 2), client, data));
            acknowledged.addAll(writeUntil(network.corruptOnce(down, raftPort, data.length / 2), client, data));
            acknowledged.addAll(writeUntil(network.corruptOnce(up, raftPort, 1), client, data));
            acknowledged.addAll(writeUntil(network.corruptOnce(down, peerPort, 1), client, data));
        }

        awaitEqual();
        try (OfficialClient reader = OfficialClient.connect(ensemble.connectString(), SESSION_MS)) {
            for (String path : acknowledged) {
                assertThat(Arrays.mismatch(reader.zookeeper().getData(path, false, null), data))
                        .as("the wrong byte of " + path)
                        .isNegative();
            }
        }
        assertThat(List.of(leader, follower))
                .allSatisfy(server -> assertThat(messages(server)).contains("has sent a corrupt message"));
    }

    /** Returns the acknowledged paths. The last write begins after the condition has become true. */
    private static List<String> writeUntil(BooleanSupplier isOver, OfficialClient client, byte[] data)
            throws Exception {
        List<String> paths = new ArrayList<>();
        boolean isLast = false;
        while (!isLast) {
            isLast = isOver.getAsBoolean();
            try {
                paths.add(client.zookeeper()
                        .create("/n", data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL));
            } catch (KeeperException.ConnectionLossException unknown) {
                isLast = false;
            }
        }
        return paths;
    }

    /** Starts an ensemble of these servers unless it runs already, and returns its leader. No link has a limit. */
    private ServerProcess start(EnsembleSettings settings, List<Integer> founders) throws Exception {
        if (running.equals(Optional.of(new Layout(settings, founders)))) {
            network.limit(Network.between(IDS, IDS), 0);
            ensemble.servers()
                    .forEach(server -> earlierMessages.put(
                            server.id(), contentOf(server.log().toFile()).length()));
        } else {
            close();
            earlierMessages.clear();
            bootstrap(settings, founders);
        }
        ensemble.awaitServing();
        return ensemble.awaitLeader(TIMEOUT);
    }

    private void bootstrap(EnsembleSettings settings, List<Integer> founders) throws IOException {
        ensemble = LocalEnsemble.prepare(settings);
        network = new Network(ensemble.servers().stream().map(this::endpoint).toList(), ensemble.folder());
        running = Optional.of(new Layout(settings, founders));
        for (ServerProcess server : ensemble.servers()) {
            String lines = Files.readString(server.config());
            for (int id : IDS) {
                boolean isListed = founders.contains(id) || id == server.id();
                lines = lines.replace("server." + id + "=127.0.0.1", isListed ? "server." + id + "=zk" + id : "#");
            }
            Files.writeString(server.config(), lines);
        }
        for (int id : founders) {
            start(ensemble.server(id));
        }
    }

    /** Returns what the server has logged during the current test. */
    private String messages(ServerProcess server) {
        return contentOf(server.log().toFile()).substring(earlierMessages.getOrDefault(server.id(), 0));
    }

    private void start(ServerProcess server) throws IOException {
        network.join(server.id());
        server.startWith(List.of(network.jvmArgument(server.id())));
    }

    private Endpoint endpoint(ServerProcess server) {
        return new Endpoint(
                server.id(),
                server.address().getAddress(),
                ensemble.peerPorts(server.id()),
                server.address().getPort());
    }

    private void throttle(ServerProcess server) {
        network.limit(Network.between(List.of(server.id()), IDS), BYTES_PER_SECOND);
    }

    /** Returns the last zxid. */
    private long write(ServerProcess server, int count, int bytes) throws Exception {
        Stat stat = new Stat();
        try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_MS)) {
            for (int i = 0; i < count; i++) {
                byte[] data = new byte[bytes];
                random.nextBytes(data);
                client.zookeeper()
                        .create("/n", data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL, stat);
            }
        }
        return stat.getCzxid();
    }

    private static long applied(ServerProcess server) {
        try {
            return Long.parseLong(server.words().digests().getOrDefault("applied_index", "0"));
        } catch (IOException starting) {
            return 0;
        }
    }

    private void awaitEqual() throws InterruptedException {
        long newest = ensemble.servers().stream()
                .mapToLong(SlowLinkTest::applied)
                .max()
                .orElseThrow();
        Deadline deadline = Deadline.in(TIMEOUT);
        deadline.await(
                "all servers have entry " + newest,
                () -> ensemble.servers().stream().allMatch(server -> applied(server) >= newest));
        ReplicaChecker.awaitEqual(
                ensemble.servers().stream().map(ServerProcess::words).toList(), deadline);
    }

    private record Layout(EnsembleSettings settings, List<Integer> founders) {}
}
