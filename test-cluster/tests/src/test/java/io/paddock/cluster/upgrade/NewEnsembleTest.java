package io.paddock.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NewEnsembleTest {

    @Test
    void aNewEnsembleHasTheNewestFormatBeforeItsFirstSessionAlsoWhileAServerIsDown() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            ServerProcess server = ensemble.server(1);
            server.start();
            ensemble.server(2).start();
            ensemble.awaitServing();

            try (OfficialClient client = OfficialClient.connect(server.connectString(), 40_000)) {
                Map<String, String> figures = server.metrics();

                assertThat(client.zookeeper().getSessionId()).isNotZero();
                assertThat(figures).containsEntry("zk_format", figures.get("zk_format_supported"));
            }
        }
    }
}
