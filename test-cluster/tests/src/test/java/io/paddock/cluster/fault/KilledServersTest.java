package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;

import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.Workload;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers crash while clients write. */
final class KilledServersTest {
    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final int ROUNDS = 8;

    @Test
    @Tag("short")
    void killingTheLeaderNeitherLosesNorRepeatsAWriteAndWritesResume() throws Exception {
        FaultTrial.run(FaultTrial.settings(), Set.of(1), ensemble -> {
            ServerProcess leader = FaultTrial.settings().kind() == ServerKind.PADDOCK
                    ? Operator.makeLeader(ensemble, 1)
                    : ensemble.awaitLeader(FaultTrial.TIMEOUT);
            try (Workload workload = Workload.start(ensemble.connectString(), FaultTrial.CLIENTS, SESSION_TIMEOUT_MS)) {
                workload.awaitRounds(ROUNDS, soon());

                ServerJvm.kill9(leader);
                long killedNanos = System.nanoTime();
                workload.awaitRounds(1, soon());
                System.out.printf(
                        Locale.ROOT,
                        "every client writes again %d ms after the leader was killed%n",
                        Duration.ofNanos(System.nanoTime() - killedNanos).toMillis());
                workload.awaitRounds(ROUNDS, soon());
                leader.start();
                leader.awaitServing(soon());
                workload.awaitRounds(ROUNDS, soon());

                FaultTrial.assertNothingLost(ensemble, workload);
            }
        });
    }

    @Test
    void killingAllServersLosesNothingThatWasAcknowledged() throws Exception {
        FaultTrial.run(FaultTrial.settings(), Set.of(1, 2, 3), ensemble -> {
            try (Workload workload = Workload.start(ensemble.connectString(), FaultTrial.CLIENTS, SESSION_TIMEOUT_MS)) {
                workload.awaitRounds(ROUNDS, soon());

                for (ServerProcess server : ensemble.servers()) {
                    ServerJvm.kill9(server);
                }
                for (ServerProcess server : ensemble.servers()) {
                    server.start();
                }
                ensemble.awaitServing();
                workload.awaitRounds(ROUNDS, soon());

                FaultTrial.assertNothingLost(ensemble, workload);
            }
        });
    }

    @Test
    void killingOneServerAfterTheOtherLosesNothing() throws Exception {
        FaultTrial.run(FaultTrial.settings(), Set.of(1, 2, 3), ensemble -> {
            try (Workload workload = Workload.start(ensemble.connectString(), FaultTrial.CLIENTS, SESSION_TIMEOUT_MS)) {
                for (ServerProcess server : ensemble.servers()) {
                    workload.awaitRounds(ROUNDS / 4, soon());
                    ServerJvm.kill9(server);
                    workload.awaitRounds(ROUNDS / 4, soon());
                    server.start();
                    server.awaitServing(soon());
                }
                workload.awaitRounds(ROUNDS / 4, soon());

                FaultTrial.assertNothingLost(ensemble, workload);
            }
        });
    }
}
