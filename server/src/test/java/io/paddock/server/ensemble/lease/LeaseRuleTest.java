package io.paddock.server.ensemble.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.ensemble.lease.LeaseRule.Standing;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LeaseRuleTest {
    private static final LeaseRule USUAL = new LeaseRule(2_000, 10_000);

    @Test
    void theMarginsHoldForAnySettings() {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        for (int i = 0; i < 10_000; i++) {
            long tickMs = 1L + random.nextInt(1 << random.nextInt(17));
            LeaseRule rule = new LeaseRule(tickMs, tickMs * (1 + random.nextInt(1 << random.nextInt(11))));
            int timeoutMs = 1 + random.nextInt(1 << random.nextInt(31));
            long graceMs = rule.graceMs(timeoutMs);
            String name = "seed " + seed + ", " + rule + ", timeout " + timeoutMs;

            assertThat(graceMs - rule.lapseMs(timeoutMs) - rule.stepMs())
                    .as(name)
                    .isGreaterThanOrEqualTo(timeoutMs / 3);
            assertThat(graceMs - rule.holdMs(timeoutMs) - timeoutMs * 2L / 3)
                    .as(name)
                    .isGreaterThanOrEqualTo(timeoutMs / 6);
            assertThat(rule.holdMs(timeoutMs)).as(name).isBetween(rule.stepMs() * 5 / 4, rule.lapseMs(timeoutMs));
        }
    }

    @Test
    void aClientIsServedThenHeldAndThenDisconnected() {
        assertThat(USUAL.standing(12_000, 4_000, 4_000)).isEqualTo(Standing.SERVED);
        assertThat(USUAL.standing(12_000, 4_001, 4_001)).isEqualTo(Standing.HELD);
        assertThat(USUAL.standing(12_000, 8_000, 8_000)).isEqualTo(Standing.HELD);
        assertThat(USUAL.standing(12_000, 8_001, 8_001)).isEqualTo(Standing.LAPSED);
    }

    @Test
    void noSessionOutlastsTheSyncLimit() {
        assertThat(USUAL.standing(LeaseRule.ANY_TIMEOUT, 10_000, 0)).isEqualTo(Standing.SERVED);
        assertThat(USUAL.standing(LeaseRule.ANY_TIMEOUT, 10_001, 0)).isEqualTo(Standing.LAPSED);
    }

    @Test
    void aServerThatDoesNotApplyServesNobodyAlthoughItsLeaseIsNew() {
        assertThat(USUAL.standing(4_000, 0, 10_000)).isEqualTo(Standing.SERVED);
        assertThat(USUAL.standing(LeaseRule.ANY_TIMEOUT, 0, 10_001)).isEqualTo(Standing.LAPSED);
    }
}
