package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.load.Span;
import io.paddock.cluster.bench.servers.MemoryLimit;
import io.paddock.cluster.bench.servers.OwnServers;
import io.paddock.cluster.bench.steady.SteadyPlan;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a special run.
 *
 * @param sides the servers to run, not started, the base of the comparison first
 * @param rounds the number of rounds
 * @param warmup how long a load runs before the measurement, if the run has one
 * @param span how long to measure
 * @param amounts the amounts that the user has set
 * @param progress the output for progress messages
 * @param home the installation whose shell is used
 * @param steady the settings of {@link Special#STEADY}
 * @param large the further settings of {@link Special#LARGE}
 */
public record SpecialPlan(
        List<OwnServers> sides,
        int rounds,
        Duration warmup,
        Span span,
        Amounts amounts,
        PrintStream progress,
        Path home,
        SteadyPlan steady,
        Large large) {
    /** Copies the sides. */
    public SpecialPlan {
        sides = List.copyOf(sides);
    }

    /**
     * The amounts that a user can set.
     *
     * @param servers the number of servers; empty for the default of the run
     * @param sessions the number of sessions; empty for the default of the run
     * @param znodes the number of znodes; empty for the default of the run
     * @param valueBytes the length of the data
     */
    public record Amounts(
            Optional<Integer> servers, Optional<Integer> sessions, Optional<Integer> znodes, int valueBytes) {}

    /** The steps of {@link Special#LARGE} in their order, and the limit of each server, if any. */
    public record Large(List<LargeStep> steps, Optional<MemoryLimit> memory) {}
}
