package io.paddock.server.request.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.process.LogRecorder;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class LongRepliesTest {

    private static final int LONG = 2_000_000;

    private final AtomicLong nanos = new AtomicLong(1);
    private final ServerStatistics statistics = new ServerStatistics();
    private final LongReplies replies = new LongReplies(statistics, nanos::get);

    /** A connection that ends when it gets this reply. */
    private void loseConnection(String path, int bytes) {
        LongReplies.OfConnection connection = replies.new OfConnection();
        connection.sent(path, bytes);
        connection.lost("10.0.0.7");
    }

    @Test
    void aConnectionThatEndsLongAfterAReplyDoesNotCountAsALoss() {
        for (int i = 0; i < 5; i++) {
            LongReplies.OfConnection connection = replies.new OfConnection();
            connection.sent("/big", LONG);
            nanos.addAndGet(LongReplies.REACTION_NANOS + 1);
            connection.lost("10.0.0.7");
        }

        assertThat(statistics.counted(Counter.LONG_REPLIES_REJECTED)).isZero();
    }

    @Test
    void theLongestOfSeveralRepliesAtOnceIsTheOneThatWasTooLong() {
        try (LogRecorder log = LogRecorder.of(LongReplies.class)) {
            LongReplies.OfConnection connection = replies.new OfConnection();
            connection.sent("/big", LONG);
            connection.sent("/bigger", LONG + 1);
            connection.sent("/big", LONG);

            connection.lost("10.0.0.7");

            assertThat(log.texts()).singleElement().asString().contains("/bigger");
        }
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
            loseConnection("/other", LONG);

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
