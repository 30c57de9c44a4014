package io.paddock.cluster.bench.steady;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
final class TlsKeyTest {

    @Test
    void zooKeeperServesTheLoadWithTheTlsSettings() throws IOException, InterruptedException {
        TlsKey key = TlsKey.create();
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.ZOOKEEPER, 1);
        for (Map.Entry<String, String> line : key.settings().entrySet()) {
            settings = settings.withConfig(line.getKey(), line.getValue());
        }
        SteadyPlan plan = new SteadyPlan(Duration.ZERO, Duration.ZERO, Duration.ZERO, 1, 10, 10, true);

        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                SteadyLoad load = new SteadyLoad(plan, key::handlers)) {
            load.connect(List.of(ensemble.server(1).address()));
            load.createSmallTree();
            load.fill();

            Ledger.Summary summary = load.take();
            assertThat(summary.failures()).isEmpty();
            assertThat(summary.latencies()).containsKeys("write p99, ms", "read p99, ms");
        }
    }
}
