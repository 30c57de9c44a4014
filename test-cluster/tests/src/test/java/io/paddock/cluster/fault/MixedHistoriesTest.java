package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static io.paddock.cluster.fault.Operator.awaitLog;
import static io.paddock.cluster.fault.Operator.createAt;
import static io.paddock.cluster.fault.Operator.read;
import static io.paddock.cluster.fault.RecoverTool.awaitProposal;
import static io.paddock.cluster.fault.RecoverTool.recover;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.shell.EmbeddedShell;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;

/** An operator splits an ensemble by mistake, and joins its servers again. */
final class MixedHistoriesTest {

    private static final byte[] DATA = {1};

    /** The operator lists more servers, and starts the new ones while the old ones are down. */
    @Test
    void serversThatHaveFoundedAnotherEnsembleJoinTheOldOneOnlyByAnOrder() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 2).embedded(), ensemble -> {
            List<ServerProcess> old = List.copyOf(ensemble.servers());
            createAt(old.get(0), "/old", DATA);
            createAt(old.get(0), "/old/child", DATA);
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
            assertThat(health(old.get(0), 1)).contains("Server 3 has another cluster ID");
            awaitLog(added.get(0), 0, "server 1 has the data of another ensemble");
            assertThat(health(added.get(0), 1, "-p"))
                    .contains("Server 1 has another cluster ID", "cannot lose another server");

            assertThat(recover(added.get(0), 0)).contains("2 ensembles", "That of server 1 has the most data");
            for (ServerProcess server : added) {
                recover(server, 0, "--from", "1", "--yes");
            }
            for (ServerProcess server : added) {
                assertThat(read(server, "/old")).isEqualTo(DATA);
            }
        });
    }

    @Test
    void anOperatorKeepsTheOldEnsembleAfterARecoveryAndCopiesASubtreeOfTheOther() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded(), ensemble -> {
            ServerProcess alone = ensemble.server(1);
            ServerProcess old = ensemble.server(2);
            old.stop();
            ensemble.server(3).stop();
            awaitProposal(alone);
            recover(alone, 0, "--from", "1", "--yes");
            createAt(alone, "/new", DATA);
            alone.stop();
            old.start();
            ensemble.server(3).start();
            createAt(old, "/old", DATA);
            createAt(old, "/old/child", DATA);
            alone.start();
            alone.awaitServing(soon());
            String backup = alone.dataFolder().resolveSibling("new.snapshot").toString();

            try (Runbook runbook = new Runbook(
                    "two-ensembles-serve-different-trees", Map.of("FILE", backup, "N", "2", "PATH", "/new"))) {
                assertThat(runbook.next(alone)).contains("Saved ");
                assertThat(runbook.next(old)).contains("--from 1 " + old.config());
                assertThat(runbook.confirmNext(alone)).contains("Recovered");
                runbook.awaitHealthy(alone);
                assertThat(runbook.confirmNext(alone, "--no-backup")).contains("Applied 1 change");
            }

            assertThat(read(alone, "/old")).isEqualTo(DATA);
            assertThat(read(old, "/new")).isEqualTo(DATA);
        });
    }

    private static String health(ServerProcess server, int status, String... options) {
        String[] words = Stream.concat(Stream.of("health"), Stream.of(options)).toArray(String[]::new);
        return new EmbeddedShell(server.connectString(), "").run(found -> found == status, words);
    }
}
