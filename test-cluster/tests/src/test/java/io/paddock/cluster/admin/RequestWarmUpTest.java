package io.paddock.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.server.request.wire.RequestWarmUp;
import org.junit.jupiter.api.Test;

final class RequestWarmUpTest {
    private static final int TIMEOUT_MS = 30_000;

    /**
     * The build ignores a failure of the rehearsal, so only this test notices that the class archive lacks what the
     * first client needs.
     */
    @Test
    void theRehearsalServesItsClientsAndLeavesNoFiles() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded())) {
            RequestWarmUp.run(ensemble.server(1).address().getPort());

            try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS)) {
                assertThat(client.zookeeper().getChildren("/", false)).containsExactly("zookeeper");
            }
        }
    }
}
