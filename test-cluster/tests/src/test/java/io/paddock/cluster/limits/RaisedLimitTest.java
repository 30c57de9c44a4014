package io.paddock.cluster.limits;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.paddock.cluster.checker.ReplicaChecker;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.fault.FaultTrial;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An operator raises {@code jute.maxbuffer} server by server, while clients already send larger values. */
final class RaisedLimitTest {
    private static final int SESSION_MS = 120_000;
    private static final EnsembleSettings SETTINGS =
            EnsembleSettings.of(ServerKind.PADDOCK, 3).withSteadyLeader().embedded();

    @Test
    void aFollowerServesOnlyWhileItsWritesFitIntoTheLeadersLog() throws Exception {
        FaultTrial.run(SETTINGS, ensemble -> {
            ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
            ServerProcess follower = ensemble.server(leader.id() % 3 + 1);
            ServerProcess other = ensemble.server(follower.id() % 3 + 1);
            raiseLimit(follower);

            write(follower, 4_000_000);
            try (RawClient client = RawClient.openSession(follower.address(), SESSION_MS)) {
                client.send(Requests.setData(1, "/", "x".repeat(8_000_000)));
                soon().await(
                                "it gives up its clients",
                                () -> contentOf(follower.log().toFile())
                                        .contains("does not reach the leader's peer port"));
                soon().await("it stops serving", () -> follower.words().role().isEmpty());
            }

            assertThat(leader.log()).content().contains("all servers need the same jute.maxbuffer");
            write(other, 1);
            raiseLimit(other);
            raiseLimit(leader);
            follower.awaitServing(soon());
            write(follower, 1);
            ReplicaChecker.awaitEqual(
                    ensemble.servers().stream().map(ServerProcess::words).toList(), soon());
        });
    }

    private static void raiseLimit(ServerProcess server) throws Exception {
        server.stop();
        Files.write(server.config(), List.of("jute.maxbuffer=8388608"), StandardOpenOption.APPEND);
        server.start();
        server.awaitServing(soon());
    }

    private static void write(ServerProcess server, int bytes) throws Exception {
        try (RawClient client = RawClient.openSession(server.address(), SESSION_MS)) {
            assertThat(client.call(Requests.setData(1, "/", "x".repeat(bytes)), soon())
                            .error())
                    .isZero();
        }
    }
}
