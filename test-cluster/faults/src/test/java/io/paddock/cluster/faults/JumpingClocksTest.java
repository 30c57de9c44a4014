package io.paddock.cluster.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.machine.FaultyMachine;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.past.PastStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All servers start with clocks that are an hour behind. The clocks are corrected, and then the leader stops. */
final class JumpingClocksTest {
    private static final long HOUR_MS = 3_600_000;
    private static final int SESSION_MS = 40_000;
    private static final String PAST = "/zookeeper/paddock/past/";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final EnsembleSettings SETTINGS = EnsembleSettings.of(ServerKind.PADDOCK, 3)
            .withConfig("paddock.operators", "ip:127.0.0.1")
            .withJvmArgument("-Dzookeeper.extendedTypesEnabled=true")
            .withJvmArgument("-Dznode.container.checkIntervalMs=200");

    @TempDir
    private Path directory;

    @Test
    void theNextLeaderKeepsATtlZnodeAndRejectsADoubtfulTime() throws Exception {
        assumeTrue(FaultyMachine.isPossible(), "needs Linux and a C compiler");
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(SETTINGS)) {
            List<FaultyMachine> machines = start(ensemble, -HOUR_MS);
            ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
            String follower = ensemble.server(leader.id() % 3 + 1).connectString();
            Instant written;
            try (OfficialClient client = OfficialClient.connect(follower, SESSION_MS)) {
                ZooKeeper zookeeper = client.zookeeper();
                createTtl(zookeeper, "/long", HOUR_MS / 2);
                written = Instant.now();
                zookeeper.setData("/long", "mistake".getBytes(UTF_8), -1);
                machines.forEach(machine -> machine.setClockOffset(0));
                soon().await("the log has the correct time", () -> timeOfWrite(zookeeper) >= written.toEpochMilli());
            }

            leader.stop();
            ensemble.awaitLeader(TIMEOUT);

            try (OfficialClient client = OfficialClient.connect(follower, SESSION_MS)) {
                ZooKeeper zookeeper = client.zookeeper();
                createTtl(zookeeper, "/short", 1);
                soon().await("a TTL ends", () -> !exists(zookeeper, "/short"));
                assertThat(exists(zookeeper, "/long")).isTrue();
                assertThat(past(zookeeper, "/long", written.minusSeconds(600).truncatedTo(ChronoUnit.SECONDS))
                                .message())
                        .contains("a server's clock was wrong");
            }
        }
    }

    private List<FaultyMachine> start(LocalEnsemble ensemble, long errorMs) throws Exception {
        Path library = FaultyMachine.compile(directory);
        List<FaultyMachine> machines = new ArrayList<>();
        for (ServerProcess server : ensemble.servers()) {
            FaultyMachine machine = new FaultyMachine(
                    library,
                    Files.createDirectories(server.dataFolder()),
                    directory.resolve("machine" + server.id()),
                    Optional.empty());
            machine.setClockOffset(errorMs);
            server.useEnvironment(machine.environmentWithoutPowerCuts());
            server.start();
            machines.add(machine);
        }
        ensemble.awaitServing();
        return machines;
    }

    private static Deadline soon() {
        return Deadline.in(TIMEOUT);
    }

    private static PastStatus past(ZooKeeper zookeeper, String path, Instant at) throws Exception {
        Deadline deadline = soon();
        PastStatus status = PastStatus.parse(zookeeper.getData(PAST + "znode," + at + path, false, null));
        while (status.state() == PastStatus.State.RUNNING && !deadline.hasPassed()) {
            Deadline.pause();
            status = PastStatus.parse(zookeeper.getData(PAST + status.id(), false, null));
        }
        return status;
    }

    private static void createTtl(ZooKeeper zookeeper, String path, long ttlMs) throws Exception {
        zookeeper.create(path, null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, new Stat(), ttlMs);
    }

    private static long timeOfWrite(ZooKeeper zookeeper) throws InterruptedException {
        try {
            return zookeeper.setData("/", null, -1).getMtime();
        } catch (KeeperException failed) {
            throw new AssertionError(failed);
        }
    }

    private static boolean exists(ZooKeeper zookeeper, String path) throws InterruptedException {
        try {
            return zookeeper.exists(path, false) != null;
        } catch (KeeperException failed) {
            throw new AssertionError(failed);
        }
    }
}
