package io.paddock.cluster.compare.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.compare.scenario.LoadMeter.CpuTicks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("short")
@Tag("surface")
final class LoadMeterTest {
    @Test
    void stolenTimeIsBusyAndWaitingForADiskIsIdle() {
        CpuTicks before = CpuTicks.parse("cpu  100 0 0 100 0 0 0 0 0 0");

        assertThat(CpuTicks.parse("cpu  140 0 10 120 10 0 0 20 40 0").busyPercentSince(before))
                .isEqualTo(70);
    }
}
