package io.paddock.server.ensemble.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.command.ClusterMetadata;
import io.paddock.command.ClusterMetadata.RestoreOutcome;
import io.paddock.command.EnsembleFormat;
import io.paddock.command.Setback;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LogClockTest {
    private static final long BEGIN_MS = 1_800_000_000_000L;
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final int TICK_MS = 2_000;

    private long clockMs = BEGIN_MS;
    private long steadyMs;
    private boolean isConfirmed;
    private Setback setback = Setback.NONE;
    private RestoreOutcome restore = new RestoreOutcome(-1, false);
    private long logMs;
    private LogClock log = newClock();

    private LogClock newClock() {
        return new LogClock(
                () -> clockMs,
                () -> TimeUnit.MILLISECONDS.toNanos(steadyMs),
                TICK_MS,
                () -> isConfirmed,
                () -> new ClusterMetadata(EnsembleFormat.CURRENT, EnsembleFormat.CURRENT, 1, restore, 0, setback));
    }

    /** Applies an entry, and returns its time. */
    private long write() {
        long nextMs = Setback.timeAfter(logMs, log.nowMs(), EnsembleFormat.CURRENT);
        setback = setback.after(logMs, nextMs);
        logMs = nextMs;
        return logMs;
    }

    private void restart() {
        log = newClock();
        log.lead(logMs);
    }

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

    @Test
    void theLogTimeGoesBackOnlyToAClockThatAnotherServerConfirms() {
        log.lead(BEGIN_MS + 8 * HOUR_MS);
        assertThat(log.nowMs()).isEqualTo(BEGIN_MS + 8 * HOUR_MS);

        isConfirmed = true;

        assertThat(log.nowMs()).isEqualTo(BEGIN_MS);
    }

    /** One period with a wrong clock, which is set and corrected at a restart or under a running leader. */
    @Test
    void afterAWrongClockNewTimesAreCorrectAndNoZnodeIsTooOld() {
        isConfirmed = true;
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        for (int round = 0; round < 500; round++) {
            String name = "seed " + seed + ", round " + round;
            setback = Setback.NONE;
            logMs = 0;
            restart();
            List<long[]> writes = new ArrayList<>();
            long errorMs = (random.nextBoolean() ? 1 : -1) * HOUR_MS * (1 + random.nextInt(10_000));
            for (long changeMs : List.of(errorMs, -errorMs, 0L)) {
                for (int i = 0; i < 5; i++) {
                    writes.add(new long[] {write(), steadyMs});
                    pass(random.nextInt(60_000));
                }
                clockMs += changeMs;
                if (random.nextBoolean()) {
                    restart();
                }
            }
            long correctedMs = steadyMs;
            pass(HOUR_MS / 2);

            assertThat(write()).as(name).isEqualTo(clockMs);
            for (long[] written : writes) {
                assertThat(log.ageMs(written[0])).as(name).isBetween(steadyMs - correctedMs, steadyMs - written[1]);
            }
        }
    }

    @Test
    void aZnodeFromABackupWhoseClockWasAheadIsNoOlderThanTheRestore() {
        log.lead(BEGIN_MS);
        pass(24 * HOUR_MS);
        long restoredMs = clockMs + HOUR_MS;

        restore = new RestoreOutcome(1, true);

        assertThat(log.ageMs(restoredMs)).isZero();
        pass(5_000);
        assertThat(log.ageMs(restoredMs)).isEqualTo(5_000);
    }

    /** Nobody knows how long the servers were down. */
    @Test
    void theAgeOfAZnodeIncludesTheTimeBeforeThisServerLed() {
        log.lead(BEGIN_MS - HOUR_MS);

        assertThat(log.ageMs(BEGIN_MS - HOUR_MS)).isEqualTo(HOUR_MS);
    }
}
