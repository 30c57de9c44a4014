package io.paddock.cluster.faults.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Real servers whose fsyncs take long. The tests without a preferred leader share an ensemble, whose leader the second kills. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SlowDiskTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int SESSION_MS = 120_000;

    /** Empty while no ensemble is open. */
    private final List<FaultyMachine> machines = new ArrayList<>();

    private LocalEnsemble ensemble;

    @RegisterExtension
    final AfterTestExecutionCallback keepsLogs = test -> {
        if (test.getExecutionException().isPresent()) {
            ensemble.keepFiles();
            close();
        }
    };

    @BeforeAll
    static void requireCompiler() {
        assumeTrue(FaultyMachine.isPossible(), "it needs a C compiler");
    }

    private void prepare() throws IOException {
        close();
        ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withTickTimeMs(2_000)
                .withConfig("maxSessionTimeout", String.valueOf(SESSION_MS)));
        Path library = FaultyMachine.compile(ensemble.folder());
        for (ServerProcess server : ensemble.servers()) {
            FaultyMachine machine = new FaultyMachine(
                    library,
                    server.dataFolder(),
                    ensemble.folder().resolve("machine-" + server.id()),
                    Optional.empty());
            server.useEnvironment(machine.environment());
            machines.add(machine);
        }
    }

    @AfterAll
    void close() {
        if (!machines.isEmpty()) {
            machines.clear();
            ensemble.close();
        }
    }

    @Test
    @Order(3)
    void aPreferredLeaderWhoseDiskCannotKeepUpTransfersTheLeadershipOnce() throws Exception {
        prepare();
        ServerProcess preferred = ensemble.server(1);
        Files.write(preferred.config(), List.of("paddock.leaderPriority=1"), StandardOpenOption.APPEND);
        start();
        Deadline.in(TIMEOUT)
                .await("server 1 leads", () -> preferred.words().role().equals(Optional.of("leader")));

        try (OfficialClient client = OfficialClient.connect(ensemble.server(2).connectString(), SESSION_MS)) {
            long first = write(client);
            machines.get(0).setDisk(FaultyMachine.Disk.STALLS);
            assertThat(write(client))
                    .as("the term of a write without the leader's disk")
                    .isEqualTo(first);
            writeUntil(client, () -> preferred.words().role().isEmpty());
            machines.get(0).setFsyncDelay(300);
            machines.get(0).setDisk(FaultyMachine.Disk.WORKS);
            writeUntil(client, () -> hasNamedItsDisk(preferred));
            long term = write(client);
            // A priority takes effect after 10 s.
            writeUntil(client, Deadline.in(Duration.ofSeconds(13))::hasPassed);

            assertThat(write(client)).isEqualTo(term);
            assertThat(preferred.log()).content().contains("Meanwhile this server transfers the leadership");
            assertThat(health(client)).contains("disk of server 1 needs");
        }
    }

    @Test
    @Order(1)
    void allSlowDisksAreNamedAndTheLeaderStays() throws Exception {
        prepare();
        start();

        try (OfficialClient client =
                OfficialClient.connect(ensemble.awaitLeader(TIMEOUT).connectString(), SESSION_MS)) {
            long term = write(client);
            machines.forEach(machine -> machine.setFsyncDelay(3_000));
            writeUntil(client, () -> ensemble.servers().stream().allMatch(SlowDiskTest::hasNamedItsDisk));

            assertThat(write(client)).isEqualTo(term);
            assertThat(health(client))
                    .contains("disk of server 1 needs", "disk of server 2 needs", "disk of server 3 needs");
            assertThat(ensemble.server(1).log()).content().contains("a slow fsync of the log took");
            machines.forEach(machine -> machine.setFsyncDelay(0));
        }
    }

    @Test
    @Order(2)
    void votersWithSlowDisksElectALeader() throws Exception {
        if (machines.isEmpty()) {
            prepare();
            start();
        }
        ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
        machines.forEach(machine -> machine.setFsyncDelay(1_000));

        leader.kill9();

        try (OfficialClient client =
                OfficialClient.connect(ensemble.awaitLeader(TIMEOUT).connectString(), SESSION_MS)) {
            assertThat(write(client)).isGreaterThan(1);
        }
    }

    private void start() throws Exception {
        for (ServerProcess server : ensemble.servers()) {
            server.start();
        }
        ensemble.awaitServing();
    }

    private static void writeUntil(OfficialClient client, Deadline.Condition condition) throws Exception {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (!condition.holds()) {
            assertThat(deadline.hasPassed()).as("the deadline has passed").isFalse();
            write(client);
            Deadline.pause();
        }
    }

    /** Returns the term of the write. */
    private static long write(OfficialClient client) throws Exception {
        return client.zookeeper().setData("/", new byte[1], -1).getMzxid() >> Integer.SIZE;
    }

    private static String health(OfficialClient client) throws Exception {
        return new String(client.zookeeper().getData("/zookeeper/paddock/health", false, null), StandardCharsets.UTF_8);
    }

    private static boolean hasNamedItsDisk(ServerProcess server) {
        try {
            return Files.readString(server.log()).contains("the disk of this server is slow");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
