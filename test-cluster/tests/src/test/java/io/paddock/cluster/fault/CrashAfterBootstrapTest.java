package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.Operator.createAt;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.machine.CoordinationMachine;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.storage.DataDirectory;
import io.paddock.store.WriteBehindStore;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A crash just after the bootstrap. A server without a cluster ID would join any ensemble that its lines name. */
final class CrashAfterBootstrapTest {
    @Test
    void aServerThatHasAcknowledgedAWriteHasItsClusterIdOnDisk() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 1), ensemble -> {
            ServerProcess server = ensemble.server(1);
            createAt(server, "/first", new byte[0]);

            server.kill9();

            // The identity file gets the ID up to a second later, so only the store counts.
            DataDirectory data = new DataDirectory(server.dataFolder(), server.dataFolder());
            Path store = data.store(data.newestStore());
            assertThat(CoordinationMachine.metadataOf(taker -> WriteBehindStore.readOrigins(store, taker))
                            .clusterId())
                    .matches(ClusterId::isNamed, "is a cluster ID");
        });
    }
}
