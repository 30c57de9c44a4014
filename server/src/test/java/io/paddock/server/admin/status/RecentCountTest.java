package io.paddock.server.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RecentCountTest {
    private final AtomicLong counter = new AtomicLong();
    private final RecentCount recent = new RecentCount(counter::get, Duration.ofNanos(10));

    @Test
    void aRiseCountsForThePeriodAndAResetDoesNot() {
        assertThat(recent.hasRisen(0)).isFalse();

        counter.set(5);
        assertThat(recent.hasRisen(1)).isTrue();
        assertThat(recent.hasRisen(10)).isTrue();
        assertThat(recent.hasRisen(11)).isFalse();

        counter.set(0);
        assertThat(recent.hasRisen(12)).isFalse();
    }
}
