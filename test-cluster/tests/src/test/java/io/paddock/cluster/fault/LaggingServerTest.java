package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Servers that have lost their log, or that need entries the leader has already purged. Each test ends with all servers
 * running.
 */
final class LaggingServerTest {
    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final int NODES = 50;
    private static final int DATA_BYTES = 50_000;
    private static final int SNAPSHOTS = 2;
    private static final long SEED = 20_261_122;

    @RegisterExtension
    static final EnsembleExtension SERVERS = new EnsembleExtension(FaultTrial.settings()
            .embedded()
            .withConfig("paddock.snapshotLogBytes", "1m")
            .withConfig("paddock.logEntriesKept", "5"));

    @BeforeEach
    void skipUnlessPaddock() {
        assumeTrue(FaultTrial.settings().kind() == ServerKind.PADDOCK, "the purge settings are Paddock's");
    }

    @Test
    void aServerThatWasDownPastThePurgeOfTheLogCatchesUp() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), SESSION_TIMEOUT_MS)) {
            Random random = new Random(SEED);
            makeNodes(client.zookeeper());
            ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
            ServerProcess follower = otherThan(leader, ensemble);
            ServerJvm.restart(follower);
            int logged = logOf(follower).length();
            ServerJvm.kill9(follower);
            writeAll(client.zookeeper(), random, 0);
            long missed = Long.parseLong(leader.words().digests().get("applied_index"));
            Deadline deadline = soon();
            for (int round = 1; firstLogIndex(ensemble) <= missed; round++) {
                assertThat(deadline.hasPassed())
                        .as("no purge before the deadline")
                        .isFalse();
                writeAll(client.zookeeper(), random, round);
            }
            follower.start();
            follower.awaitServing(soon());

            FaultTrial.assertEqualDigests(ensemble);
            assertThat(lastDataOn(follower)).isEqualTo(lastDataOn(leader));
            assertThat(logOf(follower).substring(logged))
                    .as("the log of the server that caught up, with what it was sent")
                    .contains("replaces the log");
        }
    }

    /** Returns the lowest index in the logs of the running servers. */
    private static long firstLogIndex(LocalEnsemble ensemble) {
        return ensemble.servers().stream()
                .filter(ServerProcess::isAlive)
                .map(server -> server.dataFolder().resolve("raft").toFile().listFiles(File::isDirectory)[0])
                .flatMap(log -> Stream.of(new File(log, "current").list()))
                .filter(name -> name.matches("log_(inprogress_[0-9]+|[0-9]+-[0-9]+)"))
                .mapToLong(name -> Long.parseLong(name.replaceAll("log_(inprogress_)?|-.*", "")))
                .min()
                .orElse(0);
    }

    @Test
    void aServerThatNeedsOneSnapshotAfterTheOtherCatchesUp() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
        ServerProcess follower = otherThan(leader, ensemble);
        ServerJvm.restart(follower);
        int logged = logOf(follower).length();
        try (OfficialClient client = OfficialClient.connect(leader.connectString(), SESSION_TIMEOUT_MS)) {
            Random random = new Random(SEED);
            makeNodes(client.zookeeper());

            Deadline deadline = soon();
            // The sockets to a paused follower can hold many megabytes, so the pauses grow until it falls behind.
            for (int pause = 1; snapshots(follower, logged) < SNAPSHOTS && !deadline.hasPassed(); pause++) {
                follower.pause();
                for (int round = 0; round < 4 * pause; round++) {
                    writeAll(client.zookeeper(), random, pause);
                }
                follower.resume();
                // While the follower fetches a snapshot, the leader takes the next one and purges its log.
                writeAll(client.zookeeper(), random, pause);
                writeAll(client.zookeeper(), random, pause);
                // One pause interrupts a transfer. With more, a slow machine would never let the follower finish it.
                if (pause % 2 == 0) {
                    FaultTrial.assertEqualDigests(ensemble);
                }
            }

            follower.awaitServing(soon());
            FaultTrial.assertEqualDigests(ensemble);
            assertThat(snapshots(follower, logged))
                    .as("the snapshots that the follower needed")
                    .isGreaterThanOrEqualTo(SNAPSHOTS);
        }
    }

    private static long snapshots(ServerProcess server, int logged) throws IOException {
        return logOf(server)
                .substring(logged)
                .lines()
                .filter(line -> line.contains("replaces the log"))
                .count();
    }

    private static String logOf(ServerProcess server) throws IOException {
        return Files.readString(server.log(), StandardCharsets.ISO_8859_1);
    }

    @Test
    void aWipedServerFetchesASnapshotAndComesBackWithoutASetting() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), SESSION_TIMEOUT_MS)) {
            makeNodes(client.zookeeper());
            writeAll(client.zookeeper(), new Random(SEED), 0);
            ServerProcess wiped = otherThan(ensemble.awaitLeader(FaultTrial.TIMEOUT), ensemble);
            wiped.stop();
            wiped.wipe();

            wiped.start();
            wiped.awaitServing(soon());

            assertThat(logOf(wiped)).contains("server " + wiped.id() + " has lost its data");
            FaultTrial.assertEqualDigests(ensemble);
            assertThat(lastDataOn(wiped)).isEqualTo(lastDataOn(ensemble.awaitLeader(FaultTrial.TIMEOUT)));
            wiped.stop();
            wiped.start();
            wiped.awaitServing(soon());
            FaultTrial.assertEqualDigests(ensemble);
        }
    }

    private static ServerProcess otherThan(ServerProcess leader, LocalEnsemble ensemble) {
        return ensemble.servers().stream()
                .filter(server -> server != leader)
                .findFirst()
                .orElseThrow();
    }

    /** Creates the znodes that another test has not created. */
    private static void makeNodes(ZooKeeper zookeeper) throws KeeperException, InterruptedException {
        for (int i = 0; i < NODES; i++) {
            if (zookeeper.exists(path(i), false) == null) {
                zookeeper.create(path(i), new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        }
    }

    private static String path(int number) {
        return "/big-" + number;
    }

    /** Sets every znode concurrently and waits for all replies; repeats writes that an election interrupts. */
    private static void writeAll(ZooKeeper zookeeper, Random random, int round) throws InterruptedException {
        Deadline deadline = Deadline.in(Duration.ofMinutes(2));
        List<Integer> left = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            left.add(i);
        }
        while (!left.isEmpty()) {
            Answers answers = new Answers(left.size());
            for (int i : left) {
                byte[] data = new byte[DATA_BYTES];
                random.nextBytes(data);
                zookeeper.setData(path(i), data, -1, answers, i);
            }
            left = answers.failed(deadline, "round " + round);
        }
    }

    private static byte[] lastDataOn(ServerProcess server) throws Exception {
        try (OfficialClient reader = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS)) {
            reader.zookeeper().sync("/");
            return reader.zookeeper().getData(path(NODES - 1), false, null);
        }
    }

    /** Collects the replies to several requests. Guarded by its own lock. */
    private static final class Answers implements StatCallback {
        private final List<Integer> failed = new ArrayList<>();
        private int missing;

        private Answers(int count) {
            missing = count;
        }

        @Override
        public synchronized void processResult(
                int rc, String path, Object number, org.apache.zookeeper.data.Stat stat) {
            missing--;
            if (Code.get(rc) != Code.OK) {
                failed.add((Integer) number);
            }
        }

        private synchronized boolean isComplete() {
            return missing == 0;
        }

        private List<Integer> failed(Deadline deadline, String what) throws InterruptedException {
            deadline.await("all writes of " + what + " are answered", this::isComplete);
            synchronized (this) {
                return List.copyOf(failed);
            }
        }
    }
}
