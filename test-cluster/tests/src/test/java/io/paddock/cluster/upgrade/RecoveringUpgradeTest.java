package io.paddock.cluster.upgrade;

import static io.paddock.cluster.fault.Operator.awaitLog;
import static io.paddock.cluster.fault.Operator.createAt;
import static io.paddock.cluster.fault.Operator.logOf;
import static io.paddock.cluster.fault.Operator.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.LogDamage;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.fault.FaultTrial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers lose their data in the middle of an upgrade, and recover from servers of another release. */
final class RecoveringUpgradeTest {
    private static final byte[] DATA = {1};

    @ParameterizedTest
    @ValueSource(strings = {ReleasedBuild.FIRST, ReleasedBuild.SECOND})
    void aWipedServerRecoversFromAnEarlyReleaseAndThenVotes(String commit) throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            start(ensemble, commit);
            ServerProcess wiped = ensemble.server(3);
            wiped.kill9();
            wiped.wipe();

            upgrade(wiped);
            ensemble.server(1).kill9();

            assertThat(read(wiped, "/old")).isEqualTo(DATA);
        }
    }

    @Test
    void aRecoveryThatTheLastReleaseHasBegunContinuesAndThatReleaseRecoversFromThisOne() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            start(ensemble, ReleasedBuild.SIXTH);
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

    @Test
    void aCutThatTheFifthReleaseHasRecordedEndsOnceAllVotersAnswer() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            start(ensemble, ReleasedBuild.FIFTH);
            ServerProcess cut = ensemble.server(2);
            read(cut, "/old");
            ensemble.server(3).kill9();
            cut.kill9();
            Path segment = LogDamage.openSegment(cut).orElseThrow();
            Files.write(segment, new byte[] {9, 8, 1}, StandardOpenOption.APPEND);
            ensemble.server(1).kill9();
            cut.start();
            awaitLog(cut, 0, "truncating them");
            cut.kill9();

            cut.install(Optional.empty());
            cut.start();
            awaitLog(cut, 0, "server 2 has cut a corrupt end off its log, and servers 1, 3 are missing");
            ensemble.server(1).install(Optional.empty());
            ensemble.server(1).start();
            upgrade(ensemble.server(3));

            assertThat(read(cut, "/old")).isEqualTo(DATA);
            ensemble.server(1).stop();
            createAt(cut, "/new", DATA);
        }
    }

    private static void start(LocalEnsemble ensemble, String commit) throws Exception {
        ReleasedBuild release = ReleasedBuild.of(commit);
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
