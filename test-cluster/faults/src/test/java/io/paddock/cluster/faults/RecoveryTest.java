package io.paddock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.time.Duration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;

final class RecoveryTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void onlyAServerThatAnswersWithoutTheProbedZnodeHasLostData() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1))) {
            assertThat(Recovery.losses(ensemble.servers(), Deadline.in(TIMEOUT)))
                    .containsExactly("server 1 has lost /abandoned, whose creation was acknowledged");

            try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), 30_000)) {
                client.zookeeper().create("/abandoned", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            assertThat(Recovery.losses(ensemble.servers(), Deadline.in(TIMEOUT)))
                    .isEmpty();

            ensemble.server(1).kill9();
            assertThat(Recovery.losses(ensemble.servers(), Deadline.in(TIMEOUT)))
                    .isEmpty();
        }
    }
}
