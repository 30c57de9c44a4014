package io.paddock.cluster.faults.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.applications.StoreClient.Command;
import io.paddock.cluster.faults.machine.FaultyMachine;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application starts with three nodes, and loses its coordinator during each of two faults of the ensemble. */
@Tag("release")
final class ApplicationsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int NODES = 3;
    private static final int SESSION_MS = 30_000;
    /** Enough to reach every partition, shard or region. */
    private static final int WRITES_IN_A_ROW = 40;

    private final List<FaultyMachine> machines = new ArrayList<>();
    private LocalEnsemble ensemble;

    @RegisterExtension
    final AfterTestExecutionCallback keepsLogs =
            test -> test.getExecutionException().ifPresent(failure -> ensemble.keepFiles());

    @BeforeEach
    void startEnsemble() throws Exception {
        ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3));
        Path library = FaultyMachine.compile(ensemble.folder());
        for (ServerProcess server : ensemble.servers()) {
            FaultyMachine machine = new FaultyMachine(
                    library,
                    server.dataFolder(),
                    ensemble.folder().resolve("machine-" + server.id()),
                    Optional.empty());
            machines.add(machine);
            server.useEnvironment(machine.environmentWithoutPowerCuts());
            server.start();
        }
        ensemble.awaitServing();
    }

    @AfterEach
    void close() {
        ensemble.close();
    }

    @Test
    void kafkaSurvivesAKilledLeaderAndAFrozenDisk() throws Exception {
        runWithFaults(Application.KAFKA);
    }

    @Test
    void solrSurvivesAKilledLeaderAndAFrozenDisk() throws Exception {
        runWithFaults(Application.SOLR);
    }

    @Test
    void hbaseSurvivesAKilledLeaderAndAFrozenDisk() throws Exception {
        runWithFaults(Application.HBASE);
    }

    private void runWithFaults(Application application) throws Exception {
        try (ApplicationCluster cluster = new ApplicationCluster(application, ensemble)) {
            start(application, cluster);
            List<Long> sessions = sessions(application);

            killLeader(cluster);
            assertThat(sessions(application)).hasSize(NODES - 1).isSubsetOf(sessions);
            freezeLeadersDisk(cluster);
            assertThat(sessions(application)).hasSize(NODES - 2).isSubsetOf(sessions);

            cluster.ask(Command.FILL_NEW_TABLE);
            int records = cluster.ask(Command.VERIFY);
            assertThat(records).isGreaterThan(WRITES_IN_A_ROW);
            System.out.printf(
                    Locale.ROOT,
                    "%s kept all %d acknowledged records; %d writes failed after its own nodes died%n",
                    application,
                    records,
                    cluster.ask(Command.FAILURES));
        }
    }

    private void start(Application application, ApplicationCluster cluster) throws Exception {
        cluster.install();
        for (int node = 0; node < NODES; node++) {
            cluster.startNode();
        }
        try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), SESSION_MS)) {
            Deadline.in(TIMEOUT).await("all nodes register", () -> {
                cluster.expectNodesAlive();
                return registeredNodes(application, client) == NODES;
            });
        }
        cluster.startClient();
        awaitCoordinator(cluster);
        cluster.ask(Command.START_LOAD);
        awaitWrites(cluster);
    }

    private static int registeredNodes(Application application, OfficialClient client) throws InterruptedException {
        try {
            return client.zookeeper()
                    .getChildren(application.registryPath(), false)
                    .size();
        } catch (KeeperException.NoNodeException notYetCreated) {
            return 0;
        } catch (KeeperException e) {
            throw new IllegalStateException("cannot list " + application.registryPath(), e);
        }
    }

    private List<Long> sessions(Application application) throws Exception {
        String path = application.registryPath();
        List<Long> sessions = new ArrayList<>();
        try (OfficialClient client =
                OfficialClient.connect(ensemble.awaitLeader(TIMEOUT).connectString(), SESSION_MS)) {
            for (String node : client.zookeeper().getChildren(path, false)) {
                sessions.add(client.zookeeper().exists(path + "/" + node, false).getEphemeralOwner());
            }
        }
        return sessions;
    }

    private void killLeader(ApplicationCluster cluster) throws Exception {
        ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
        workDuring(leader::kill9, cluster);
        leader.start();
        ensemble.awaitServing();
    }

    private void freezeLeadersDisk(ApplicationCluster cluster) throws Exception {
        ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
        FaultyMachine machine = machines.get(leader.id() - 1);
        workDuring(() -> machine.setDisk(FaultyMachine.Disk.STALLS), cluster);
        assertThat(machine.stalledFsyncs())
                .as("fsyncs that met the frozen disk")
                .isPositive();
        assertThat(ensemble.awaitLeader(TIMEOUT).id()).as("the leader").isNotEqualTo(leader.id());
        machine.setDisk(FaultyMachine.Disk.WORKS);
        ensemble.awaitServing();
    }

    private static void workDuring(Fault fault, ApplicationCluster cluster) throws Exception {
        int coordinator = cluster.ask(Command.COORDINATOR);
        int failures = cluster.ask(Command.FAILURES);

        fault.begin();
        cluster.ask(Command.FILL_NEW_TABLE);
        awaitWrites(cluster);
        assertThat(cluster.ask(Command.FAILURES)).as("failed writes").isEqualTo(failures);
        assertThat(cluster.ask(Command.COORDINATOR)).as("the coordinator").isEqualTo(coordinator);

        // Writes may fail from here until the dead node's session has expired.
        cluster.killNode(coordinator);
        awaitCoordinator(cluster);
        awaitWrites(cluster);
        cluster.ask(Command.FILL_NEW_TABLE);
        cluster.ask(Command.VERIFY);
    }

    private static void awaitCoordinator(ApplicationCluster cluster) throws InterruptedException {
        Set<Integer> live = cluster.ports();
        Deadline deadline = Deadline.in(TIMEOUT);
        deadline.await(
                "the application has " + live.size() + " nodes", () -> cluster.ask(Command.NODES) == live.size());
        deadline.await("one of " + live + " coordinates", () -> live.contains(cluster.ask(Command.COORDINATOR)));
    }

    private static void awaitWrites(ApplicationCluster cluster) throws InterruptedException {
        cluster.ask(Command.RESET_STREAK);
        Deadline.in(TIMEOUT).await("writes succeed", () -> cluster.ask(Command.STREAK) >= WRITES_IN_A_ROW);
    }

    private interface Fault {
        void begin() throws IOException, InterruptedException;
    }
}
