package io.paddock.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class FloodsTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final Flood READS = new Flood(Flood.Cause.REQUESTS, "shop");

    private final Floods floods = new Floods();

    @Test
    void burstsAreNoFloodHoweverOftenTheyRecur() {
        for (long burst = 0; burst < 100 * SECOND; burst += 10 * SECOND) {
            for (long time = 0; time < 5 * SECOND; time += SECOND / 100) {
                floods.note(READS, burst + time);
            }
        }

        assertThat(floods.recent(100 * SECOND)).isEmpty();
    }

    @Test
    void tenSecondsAreAFloodForFiveMinutesAlthoughBurstsFollow() {
        for (int second = 1; second <= 10; second++) {
            floods.note(READS, second * SECOND);
        }
        floods.note(READS, 200 * SECOND);

        assertThat(floods.recent(309 * SECOND)).containsExactly(READS);
        assertThat(floods.recent(310 * SECOND)).isEmpty();
    }

    @Test
    void onePauseOfAWriterIsAFlood() {
        Flood writes = new Flood(Flood.Cause.WRITES, "");

        floods.note(writes, 0);

        assertThat(floods.recent(0)).containsExactly(writes);
    }
}
