package io.paddock.cluster.faults;

import io.paddock.cluster.faults.stall.Stall;
import io.paddock.cluster.faults.stall.StallLimits;
import io.paddock.cluster.faults.stall.StallPattern;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The options of {@code bin/soak --stalls} and {@code --saturate}.
 *
 * @param patterns the stalls, which the waves of a round take in turn; empty for other tasks
 * @param limits the tick and the longest pause
 * @param oldServers how many servers, from id 1 on, run the earlier release
 */
record StallOptions(List<StallPattern> patterns, StallLimits limits, int oldServers) {
    static final int DEFAULT_TICK_MS = 2_000;

    /** The options of a run without stalls. */
    static final StallOptions NONE =
            new StallOptions(List.of(), StallLimits.ofTick(Duration.ofMillis(DEFAULT_TICK_MS)), 0);

    /** Copies the list. */
    StallOptions {
        patterns = List.copyOf(patterns);
    }

    boolean needsObserver() {
        return patterns.stream().anyMatch(StallPattern::needsObserver);
    }

    /** Draws the size of an ensemble and whether it has TLS. */
    Setup drawSetup(long seed) {
        Setup drawn = Setup.draw(seed);
        return new Setup(
                drawn.voters(),
                needsObserver() ? 1 : drawn.observers(),
                drawn.voters(),
                drawn.has(Setup.Feature.TLS) ? Set.of(Setup.Feature.TLS) : Set.of());
    }

    /** Draws the stalls of one round. */
    List<Stall> draw(long seed, int waves, Setup setup) {
        SplittableRandom random = new SplittableRandom(seed);
        return IntStream.range(0, waves)
                .mapToObj(wave -> patterns.get(wave % patterns.size()).draw(random.split(), setup.observers()))
                .toList();
    }

    /** Returns the options that differ from the defaults, each after a space. */
    String options() {
        return (patterns.isEmpty()
                        ? ""
                        : patterns.stream()
                                .map(StallPattern::toString)
                                .collect(Collectors.joining(",", " --stalls ", "")))
                + (limits.tick().toMillis() == DEFAULT_TICK_MS
                        ? ""
                        : " --tick-time " + limits.tick().toMillis())
                + (limits.equals(StallLimits.ofTick(limits.tick()))
                        ? ""
                        : " --pause-limit " + limits.pause().toMillis())
                + (oldServers == 0 ? "" : " --old-servers " + oldServers);
    }
}
