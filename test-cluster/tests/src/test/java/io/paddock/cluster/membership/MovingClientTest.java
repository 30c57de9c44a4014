package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.KindsUnderTest;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.DataReply;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Requests;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A client loses its connection right after a write and moves to the next server, which has no clients and may not have
 * applied that write yet.
 */
final class MovingClientTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int TIMEOUT_MS = 30_000;
    private static final int MOVES = 60;

    @RegisterExtension
    private static final EnsembleExtension RUNNING = new EnsembleExtension(
            EnsembleSettings.of(KindsUnderTest.first(), 3).embedded().withSteadyLeader());

    @Test
    void theNextServerAcceptsAClientRightAfterItsWrite() throws Exception {
        List<ServerProcess> servers = RUNNING.ensemble().servers();
        RawClient client = RawClient.openSession(servers.get(0).address(), TIMEOUT_MS);
        HandshakeReply session = client.session();
        for (int move = 1; move <= MOVES; move++) {
            Received.Reply written = client.call(Requests.setData(move, "/", "x" + move), Deadline.in(TIMEOUT));
            client.close();

            client = RawClient.connect(servers.get(move % servers.size()).address());
            Optional<HandshakeReply> reply =
                    client.handshake(Handshake.forSession(session, TIMEOUT_MS, written.zxid()), Deadline.in(TIMEOUT));

            assertThat(reply.filter(HandshakeReply::isAccepted))
                    .as("move %d", move)
                    .isPresent();
            Received.Reply read = client.call(Requests.getData(move, "/"), Deadline.in(TIMEOUT));
            assertThat(DataReply.of(read).data()).isEqualTo("x" + move);
        }
        client.close();
    }
}
