package io.paddock.server.ensemble.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LogClockTest {
    private static final long BEGIN_MS = 1_800_000_000_000L;
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final int TICK_MS = 2_000;

    private long clockMs = BEGIN_MS;
    private long steadyMs;
    private boolean isConfirmed;
    private final LogClock log =
            new LogClock(() -> clockMs, () -> TimeUnit.MILLISECONDS.toNanos(steadyMs), TICK_MS, () -> isConfirmed);

    private void pass(long ms) {
        clockMs += ms;
        steadyMs += ms;
    }

    @Test
    void theLogTimeFollowsTheClock() {
        log.lead(BEGIN_MS - HOUR_MS);

        for (int i = 0; i < 10; i++) {
            assertThat(log.nowMs()).isEqualTo(clockMs);
            pass(777);
        }
    }

    @Test
    void theLogTimeAdvancesAfterALeaderWhoseClockWasAhead() {
        long ahead = BEGIN_MS + 2 * HOUR_MS;
        log.lead(ahead);

        assertThat(log.nowMs()).isEqualTo(ahead);
        pass(1);
        assertThat(log.nowMs()).isEqualTo(ahead + 1);
        pass(9_999);
        assertThat(log.nowMs()).isEqualTo(ahead + 9_000);
    }

    @Test
    void theClockCatchesUpWithALogThatIsAhead() {
        log.lead(BEGIN_MS + 2 * HOUR_MS);

        pass(19 * HOUR_MS);
        assertThat(log.nowMs()).isGreaterThan(clockMs);
        pass(HOUR_MS);
        assertThat(log.nowMs()).isEqualTo(clockMs);
        pass(HOUR_MS);
        assertThat(log.nowMs()).isEqualTo(clockMs);
    }

    @Test
    void withoutAConfirmedClockTheLogTimeNeverGoesBack() {
        log.lead(BEGIN_MS);
        pass(10_000);
        long before = log.nowMs();

        clockMs -= HOUR_MS;

        assertThat(log.nowMs()).isEqualTo(before);
        pass(100);
        assertThat(log.nowMs()).isEqualTo(before + 90);
    }

    @Test
    void theLogTimeGoesBackOnlyToAClockThatAnotherServerConfirms() {
        log.lead(BEGIN_MS + 8 * HOUR_MS);
        assertThat(log.nowMs()).isEqualTo(BEGIN_MS + 8 * HOUR_MS);

        isConfirmed = true;

        assertThat(log.nowMs()).isEqualTo(BEGIN_MS);
    }
}
