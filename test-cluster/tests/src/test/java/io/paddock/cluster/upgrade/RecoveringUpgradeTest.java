package io.paddock.cluster.upgrade;

import static io.paddock.cluster.fault.Operator.awaitLog;
import static io.paddock.cluster.fault.Operator.createAt;
import static io.paddock.cluster.fault.Operator.logOf;
import static io.paddock.cluster.fault.Operator.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.fault.FaultTrial;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Servers lose their data in the middle of an upgrade, and recover from servers of another release. */
final class RecoveringUpgradeTest {
    private static final byte[] DATA = {1};

    @Test
    void aRecoveryThatThePreviousReleaseHasBegunContinuesAndThatReleaseRecoversFromThisOne() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            startPreviousRelease(ensemble);
            beginRecovery(ensemble.server(3));
            ensemble.server(3).kill9();

            upgrade(ensemble.server(3));
            ensemble.server(1).stop();
            createAt(ensemble.server(3), "/mixed", DATA);
            upgrade(ensemble.server(1));
            beginRecovery(ensemble.server(2));

            awaitLog(ensemble.server(2), 0, "it votes again");
            assertThat(read(ensemble.server(2), "/old")).isEqualTo(DATA);
            assertThat(read(ensemble.server(2), "/mixed")).isEqualTo(DATA);
        }
    }

    private static void startPreviousRelease(LocalEnsemble ensemble) throws Exception {
        ReleasedBuild release = ReleasedBuild.of(ReleasedBuild.PREVIOUS);
        for (ServerProcess server : ensemble.servers()) {
            server.install(Optional.of(release));
            server.start();
        }
        ensemble.awaitServing();
        createAt(ensemble.server(3), "/old", DATA);
    }

    private static void beginRecovery(ServerProcess server) throws Exception {
        server.kill9();
        server.wipe();
        int logged = logOf(server).length();
        server.start();
        awaitLog(server, logged, "it does not vote until it has caught up");
    }

    private static void upgrade(ServerProcess server) throws Exception {
        server.install(Optional.empty());
        server.start();
        server.awaitServing(FaultTrial.soon());
    }
}
