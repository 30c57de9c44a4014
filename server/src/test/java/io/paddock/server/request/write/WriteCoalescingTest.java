package io.paddock.server.request.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WriteCoalescingTest {

    private static final long TOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final WriteCoalescing gathering = new WriteCoalescing();
    private long now = 1;

    @Test
    void theFirstEntryIsNotDelayed() {
        assertThat(gathering.waitNanos(1, now)).isZero();
    }

    @Test
    void aLoneClientIsNotDelayed() {
        entry(100, 0);

        assertThat(gathering.waitNanos(100, now)).isZero();
    }

    @Test
    void aLoneClientThatWritesAgainBeforeItsEntryIsDoneIsNotDelayed() {
        gathering.left(100, now);
        gathering.answering(0);
        now += TOOK_NANOS;
        gathering.done(100, now);

        assertThat(gathering.waitNanos(100, now)).isZero();
    }

    @Test
    void aLoneClientThatAnotherServerAnsweredSoonerIsNotDelayed() {
        entry(1, 0);
        entry(1, 1);

        assertThat(gathering.waitNanos(1, now)).isZero();
    }

    @Test
    void theClientsOfARefusedEntryAreNotAwaited() {
        entry(1_000, 1_000);
        gathering.left(1_000, now);
        gathering.done(3_000, now + TOOK_NANOS);

        assertThat(gathering.waitNanos(2_599, now + TOOK_NANOS)).isPositive();
        assertThat(gathering.waitNanos(2_600, now + TOOK_NANOS)).isZero();
    }

    @Test
    void theNextEntryWaitsForMostOfTheAnsweredClients() {
        entry(1_000, 1_000);
        entry(1_000, 1_000);

        assertThat(gathering.waitNanos(1_000, now)).isEqualTo(2 * TOOK_NANOS);
        assertThat(gathering.waitNanos(1_299, now)).isEqualTo(2 * TOOK_NANOS);
        assertThat(gathering.waitNanos(1_300, now)).isZero();
    }

    @Test
    void theDelayIsAtMostTwiceTheTimeOfAnEntry() {
        entry(1_000, 0);

        assertThat(gathering.waitNanos(100, now + TOOK_NANOS)).isEqualTo(TOOK_NANOS);
        assertThat(gathering.waitNanos(100, now + 2 * TOOK_NANOS)).isZero();
        assertThat(gathering.waitNanos(100, now + 3 * TOOK_NANOS)).isZero();
    }

    @Test
    void theDelayHasAFixedMaximum() {
        gathering.left(1_000, now);
        now += TimeUnit.SECONDS.toNanos(5);
        gathering.done(0, now);

        assertThat(gathering.waitNanos(100, now)).isEqualTo(TimeUnit.MILLISECONDS.toNanos(10));
    }

    @Test
    void clientsThatDoNotReturnAreNotAwaitedTwice() {
        entry(1_000, 0);
        entry(100, 0);

        assertThat(gathering.waitNanos(100, now)).isZero();
    }

    @Test
    void theClockMayHaveAnyOrigin() {
        now = Long.MAX_VALUE - TOOK_NANOS;
        entry(1_000, 0);

        assertThat(gathering.waitNanos(100, now)).isEqualTo(2 * TOOK_NANOS);
    }

    @Test
    void waitingWritesAreEnoughOnceTheyAreMostOfAllWrites() {
        gathering.left(1_000, now);

        assertThat(gathering.isEnough(1_000)).isFalse();
        assertThat(gathering.isEnough(1_858)).isTrue();
    }

    @Test
    void clientsThatDoNotComeBackAreSeldomWaitedFor() {
        int waited = 0;
        for (int i = 0; i < 10_000; i++) {
            entry(1, 1);
            waited += gathering.waitNanos(1, now) > 0 ? 1 : 0;
        }
        assertThat(waited).isBetween(10, 200);
    }

    @Test
    void whenClientsComeBackTheyAreWaitedForAgain() {
        for (int i = 0; i < 10_000; i++) {
            entry(1, 1);
        }
        for (int i = 0; i < 300; i++) {
            entry(20, 0);
        }
        assertThat(gathering.waitNanos(12, now)).isPositive();
        assertThat(gathering.isEnough(12)).isFalse();

        entry(12, 0);
        assertThat(gathering.waitNanos(7, now)).as("after one in vain").isPositive();
    }

    /** One that was on its way for {@link #TOOK_NANOS}, and leaves so many waiting. */
    private void entry(int writes, int waiting) {
        gathering.left(writes, now);
        gathering.answering(waiting);
        now += TOOK_NANOS;
        gathering.done(waiting, now);
    }
}
