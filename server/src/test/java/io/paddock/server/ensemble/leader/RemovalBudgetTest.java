package io.paddock.server.ensemble.leader;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code znode.container.maxPerMinute} and {@code znode.container.checkIntervalMs} go together. */
final class RemovalBudgetTest {

    @ParameterizedTest
    @CsvSource({"10000,60000,10000", "10000,6000,1001", "10000,3600000,10000", "1,60000,1"})
    void eachIntervalGetsItsShareOfTheRemovalsPerMinute(int perMinute, long sinceMs, int expected) {
        assertThat(new RemovalBudget(perMinute).after(sinceMs)).isEqualTo(expected);
    }

    @Test
    void theLimitPerMinuteHoldsHoweverShortTheInterval() {
        RemovalBudget budget = new RemovalBudget(10);

        int removed = 0;
        for (int i = 0; i < 60_000 / 250; i++) {
            for (int left = budget.after(250); left > 0; left--) {
                budget.spend();
                removed++;
            }
        }

        assertThat(removed).isBetween(10, 11);
    }
}
