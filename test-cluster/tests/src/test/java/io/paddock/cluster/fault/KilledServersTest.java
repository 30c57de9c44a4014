package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.Workload;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Servers crash while clients write. Each test ends with all servers running. */
final class KilledServersTest {
    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final int ROUNDS = 8;

    @RegisterExtension
    static final EnsembleExtension SERVERS = new EnsembleExtension(FaultTrial.settings());

    @Test
    @Tag("short")
    void killingTheLeaderNeitherLosesNorRepeatsAWriteAndWritesResume() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        try (Workload workload = Workload.start(ensemble.connectString(), FaultTrial.CLIENTS, SESSION_TIMEOUT_MS)) {
            workload.awaitRounds(ROUNDS, soon());
            ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);

            leader.kill9();
            long killedNanos = System.nanoTime();
            workload.awaitRounds(1, soon());
            System.out.printf(
                    "every client writes again %d ms after the leader was killed%n",
                    Duration.ofNanos(System.nanoTime() - killedNanos).toMillis());
            workload.awaitRounds(ROUNDS, soon());
            leader.start();
            leader.awaitServing(soon());
            workload.awaitRounds(ROUNDS, soon());

            FaultTrial.assertNothingLost(ensemble, workload);
        }
    }

    @Test
    void killingAllServersLosesNothingThatWasAcknowledged() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        try (Workload workload = Workload.start(ensemble.connectString(), FaultTrial.CLIENTS, SESSION_TIMEOUT_MS)) {
            workload.awaitRounds(ROUNDS, soon());

            for (ServerProcess server : ensemble.servers()) {
                server.kill9();
            }
            for (ServerProcess server : ensemble.servers()) {
                server.start();
            }
            ensemble.awaitServing();
            workload.awaitRounds(ROUNDS, soon());

            FaultTrial.assertNothingLost(ensemble, workload);
        }
    }

    @Test
    void killingOneServerAfterTheOtherLosesNothing() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        try (Workload workload = Workload.start(ensemble.connectString(), FaultTrial.CLIENTS, SESSION_TIMEOUT_MS)) {
            for (ServerProcess server : ensemble.servers()) {
                workload.awaitRounds(ROUNDS / 4, soon());
                server.kill9();
                workload.awaitRounds(ROUNDS / 4, soon());
                server.start();
                server.awaitServing(soon());
            }
            workload.awaitRounds(ROUNDS / 4, soon());

            FaultTrial.assertNothingLost(ensemble, workload);
        }
    }
}
