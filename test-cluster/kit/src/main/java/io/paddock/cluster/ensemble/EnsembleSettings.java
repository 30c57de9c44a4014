package io.paddock.cluster.ensemble;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of an ensemble.
 *
 * @param kind the product that the servers run
 * @param size the number of servers, observers included; 1 means a standalone server
 * @param observers the number of observers, which are the servers with the highest ids
 * @param tickTimeMs the servers' tick, which bounds session time-outs
 * @param config additional settings for zoo.cfg
 * @param jvmArguments additional arguments for each server's JVM, such as system properties
 * @param isEmbedded whether servers of this build run in the test's JVM
 */
public record EnsembleSettings(
        ServerKind kind,
        int size,
        int observers,
        int tickTimeMs,
        Map<String, String> config,
        List<String> jvmArguments,
        boolean isEmbedded) {
    private static final int TICK_TIME_MS = 2000;
    private static final int STEADY_TICK_TIME_MS = 10_000;
    /** Most servers run for seconds only, so a quick start and checked thread rules matter more than optimised code. */
    private static final List<String> QUICK_START = List.of(
            "-ea:io.paddock.server...",
            "-XX:TieredStopAtLevel=1",
            "-XX:CompileThresholdScaling=5",
            "-XX:+UseSerialGC",
            "-Dio.netty.jfr.enabled=false");

    /** Checks the numbers and copies the collections. */
    public EnsembleSettings {
        if (size < 1 || tickTimeMs < 1) {
            throw new IllegalArgumentException(
                    "expected a size and a tick above 0 but got " + size + " and " + tickTimeMs);
        }
        if (observers < 0 || observers >= size) {
            throw new IllegalArgumentException(
                    "expected at least one voter but got " + observers + " observers among " + size + " servers");
        }
        config = Map.copyOf(config);
        jvmArguments = List.copyOf(jvmArguments);
    }

    /** Returns settings for {@code size} servers, with ZooKeeper's usual tick and no additional configuration. */
    public static EnsembleSettings of(ServerKind kind, int size) {
        return new EnsembleSettings(kind, size, 0, TICK_TIME_MS, Map.of(), QUICK_START, false);
    }

    /** Returns a copy whose servers run with the JVM's own defaults. Measurements need them. */
    public EnsembleSettings withJvmDefaults() {
        return new EnsembleSettings(kind, size, observers, tickTimeMs, config, addedJvmArguments(), isEmbedded);
    }

    /** Returns the arguments for the JVM without those that only make it start faster. */
    List<String> addedJvmArguments() {
        List<String> others = new ArrayList<>(jvmArguments);
        others.removeAll(QUICK_START);
        return others;
    }

    /**
     * Returns a copy whose Paddock servers run in the test's JVM, which is much cheaper. Such a server can stop and
     * start, but cannot be killed or paused, and has no heap of its own. ZooKeeper and earlier releases stay processes.
     */
    public EnsembleSettings embedded() {
        return new EnsembleSettings(kind, size, observers, tickTimeMs, config, jvmArguments, true);
    }

    /** Returns a copy whose servers check their stores, compare digests and write marks every second or two. */
    public EnsembleSettings withShortPeriods() {
        return withJvmArgument("-Dio.paddock.shortPeriods=true");
    }

    /** Returns a copy with another tick. */
    public EnsembleSettings withTickTimeMs(int newTickTimeMs) {
        return new EnsembleSettings(kind, size, observers, newTickTimeMs, config, jvmArguments, isEmbedded);
    }

    /**
     * Returns a copy for tests that need the leader to stay. Paddock replaces a leader that is silent for half a tick:
     * here 5 s instead of 1 s, which a busy machine often exceeds. Sessions last at least 20 s.
     */
    public EnsembleSettings withSteadyLeader() {
        return withTickTimeMs(STEADY_TICK_TIME_MS);
    }

    /** Returns a copy with {@code more} additional observers. */
    public EnsembleSettings withObservers(int more) {
        return new EnsembleSettings(kind, size + more, observers + more, tickTimeMs, config, jvmArguments, isEmbedded);
    }

    /** Returns a copy with one more setting for zoo.cfg. */
    public EnsembleSettings withConfig(String key, String value) {
        Map<String, String> more = new TreeMap<>(config);
        more.put(key, value);
        return new EnsembleSettings(kind, size, observers, tickTimeMs, more, jvmArguments, isEmbedded);
    }

    /** Returns a copy with one more argument for each server's JVM. */
    public EnsembleSettings withJvmArgument(String argument) {
        List<String> more = new ArrayList<>(jvmArguments);
        more.add(argument);
        return new EnsembleSettings(kind, size, observers, tickTimeMs, config, more, isEmbedded);
    }
}
