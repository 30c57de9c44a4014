package io.paddock.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecentQuantilesTest {
    private static final long MINUTE = RecentQuantiles.WINDOW_NANOS / 10;

    private final Quantiles all = new Quantiles();
    private final RecentQuantiles recent = new RecentQuantiles(all);

    @Test
    void valuesOlderThanTheWindowAreIgnored() {
        add(100, 50);
        assertThat(median(0)).isEqualTo(50);

        add(10, 5);

        assertThat(median(MINUTE)).as("most are still those of the beginning").isEqualTo(50);
        assertThat(median(10 * MINUTE))
                .as("those were counted before the look at 0")
                .isEqualTo(5);
        assertThat(median(30 * MINUTE)).as("nothing came since").isZero();
    }

    @Test
    void frequentQueriesKeepTheWindowAtItsLength() {
        for (long second = 0; second < 3600; second++) {
            add(1, second < 1800 ? 60 : 7);
            assertThat(median(second * MINUTE / 60)).isIn(7L, 60L);
        }

        assertThat(median(60 * MINUTE)).isEqualTo(7);
        assertThat(sum(60 * MINUTE)).isBetween(599L, 660L);
    }

    @Test
    void onlyValuesSinceTheLastResetCount() {
        add(100, 50);
        median(0);
        all.reset();
        add(101, 50);
        add(3, 9);

        assertThat(median(11 * MINUTE)).isEqualTo(50);
        assertThat(sum(11 * MINUTE)).isEqualTo(104);
    }

    private void add(int times, long value) {
        for (int i = 0; i < times; i++) {
            all.add(value);
        }
    }

    private long median(long nowNanos) {
        return Quantiles.at(0.5, recent.counts(nowNanos));
    }

    private long sum(long nowNanos) {
        long sum = 0;
        for (long count : recent.counts(nowNanos)) {
            sum += count;
        }
        return sum;
    }
}
