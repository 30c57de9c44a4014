package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.Workload;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A disk that stalls but does not fail, as network storage sometimes does. */
@Tag("timed")
final class StalledDiskTest {
    /** Long enough that no client leaves its server within {@link FaultTrial#TIMEOUT}. */
    private static final int SESSION_TIMEOUT_MS = 600_000;

    /** Enough that each server has some. */
    private static final int CLIENTS = 8;

    private static final int ROUNDS = 8;

    @RegisterExtension
    static final EnsembleExtension SERVERS = new EnsembleExtension(FaultTrial.settings()
            .withConfig("maxSessionTimeout", Integer.toString(SESSION_TIMEOUT_MS))
            .withJvmArgument(DiskStall.JVM_ARGUMENT));

    @Test
    void allClientsContinueWhileTheDiskOfTheLeaderStalls() throws Exception {
        run(ensemble -> ensemble.awaitLeader(FaultTrial.TIMEOUT));
    }

    @Test
    void allClientsContinueWhileTheDiskOfAFollowerStalls() throws Exception {
        run(StalledDiskTest::followerWithMostClients);
    }

    /** Clients choose their servers at random, and stalling a server without clients would prove nothing. */
    private static ServerProcess followerWithMostClients(LocalEnsemble ensemble) throws Exception {
        ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
        ServerProcess most = ensemble.server(leader.id() == 1 ? 2 : 1);
        for (ServerProcess server : ensemble.servers()) {
            if (server != leader && connections(server) > connections(most)) {
                most = server;
            }
        }
        return most;
    }

    private static int connections(ServerProcess server) throws IOException {
        return Integer.parseInt(server.words().monitor().getOrDefault("zk_num_alive_connections", "0"));
    }

    private static void run(Choice choice) throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        try (Workload workload = Workload.start(ensemble.connectString(), CLIENTS, SESSION_TIMEOUT_MS)) {
            workload.awaitRounds(ROUNDS, soon());

            try (DiskStall stall = DiskStall.of(choice.among(ensemble))) {
                // The first round may have begun before the stall.
                workload.awaitRounds(2, Deadline.in(FaultTrial.WRITE_PAUSE_MAX));
                workload.awaitRounds(ROUNDS, soon());
                soon().await("the server waits for its disk", stall::isWaitedFor);
            }

            workload.awaitRounds(ROUNDS, soon());
            FaultTrial.assertNothingLost(ensemble, workload);
        }
    }

    /** Chooses the server whose disk stalls. */
    private interface Choice {
        ServerProcess among(LocalEnsemble ensemble) throws Exception;
    }
}
