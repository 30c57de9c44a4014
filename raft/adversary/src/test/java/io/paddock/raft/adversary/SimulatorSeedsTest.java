package io.paddock.raft.adversary;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.raft.adversary.Totals.Sum;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that a seed repeats its run, and tries the seeds that follow from the sources. */
@Tag("long")
// Simulator bounds each JVM.
@Timeout(value = 2, unit = TimeUnit.HOURS)
final class SimulatorSeedsTest {

    private static final int RUNS = 15;

    private final long seed = Long.getLong("paddock.seed", 1);

    /** These runs are too few for statistics. All leave a witness, so that nearly all check every property. */
    @Test
    void theSeedsOfTheseSourcesRevealNoViolation() throws IOException, InterruptedException {
        long first = SourceSeed.first(Path.of("..", ".."), seed, RUNS);

        Totals totals = Simulator.search("adversary-sources", first, RUNS, 0);

        assertThat(totals.of(Sum.RUNS)).isEqualTo(RUNS);
    }

    @Test
    void aRunDependsOnlyOnItsSeed() throws IOException, InterruptedException {
        Path directory = Simulator.directory("adversary-repeated");

        Simulator.Output all = Simulator.simulate(directory, List.of(), List.of(Long.toString(seed), "6"));
        Simulator.Output last = Simulator.simulate(directory, List.of(), List.of(Long.toString(seed + 2), "4"));

        assertThat(last.after(Adversary.FINGERPRINT))
                .isEqualTo(all.after(Adversary.FINGERPRINT).subList(2, 6));
    }
}
