package io.paddock.cluster.beyond;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.beyond.HoldingRelay.Hold;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.shell.ShellProgram;
import io.paddock.cluster.time.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With millions of znodes, a client drops its connection before the server has checked all their ACLs. */
final class SlowRightsTest {
    @ParameterizedTest
    @ValueSource(strings = {"snapshot,save,FILE", "log,/"})
    void anOperatorsCommandSurvivesTheLossOfItsFirstRequest(String command, @TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        String[] words =
                command.replace("FILE", folder.resolve("backup").toString()).split(",", -1);
        try (LocalEnsemble ensemble = LocalEnsemble.start(
                        EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded());
                HoldingRelay relay = new HoldingRelay(ensemble.server(1).address())) {
            Hold first = relay.hold("/zookeeper/paddock/");
            Process shell = new ShellProgram(relay.connectString()).start(output, words);
            try {
                Deadline.in(Duration.ofMinutes(2)).await("the shell asks", first.reached()::isDone);
                relay.cut();
                first.released().complete(null);

                int status = shell.waitFor();

                assertThat(status).as(Files.readString(output)).isZero();
            } finally {
                shell.destroyForcibly().waitFor();
            }
        }
    }
}
