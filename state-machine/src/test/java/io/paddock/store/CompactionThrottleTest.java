package io.paddock.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class CompactionThrottleTest {

    private static final long MIB = 1L << 20;

    private final CompactionThrottle pace = new CompactionThrottle(0);

    private long afterWriting(long bytes, int files, long nowMs) {
        return pace.afterWriting(bytes, files, TimeUnit.MILLISECONDS.toNanos(nowMs));
    }

    @Test
    void compactionIsSlowWhileFewFilesWait() {
        assertThat(afterWriting(1000, 3, 2000)).isEqualTo(CompactionThrottle.SLOWEST);
    }

    @Test
    void compactionGetsFasterWithTheRateOfWrites() {
        assertThat(afterWriting(5 * MIB, 3, 500)).as("too early to measure").isEqualTo(CompactionThrottle.SLOWEST);
        assertThat(afterWriting(5 * MIB, 3, 1000)).isEqualTo(160 * MIB);
        assertThat(afterWriting(MIB, 3, 1500)).as("as before").isEqualTo(160 * MIB);
        assertThat(afterWriting(11 * MIB, 3, 3000)).isEqualTo(96 * MIB);
        assertThat(afterWriting(3 * MIB, 3, 4000)).as("little").isEqualTo(CompactionThrottle.SLOWEST);
    }

    @Test
    void theRateOfCompactionHasAMaximum() {
        assertThat(afterWriting(1 << 30, 3, 1000)).isEqualTo(CompactionThrottle.FASTEST);
    }

    @Test
    void compactionRunsAtFullSpeedWhenManyFilesWait() {
        assertThat(afterWriting(1000, 19, 2000)).isEqualTo(CompactionThrottle.SLOWEST);
        assertThat(afterWriting(1000, 20, 2001)).isEqualTo(CompactionThrottle.FASTEST);
        assertThat(afterWriting(1000, 4, 2002)).isEqualTo(CompactionThrottle.SLOWEST);
    }
}
