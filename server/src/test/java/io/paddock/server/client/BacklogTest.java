package io.paddock.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BacklogTest {
    private final Backlog backlog = new Backlog(0);

    @ParameterizedTest
    @ValueSource(longs = {600, 1000, 2000})
    void aClientThatPollsInBatchesIsNeverReported(long periodMs) {
        assertThat(reportsOf(LongStream.range(0, 60_000).filter(ms -> ms % periodMs < 20)))
                .isEmpty();
    }

    @Test
    void aClientThatSendsOneBatchAfterAnotherIsReportedEachSecond() {
        assertThat(reportsOf(LongStream.range(0, 3500).filter(ms -> ms % 200 < 20)))
                .containsExactly(1000, 2000, 3000);
    }

    private long[] reportsOf(LongStream turnsMs) {
        return turnsMs.filter(ms -> backlog.note(TimeUnit.MILLISECONDS.toNanos(ms)))
                .toArray();
    }
}
