package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class LoopPulseTest {
    @Test
    void theBeginningOfAStopIsReportedUntilTheLoopRuns() {
        Queue<Runnable> tasks = new ArrayDeque<>();
        LoopPulse pulse = new LoopPulse(List.<Executor>of(Runnable::run, tasks::add), 1_000);

        for (int stop = 0; stop < 2; stop++) {
            assertThat(pulse.stoppedAt(1)).isEmpty();
            assertThat(pulse.stoppedAt(2)).hasValue(1);
            assertThat(pulse.stoppedAt(3)).hasValue(1);
            tasks.remove().run();
            assertThat(tasks).isEmpty();
        }
    }

    /** The timer can resume before the loops have read the pings that arrived meanwhile. */
    @Test
    void aSuspendedProcessCountsAsAStopOfItsLoops() {
        LoopPulse pulse = new LoopPulse(List.<Executor>of(Runnable::run), 1_000);
        long second = TimeUnit.SECONDS.toNanos(1);

        assertThat(pulse.stoppedAt(10 * second)).isEmpty();
        assertThat(pulse.stoppedAt(11 * second)).isEmpty();
        assertThat(pulse.stoppedAt(14 * second)).hasValue(11 * second);
        assertThat(pulse.stoppedAt(15 * second)).isEmpty();
    }
}
