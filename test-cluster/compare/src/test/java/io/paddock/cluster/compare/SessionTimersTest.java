package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.Handshake;
import io.paddock.cluster.wire.HandshakeReply;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Detail 10 in the numbering of the golden scripts. It is a test of its own because no script can express its waiting
 * times.
 */
@Tag("timed")
final class SessionTimersTest {
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration UNTIL_KILL = Duration.ofSeconds(10);
    private static final String SIGN = "/sign";
    private static final int EPHEMERAL = 1;
    private static final int NO_NODE = -101;

    @Test
    void aNewLeaderGivesTheSessionsOfAFailedServerTheirWholeTimeoutAgain() throws IOException, InterruptedException {
        assertThatTheTimeoutRestarts(ServerKind.PADDOCK);
    }

    @Test
    @Tag("surface")
    @Tag("release")
    void zooKeepersNewLeaderDoesTheSame() throws IOException, InterruptedException {
        assertThatTheTimeoutRestarts(ServerKind.ZOOKEEPER);
    }

    /**
     * The leader dies after 10 s of the session's 15 s. Without a new timeout, the session would be gone after 19 s. With
     * one, it lasts until at least 25 s.
     */
    private static void assertThatTheTimeoutRestarts(ServerKind kind) throws IOException, InterruptedException {
        try (LocalEnsemble ensemble = LocalEnsemble.start(Contestant.settings(kind, 3))) {
            ServerProcess oldLeader = ensemble.awaitLeader(WAIT_LIMIT);
            HandshakeReply session = abandonedSession(oldLeader);
            Deadline kill = Deadline.in(UNTIL_KILL);
            Deadline over = Deadline.in(TIMEOUT.plusMillis(2L * Contestant.TICK_MS));

            soon().await("two thirds of the timeout have passed", kill::hasPassed);
            oldLeader.kill9();
            ServerProcess newLeader = ensemble.awaitLeader(WAIT_LIMIT);
            soon().await("for the old leader the session would be over", over::hasPassed);

            try (RawClient other = RawClient.openSession(newLeader.address(), (int) WAIT_LIMIT.toMillis())) {
                assertThat(isGone(other)).as("its ephemeral is gone").isFalse();
                assertThat(isAccepted(session, newLeader)).as("it is accepted").isTrue();
                soon().await("the session is over in the end", () -> isGone(other));
            }
        }
    }

    private static HandshakeReply abandonedSession(ServerProcess server) throws IOException, InterruptedException {
        try (RawClient client = RawClient.openSession(server.address(), (int) TIMEOUT.toMillis())) {
            assertThat(client.call(Requests.create(1, SIGN, "", EPHEMERAL), soon())
                            .error())
                    .isZero();
            return client.session();
        }
    }

    private static boolean isAccepted(HandshakeReply session, ServerProcess server)
            throws IOException, InterruptedException {
        try (RawClient again = RawClient.connect(server.address())) {
            Optional<HandshakeReply> reply =
                    again.handshake(Handshake.forSession(session, Contestant.TIMEOUT_MIN_MS, 0), soon());
            return reply.map(HandshakeReply::sessionId).equals(Optional.of(session.sessionId()));
        }
    }

    private static boolean isGone(RawClient client) throws InterruptedException {
        try {
            return client.call(Requests.exists(1, SIGN), soon()).error() == NO_NODE;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static Deadline soon() {
        return Deadline.in(WAIT_LIMIT);
    }
}
