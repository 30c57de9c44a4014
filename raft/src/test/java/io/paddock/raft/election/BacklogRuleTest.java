package io.paddock.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.election.BacklogRule.View;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

final class BacklogRuleTest {
    private static final long LIMIT_MS = 1_600;
    private static final long STEP_MS = 100;
    private static final long NEVER = -1;

    private final BacklogRule rule = new BacklogRule();

    @Test
    void aDiskMayBeLateButNotStall() {
        assertThat(exceededAfter(at -> new View(true, 1_000 + at, at, 1_000 + at, false)))
                .isEqualTo(NEVER);
        assertThat(exceededAfter(at -> new View(true, 999_008, 999_007, 999_008, false)))
                .isEqualTo(LIMIT_MS);
    }

    @Test
    void aDiskThatMovesButFallsBehindCannotKeepUp() {
        assertThat(exceededAfter(at -> new View(false, at, at / 2, at, false))).isBetween(2 * LIMIT_MS, 3 * LIMIT_MS);
    }

    @Test
    void withoutAQuorumAheadWritesOnlySlowDown() {
        assertThat(exceededAfter(at -> new View(true, 7 + at, 7, 7, true))).isEqualTo(NEVER);
    }

    @Test
    void aDiskGetsTwiceTheTimeThatTheQuorumTook() {
        assertThat(exceededAfter(at -> new View(true, 8, 7, at < 5_000 ? 7 : 8, false)))
                .isEqualTo(15_000 + LIMIT_MS);
    }

    @Test
    void aLeaderWithALargeBacklogResignsSoonAndServesAgainWhenThatIsSmall() {
        assertThat(exceededAfter(at -> new View(true, 20, 7, 20, true)))
                .isLessThanOrEqualTo(BacklogRule.LARGE_MS)
                .isPositive();

        assertThat(rule.look(new View(false, 20, 8, 20, true), STEP_MS, 2 * LIMIT_MS))
                .isTrue();
        assertThat(rule.look(new View(false, 20, 19, 20, false), STEP_MS, 2 * LIMIT_MS))
                .isFalse();
    }

    private long exceededAfter(LongFunction<View> views) {
        for (long at = 0; at <= 600_000; at += STEP_MS) {
            if (rule.look(views.apply(at), STEP_MS, LIMIT_MS)) {
                return at;
            }
        }
        return NEVER;
    }
}
