package io.paddock.raft.adversary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that the simulator finds the bugs that are planted by reverting a {@link Safeguard}. */
@Tag("long")
// Simulator bounds each JVM.
@Timeout(value = 2, unit = TimeUnit.HOURS)
final class RevertedSafeguardsTest {

    /** It ignores {@code paddock.seed}: other seeds could only miss a planted bug, and reveal no real one. */
    private static final long FIRST_SEED = 1;

    /** The search for a reverted safeguard ends with the first violation, usually within five runs. */
    private static final int RUNS_PER_SAFEGUARD_MAX = 100;

    @Test
    void theSimulatorNoticesEachRevertedSafeguard() throws IOException, InterruptedException {
        List<String> names = Safeguard.ALL.stream().map(Safeguard::name).toList();
        List<String> arguments =
                new ArrayList<>(List.of(Long.toString(FIRST_SEED), Integer.toString(RUNS_PER_SAFEGUARD_MAX)));
        arguments.addAll(names);

        Simulator.Output output = Simulator.simulate(Simulator.directory("adversary-reverted"), List.of(), arguments);

        assertThat(output.status()).as("exit status of the simulator").isZero();
        assertThat(output.after(Adversary.FOUND)).containsExactlyElementsOf(names);
    }
}
