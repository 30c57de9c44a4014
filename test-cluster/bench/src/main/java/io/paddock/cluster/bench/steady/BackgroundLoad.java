package io.paddock.cluster.bench.steady;

import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Sends the steady load during the steps of another scenario, and measures how they disturb it. Owned by one thread. */
public final class BackgroundLoad implements AutoCloseable {
    private final SteadyPlan plan;
    private final SteadyLoad load;

    /** Connects to no server yet. */
    public BackgroundLoad(SteadyPlan plan) {
        this.plan = plan;
        this.load = new SteadyLoad(plan, List::of);
    }

    /** Creates the parents of the large tree, and warms the servers up. */
    public void prepare(List<InetSocketAddress> servers) throws InterruptedException {
        load.connect(servers);
        load.createSmallTree();
        load.run(plan.warmup());
    }

    /** Spreads later requests over the large tree, which must exist. */
    public void moveToLeaves() {
        load.moveToLeaves();
    }

    /** Runs a step while new sessions send the load to these servers, and returns the measurements by their labels. */
    public Map<String, Double> measure(List<InetSocketAddress> servers, Step step) throws InterruptedException {
        load.disconnect();
        load.connect(servers);
        load.take();
        load.takeLongestPauseMs();
        Map<String, Double> values = new LinkedHashMap<>();
        long beginNanos = System.nanoTime();
        load.runDuring(() -> values.put("duration, s", step.seconds()));
        // The pause of a session that has lost its connection ends only with its next reply.
        load.sync();
        Ledger.Summary summary = load.take();
        double pauseEndSeconds = (load.pauseEndNanos() - beginNanos) / 1e9;
        values.put("longest pause, ms", load.takeLongestPauseMs());
        values.put("it ended after, s", pauseEndSeconds);
        values.put("failed requests", (double) summary.failed());
        values.put("expired sessions", (double) summary.expired());
        return values;
    }

    @Override
    public void close() {
        load.close();
    }

    /** An action that measures its own duration. */
    @FunctionalInterface
    public interface Step {
        /** Runs the action, and returns its duration without preparation and verification. */
        double seconds() throws InterruptedException;
    }
}
