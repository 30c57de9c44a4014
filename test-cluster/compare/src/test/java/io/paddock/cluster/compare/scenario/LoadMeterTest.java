package io.paddock.cluster.compare.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.compare.scenario.LoadMeter.CpuTicks;
import java.util.List;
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

    @Test
    void onlyTheCpusThatTheProcessMayUseCount() {
        List<String> stat = List.of("cpu  90 0 0 110 0 0 0 0", "cpu0 0 0 0 100 0 0 0 0", "cpu1 90 0 0 10 0 0 0 0");

        assertThat(CpuTicks.ofAllowed(stat, "Cpus_allowed:\t00,00000002\n")).isEqualTo(new CpuTicks(90, 100));
        assertThat(CpuTicks.ofAllowed(stat, "")).isEqualTo(new CpuTicks(90, 200));
    }
}
