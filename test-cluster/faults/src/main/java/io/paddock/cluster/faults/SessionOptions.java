package io.paddock.cluster.faults;

import io.paddock.cluster.faults.sessions.Scene;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The options of {@code bin/soak --sessions}.
 *
 * @param patterns the cases, which the waves of a round take in turn; empty for other tasks
 * @param allowance the factor by which an expiry may take longer than promised
 * @param runsPreviousRelease whether the servers run the earlier release
 */
record SessionOptions(List<String> patterns, int allowance, boolean runsPreviousRelease) {
    /** The options of other tasks. */
    static final SessionOptions NONE = new SessionOptions(List.of(), 1, false);

    /** Copies the list. */
    SessionOptions {
        patterns = List.copyOf(patterns);
    }

    /** Returns the number of waves if no option sets it. Named cases then run once in each round. */
    int usualWaves() {
        return patterns.isEmpty() || patterns.equals(List.of(Scene.ANY))
                ? SoakCommandLine.DEFAULT_WAVES
                : patterns.size();
    }

    /** Draws the scenes of one round. */
    List<Scene> draw(long seed, int waves) {
        SplittableRandom random = new SplittableRandom(seed);
        return IntStream.range(0, waves)
                .mapToObj(wave -> Scene.draw(patterns.get(wave % patterns.size()), random.split()))
                .toList();
    }

    /** Returns the options that differ from the defaults, each after a space. */
    String options() {
        return (patterns.isEmpty() ? "" : " --sessions " + String.join(",", patterns))
                + (allowance == 1 ? "" : " --allowance " + allowance)
                + (runsPreviousRelease ? " --previous-release" : "");
    }
}
