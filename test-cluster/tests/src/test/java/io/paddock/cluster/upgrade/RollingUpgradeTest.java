package io.paddock.cluster.upgrade;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.fault.FaultTrial;
import io.paddock.cluster.fault.Operator;
import io.paddock.cluster.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces the servers of the previous release one by one by those of this build while clients write, and then goes all the
 * way back. No session may end, and each server keeps the znodes that the previous release stored. Server 2 is installed from
 * this build's archive; the others are embedded.
 */
final class RollingUpgradeTest {
    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final int ROUNDS = 5;
    /** The clients write all the time, but leave most of the processors to the servers that start. */
    private static final Duration PAUSE = Duration.ofMillis(1500);

    private static final Optional<ReleasedBuild> EMBEDDED = Optional.empty();

    @TempDir
    private Path folder;

    @Test
    void serversOfThePreviousReleaseAreReplacedOneByOneAndPutBack() throws Exception {
        Optional<ReleasedBuild> previous = Optional.of(ReleasedBuild.of(ReleasedBuild.PREVIOUS));
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(FaultTrial.settings().embedded())) {
            try {
                for (ServerProcess server : ensemble.servers()) {
                    server.install(previous);
                    server.start();
                }
                ensemble.awaitServing();
                replaceWhileClientsWrite(ensemble, previous);
            } catch (Exception | AssertionError e) {
                ensemble.keepFiles();
                throw e;
            }
        }
    }

    private void replaceWhileClientsWrite(LocalEnsemble ensemble, Optional<ReleasedBuild> previous) throws Exception {
        Optional<ReleasedBuild> installed = Optional.of(ReleasedBuild.installedIn(ReleasedBuild.unpack(folder)));
        OldZnodes old = OldZnodes.createIn(ensemble);
        try (Workload workload =
                Workload.start(ensemble.connectString(), FaultTrial.CLIENTS, SESSION_TIMEOUT_MS, PAUSE)) {
            workload.awaitRounds(ROUNDS, soon());
            // The leader goes last in both directions, so that each release follows the other one.
            int leader = ensemble.awaitLeader(FaultTrial.TIMEOUT).id();
            for (int step = 0; step < 3; step++) {
                ServerProcess server = ensemble.server((leader + step) % 3 + 1);
                replace(server, server.id() == 2 ? installed : EMBEDDED, workload, old);
                if (step == 0) {
                    assertOnlyAnAbandonedSessionExpires(ensemble);
                }
            }
            for (ServerProcess server : ensemble.servers()) {
                assertThat(server.metrics()).containsEntry("zk_format", "8").containsEntry("zk_format_supported", "9");
            }
            leader = ensemble.awaitLeader(FaultTrial.TIMEOUT).id();
            for (int step = 0; step < 3; step++) {
                replace(ensemble.server((leader + step) % 3 + 1), previous, workload, old);
                if (step == 0) {
                    assertOnlyAnAbandonedSessionExpires(ensemble);
                }
            }

            FaultTrial.assertNothingLost(ensemble, workload);
        }
        for (ServerProcess server : ensemble.servers()) {
            assertThat(Operator.logOf(server)).doesNotContain("before 0.7.0", "corrupt message", "sent an unexpected");
        }
    }

    private static void assertOnlyAnAbandonedSessionExpires(LocalEnsemble ensemble) throws Exception {
        try (IdleSessions idle = new IdleSessions(ensemble)) {
            idle.abandonAnother();
            idle.assertOnlyTheAbandonedOneExpires();
        }
    }

    private static void replace(ServerProcess server, Optional<ReleasedBuild> release, Workload workload, OldZnodes old)
            throws Exception {
        server.stop();
        server.install(release);
        server.start();
        server.awaitServing(soon());
        old.assertUnchangedAt(server);
        workload.awaitRounds(ROUNDS, soon());
    }
}
