package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.shell.EmbeddedShell;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The shell explains an ensemble that has no leader. */
final class ShellWithoutQuorumTest {
    @Test
    void statusAndHealthNameTheMissingServers() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            ensemble.server(1).start();
            EmbeddedShell shell = new EmbeddedShell(ensemble.server(1).connectString(), "");
            Deadline.in(Duration.ofMinutes(1))
                    .await(
                            "the server has asked the others",
                            () -> shell.run(status -> true, "4lw", "wait").contains("no leader"));

            for (String line : List.of("status", "health", "health -p", "--connect-timeout 100 ls /")) {
                assertThat(shell.run(status -> status == 3, line.split(" ", -1)))
                        .containsOnlyOnce("Server 1 has no leader: it waits for server 2 at ")
                        .contains(", server 3 at ", "Start the missing servers");
            }
            assertThat(shell.run(status -> status == 3, "status"))
                    .contains(" waiting ")
                    .doesNotContain(" down ");
            assertThat(shell.run(status -> status == 3, "health", "-p"))
                    .as("it does not wait for a session")
                    .doesNotContain("No connection");
        }
    }
}
