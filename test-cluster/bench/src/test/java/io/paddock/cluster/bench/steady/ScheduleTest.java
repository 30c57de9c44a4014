package io.paddock.cluster.bench.steady;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
final class ScheduleTest {
    private final List<Long> due = new ArrayList<>();
    private final List<Long> sent = new ArrayList<>();
    private long nowNanos;

    @Test
    void stepsAfterAStallKeepTheirScheduledTimes() throws InterruptedException {
        Schedule schedule = new Schedule(1_000_000, () -> nowNanos, nanos -> nowNanos += nowNanos == 0 ? 3500 : nanos);

        schedule.run(step -> step < 5, (step, dueNanos) -> note(dueNanos));

        assertThat(due).containsExactly(0L, 1000L, 2000L, 3000L, 4000L);
        assertThat(sent).containsExactly(0L, 3500L, 3500L, 3500L, 4000L);
    }

    @Test
    void aPauseThatEndsEarlyDoesNotRunAStepEarly() throws InterruptedException {
        Schedule schedule = new Schedule(400, () -> nowNanos, nanos -> nowNanos += (nanos + 1) / 2);

        schedule.run(step -> step < schedule.stepsIn(Duration.ofMillis(1500)), (step, dueNanos) -> note(dueNanos));

        assertThat(sent).hasSize(600).isEqualTo(due).endsWith(1_497_500_000L);
    }

    private void note(long dueNanos) {
        due.add(dueNanos);
        sent.add(nowNanos);
    }
}
