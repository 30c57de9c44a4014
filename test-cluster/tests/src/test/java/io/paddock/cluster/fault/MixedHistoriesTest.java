package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static io.paddock.cluster.fault.Operator.awaitLog;
import static io.paddock.cluster.fault.Operator.createAt;
import static io.paddock.cluster.fault.Operator.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;

/** An operator lists more servers, and starts the new ones while the old ones are down. */
final class MixedHistoriesTest {

    private static final byte[] DATA = {1};

    @Test
    void serversThatHaveFoundedAnotherEnsembleNeverJoinTheOldOne() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 2), ensemble -> {
            List<ServerProcess> old = List.copyOf(ensemble.servers());
            createAt(old.get(0), "/old", DATA);
            for (ServerProcess server : old) {
                server.stop();
            }
            List<ServerProcess> added = List.of(
                    ensemble.prepareFurther(false), ensemble.prepareFurther(false), ensemble.prepareFurther(false));
            for (ServerProcess server : ensemble.servers()) {
                for (int id = Math.max(2, server.id()) + 1; id <= 5; id++) {
                    String line = ensemble.line(id, "participant").replaceAll(":participant;.*", "");
                    Files.write(server.config(), List.of(line), StandardOpenOption.APPEND);
                }
            }
            for (ServerProcess server : added) {
                server.start();
            }
            createAt(added.get(0), "/new", DATA);

            for (ServerProcess server : old) {
                server.start();
            }

            for (ServerProcess server : old) {
                awaitLog(server, 0, "has the data of another ensemble: its history is");
                server.awaitServing(soon());
                assertThat(read(server, "/old")).isEqualTo(DATA);
                assertThatThrownBy(() -> read(server, "/new")).isInstanceOf(KeeperException.NoNodeException.class);
            }
            assertThat(read(added.get(1), "/new")).isEqualTo(DATA);
        });
    }
}
