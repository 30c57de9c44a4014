package io.paddock.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WriteDelayTest {

    @Test
    void theSizeComesFromTheLineOfTheFirstLevel() {
        String levels = "Level Files Size(MB)\n--------------------\n  0       30     1264\n  1        0        0\n";

        assertThat(WriteDelay.of(levels, 7)).isEqualTo(new WriteDelay(1264, 7));
    }

    @Test
    void nobodyWaitsBeforeCompactionRunsAtFullSpeed() {
        for (int mib = 0; mib < 1024; mib++) {
            WriteDelay delay = new WriteDelay(mib, 0);
            assertThat(delay.isNear() || delay.msPerByte(0) == 0)
                    .as("%d MiB", mib)
                    .isTrue();
        }
    }

    @Test
    void anOldMeasurementDelaysNobody() {
        WriteDelay delay = new WriteDelay(400, 0);

        assertThat(delay.msPerByte(TimeUnit.SECONDS.toNanos(3))).isPositive();
        assertThat(delay.msPerByte(TimeUnit.SECONDS.toNanos(6))).isZero();
    }

    @Test
    void aSmallWriteWaitsBrieflyWithAnyBacklog() {
        assertThat(1000 * new WriteDelay(100_000, 0).msPerByte(0)).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 12, 30})
    void aFloodLeavesCompactionAMinuteBeforeOneGibWaits(int writers) {
        double elapsedMs = 0;
        for (int mib = 0; mib < 1024; mib++) {
            elapsedMs += new WriteDelay(mib, 0).msPerByte(0) * (1 << 20) / writers;
        }

        assertThat((long) elapsedMs).isGreaterThan(TimeUnit.MINUTES.toMillis(1));
    }
}
