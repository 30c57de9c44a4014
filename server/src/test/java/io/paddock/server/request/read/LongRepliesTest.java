package io.paddock.server.request.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.process.LogRecorder;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class LongRepliesTest {

    private static final long SESSION = 7;
    private static final int LONG = 2_000_000;

    private final AtomicLong nanos = new AtomicLong(1);
    private final ServerStatistics statistics = new ServerStatistics();
    private final LongReplies replies = new LongReplies(statistics, nanos::get);

    /** A connection that ends when it gets this reply. */
    private void loseConnection(String path, int bytes) {
        loseConnection(SESSION, path, bytes);
    }

    private void loseConnection(long session, String path, int bytes) {
        LongReplies.OfConnection connection = replies.new OfConnection();
        assertThat(connection.mayReceive(session, path, bytes)).isTrue();
        connection.lost(session, "10.0.0.7");
    }

    private boolean mayReceive(long session, int bytes) {
        return replies.new OfConnection().mayReceive(session, "/big", bytes);
    }

    @Test
    void aClientThatLosesItsConnectionTwiceGetsNoReplyOfThatLength() {
        loseConnection("/big", LONG);
        loseConnection("/big", LONG);

        assertThat(mayReceive(SESSION, LONG)).isFalse();
        assertThat(mayReceive(SESSION, LONG - 1)).isTrue();
        assertThat(mayReceive(SESSION + 1, LONG)).isTrue();
    }

    @Test
    void aClientGetsTheLongReplyAgainAfterSomeMinutes() {
        loseConnection("/big", LONG);
        loseConnection("/big", LONG);

        nanos.addAndGet(LongReplies.MEMORY_NANOS - 1);
        assertThat(mayReceive(SESSION, LONG)).isFalse();
        nanos.addAndGet(1);
        assertThat(mayReceive(SESSION, LONG)).isTrue();
    }

    @Test
    void aConnectionThatEndsLongAfterAReplyDoesNotCountAsALoss() {
        for (int i = 0; i < 5; i++) {
            LongReplies.OfConnection connection = replies.new OfConnection();
            assertThat(connection.mayReceive(SESSION, "/big", LONG)).isTrue();
            nanos.addAndGet(LongReplies.REACTION_NANOS + 1);
            connection.lost(SESSION, "10.0.0.7");
        }

        assertThat(statistics.counted(Counter.LONG_REPLIES_REJECTED)).isZero();
    }

    @Test
    void aClientThatGetsALongReplyHasAHigherLimit() {
        loseConnection("/big", LONG);
        LongReplies.OfConnection connection = replies.new OfConnection();
        connection.mayReceive(SESSION, "/big", LONG);
        nanos.addAndGet(LongReplies.REACTION_NANOS + 1);
        connection.mayReceive(SESSION, "/big", LONG);

        loseConnection("/big", LONG);

        assertThat(mayReceive(SESSION, LONG)).isTrue();
    }

    @Test
    void theLongestOfSeveralRepliesAtOnceIsTheOneThatWasTooLong() {
        for (int i = 0; i < 2; i++) {
            LongReplies.OfConnection connection = replies.new OfConnection();
            connection.mayReceive(SESSION, "/big", LONG);
            connection.mayReceive(SESSION, "/bigger", LONG + 1);
            connection.mayReceive(SESSION, "/big", LONG);
            connection.lost(SESSION, "10.0.0.7");
        }

        assertThat(mayReceive(SESSION, LONG)).isTrue();
        assertThat(mayReceive(SESSION, LONG + 1)).isFalse();
    }

    @Test
    void shortRepliesAreNotRecorded() {
        for (int i = 0; i < 3; i++) {
            loseConnection("/small", 1_000_000);
        }

        assertThat(statistics.counted(Counter.LONG_REPLIES_REJECTED)).isZero();
    }

    @Test
    void eachPathIsLoggedOnceAnHourAndEachLossCounted() {
        try (LogRecorder log = LogRecorder.of(LongReplies.class)) {
            loseConnection("/big", LONG);
            nanos.addAndGet(LongReplies.PAUSE_NANOS - 1);
            loseConnection("/big", LONG);
            loseConnection(SESSION + 1, "/other", LONG);

            assertThat(log.texts())
                    .satisfiesExactly(
                            first -> assertThat(first)
                                    .startsWith(
                                            "client 10.0.0.7 closed its connection when it got a reply of 2000088 bytes")
                                    .contains("/big")
                                    .endsWith("raise jute.maxbuffer in the client"),
                            second -> assertThat(second).contains("/other"));
        }
        assertThat(statistics.counted(Counter.LONG_REPLIES_REJECTED)).isEqualTo(3);
    }
}
