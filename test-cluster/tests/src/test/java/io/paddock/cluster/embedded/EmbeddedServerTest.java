package io.paddock.cluster.embedded;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static io.paddock.cluster.fault.Operator.createAt;
import static io.paddock.cluster.fault.Operator.logOf;
import static io.paddock.cluster.fault.Operator.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A test must not pass only because its servers are embedded. */
final class EmbeddedServerTest {
    private static final EnsembleSettings ONE =
            EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded();
    private static final byte[] DATA = {1};

    @Test
    void eachServerHasItsOwnLogAndKeepsItsDataAcrossARestart() throws Exception {
        try (LocalEnsemble first = LocalEnsemble.start(ONE);
                LocalEnsemble second = LocalEnsemble.start(ONE)) {
            ServerProcess server = first.server(1);
            createAt(server, "/kept", DATA);

            assertThat(server.stop()).isZero();
            server.start();

            assertThat(read(server, "/kept")).isEqualTo(DATA);
            assertThat(logOf(server)).contains("INFO stopped");
            assertThat(logOf(second.server(1))).isNotEmpty().doesNotContain("INFO stopped");
        }
    }

    @Test
    void aServerRefusesEverythingThatNeedsAProcess() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(ONE)) {
            ServerProcess server = ensemble.server(1);

            assertThatThrownBy(server::kill9).hasMessageContaining("embedded");
            assertThatThrownBy(server::pause).hasMessageContaining("embedded");
            server.stop();
            assertThatThrownBy(() -> server.startWith(List.of("-Xmx64m"))).hasMessageContaining("embedded");
        }
    }

    @Test
    void aWrongSettingGivesTheExitStatusOfAProcess() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(ONE.withConfig("tickTime", "soon"))) {
            ensemble.server(1).start();

            assertThat(ensemble.server(1).awaitExit(soon())).isEqualTo(2);
            assertThat(logOf(ensemble.server(1))).contains("tickTime");
        }
    }
}
