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
    private final LogClock log = new LogClock(() -> clockMs, () -> TimeUnit.MILLISECONDS.toNanos(steadyMs), TICK_MS);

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
        assertThat(log.ageMs(ahead)).isEqualTo(9_000);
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
    void theLogTimeNeverGoesBack() {
        log.lead(BEGIN_MS);
        pass(10_000);
        long before = log.nowMs();

        clockMs -= HOUR_MS;

        assertThat(log.nowMs()).isEqualTo(before);
        pass(100);
        assertThat(log.nowMs()).isEqualTo(before + 90);
    }

    @Test
    void aLeapOfTheClockMakesNoZnodeOlder() {
        log.lead(BEGIN_MS);
        long old = log.nowMs();
        pass(5_000);

        clockMs += 2 * HOUR_MS;
        long young = log.nowMs();
        pass(1_000);

        assertThat(young).isEqualTo(BEGIN_MS + 5_000 + 2 * HOUR_MS);
        assertThat(log.ageMs(old)).isEqualTo(6_000);
        assertThat(log.ageMs(young)).isEqualTo(1_000);
    }

    @Test
    void manyLeapsOfTheClockDoNotChangeTheAgeOfAZnode() {
        log.lead(BEGIN_MS);
        long old = log.nowMs();

        for (int i = 0; i < 100; i++) {
            pass(10);
            clockMs += HOUR_MS;
            log.nowMs();
        }

        assertThat(log.ageMs(old)).isEqualTo(1_000);
    }

    /** Nobody knows how long the servers were down. */
    @Test
    void theAgeOfAZnodeIncludesTheTimeBeforeThisServerLed() {
        log.lead(BEGIN_MS - HOUR_MS);

        assertThat(log.ageMs(BEGIN_MS - HOUR_MS)).isEqualTo(HOUR_MS);
    }
}
