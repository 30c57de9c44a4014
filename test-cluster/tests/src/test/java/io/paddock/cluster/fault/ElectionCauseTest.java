package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Checks in the servers' logs why a new leader was elected, and that the clients of followers stay connected. Each
 * test ends with all servers running.
 */
final class ElectionCauseTest {
    /**
     * Sets the longest possible election time-out, 10 s or more, so that even on a busy machine it does not fire first.
     */
    private static final int SLOW_TICK_MS = 20_000;

    private static final int SESSION_MS = 5 * SLOW_TICK_MS;
    private static final String IS_GONE = "is gone: a majority has lost its connection";
    private static final String TIMED_OUT = "change to CANDIDATE, lastRpcElapsedTime";
    private static final String HAS_FAILED = "and a quorum agrees. This server stands for election";

    @RegisterExtension
    static final EnsembleExtension SERVERS =
            new EnsembleExtension(FaultTrial.settings().withTickTimeMs(SLOW_TICK_MS));

    @BeforeEach
    void skipUnlessPaddock() {
        assumeTrue(FaultTrial.settings().kind() == ServerKind.PADDOCK, "the lines are Paddock's");
    }

    @Test
    void aKilledLeaderIsReplacedBecauseItsConnectionsEnded() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
        List<ServerProcess> others = others(ensemble, leader);
        long before = linesWith(others, IS_GONE);

        writeAfter(leader::kill9, others, "/after-the-kill");
        leader.start();
        leader.awaitServing(soon());
        assertThat(linesWith(others, IS_GONE)).isEqualTo(before + 1);
        FaultTrial.assertEqualDigests(ensemble);
    }

    @Test
    void aStoppedLeaderTransfersTheLeadership() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
        List<ServerProcess> others = others(ensemble, leader);
        long goneBefore = linesWith(others, IS_GONE);
        long timedOutBefore = timeouts(others);

        writeAfter(leader::stop, others, "/after-the-stop");
        assertThat(linesWith(others, IS_GONE)).isEqualTo(goneBefore);
        assertThat(timeouts(others)).isEqualTo(timedOutBefore);
        leader.start();
        leader.awaitServing(soon());
    }

    @Test
    void aPausedLeaderIsReplacedAfterTheElectionTimeout() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
        List<ServerProcess> others = others(ensemble, leader);
        long goneBefore = linesWith(others, IS_GONE);
        long timedOutBefore = timeouts(others);

        writeAfter(leader::pause, others, "/after-the-pause");
        leader.resume();
        leader.awaitServing(soon());
        FaultTrial.assertEqualDigests(ensemble);
        assertThat(linesWith(others, IS_GONE)).isEqualTo(goneBefore);
        assertThat(timeouts(others)).isGreaterThan(timedOutBefore);
    }

    /** A waiting write lets the followers act after the shortest election timeout, which races with Ratis' random one. */
    private static long timeouts(List<ServerProcess> servers) throws IOException {
        return linesWith(servers, TIMED_OUT) + linesWith(servers, HAS_FAILED);
    }

    private static List<ServerProcess> others(LocalEnsemble ensemble, ServerProcess one) {
        return ensemble.servers().stream().filter(server -> server != one).toList();
    }

    private static void writeAfter(Fault fault, List<ServerProcess> followers, String path) throws Exception {
        try (OfficialClient one = OfficialClient.connect(followers.get(0).connectString(), SESSION_MS);
                OfficialClient other = OfficialClient.connect(followers.get(1).connectString(), SESSION_MS)) {
            fault.strike();
            for (OfficialClient client : List.of(one, other)) {
                client.zookeeper().create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                assertThat(client.disconnections()).isZero();
            }
        }
    }

    private interface Fault {
        void strike() throws IOException, InterruptedException;
    }

    private static long linesWith(List<ServerProcess> servers, String text) throws IOException {
        long count = 0;
        for (ServerProcess server : servers) {
            count += Files.readAllLines(server.log()).stream()
                    .filter(line -> line.contains(text))
                    .count();
        }
        return count;
    }
}
