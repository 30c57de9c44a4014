package io.paddock.raft.append;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class DelayedCommitNoticeTest {

    /** The values of {@link System#nanoTime} may be negative and pass zero. */
    private static final long BEGIN = -1_000_000;

    private final DelayedCommitNotice held = new DelayedCommitNotice();

    @Test
    void repeatedQueriesDoNotExtendTheDelayOfACommitNotification() {
        assertThat(held.holds(7, 3, BEGIN)).isTrue();
        assertThat(held.holds(7, 3, at(2))).isTrue();
        assertThat(held.leftMs(at(2))).isEqualTo(1);

        assertThat(held.holds(7, 3, at(3))).isFalse();
        assertThat(held.isHolding()).isFalse();
    }

    @Test
    void aNewerCommitStartsANewDelay() {
        held.holds(7, 3, BEGIN);

        assertThat(held.holds(8, 3, at(3))).isTrue();
        assertThat(held.endNanos()).isEqualTo(at(6));
    }

    @Test
    void theDelayShrinksWhenAFollowerGetsClients() {
        held.holds(7, 20, BEGIN);

        assertThat(held.holds(7, 3, at(1))).isTrue();
        assertThat(held.endNanos()).isEqualTo(at(4));
        assertThat(held.holds(7, 0, at(2))).isFalse();
    }

    private static long at(long ms) {
        return BEGIN + TimeUnit.MILLISECONDS.toNanos(ms);
    }
}
