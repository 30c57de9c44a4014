package io.paddock.cluster.bench.special;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.bench.steady.SteadyPlan;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
final class LargeTreeTest {
    @Test
    void aSampleWithTheValueOfAnotherZnodeFails() {
        SteadyPlan plan = new SteadyPlan(Duration.ZERO, Duration.ZERO, Duration.ZERO, 1, 10, 64, false);
        LargeTree tree = new LargeTree(plan, System.err);

        assertThatThrownBy(() -> tree.verify(3, tree.value(4), 0)).hasMessageContaining("/p3/leaf-3 has a wrong value");
    }
}
