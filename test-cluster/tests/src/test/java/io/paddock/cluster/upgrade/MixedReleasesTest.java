package io.paddock.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.shell.ShellProgram;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Health and load while one server runs this build, and the others release 0.2.0. */
@Tag("nightly")
final class MixedReleasesTest {
    @Test
    void theNewServerCountsTheOldOnesAsVotersAndReportsTheUnfinishedUpgrade() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(
                EnsembleSettings.of(ServerKind.PADDOCK, 3).withConfig("4lw.commands.whitelist", "srvr,mntr,ruok"))) {
            for (ServerProcess server : ensemble.servers()) {
                server.install(Optional.of(ReleasedBuild.of(ReleasedBuild.SECOND)));
                server.start();
            }
            ensemble.awaitServing();
            ServerProcess upgraded = ensemble.server(1);
            upgraded.stop();
            upgraded.install(Optional.empty());
            upgraded.start();
            ensemble.awaitServing();

            // An old server answers with the figures that it has collected for the previous question.
            Deadline.in(Duration.ofMinutes(1))
                    .await(
                            "all servers count",
                            () -> shell(upgraded, "health", "-p").contains("can lose 1 more server"));

            assertThat(shell(ensemble.server(2), "health")).contains("different releases", "on server 2, 3");
            assertThat(shell(upgraded, "top")).contains("(all)", "The load of server 2, 3 is missing");
            assertThat(shell(ensemble.server(2), "top")).contains("older release");
        }
    }

    private static String shell(ServerProcess server, String... words) {
        try {
            return new ShellProgram(server.connectString()).run(words);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
