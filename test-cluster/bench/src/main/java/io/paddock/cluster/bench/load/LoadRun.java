package io.paddock.cluster.bench.load;

import io.paddock.cluster.bench.measure.Figures;
import io.paddock.cluster.bench.measure.Metric;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * One load on some servers. It creates its znodes below its own root, applies the load and measures. Owned by one
 * thread.
 */
public final class LoadRun implements AutoCloseable {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration PREPARE_TIMEOUT = Duration.ofMinutes(10);
    private static final int PREPARE_DEPTH = 64;
    private static final long PREPARE_BYTES_MAX = 32L << 20;
    private static final double NANOS_PER_MS = 1e6;

    private final Ground ground;
    private final LoadSpec spec;
    private final String root;
    private final LoadLoop loop;

    private LoadRun(Ground ground, LoadSpec spec, String root, LoadLoop loop) {
        this.ground = ground;
        this.spec = spec;
        this.root = root;
        this.loop = loop;
    }

    /**
     * Opens the sessions and creates the znodes below {@code root}, which must not exist.
     *
     * @throws io.paddock.cluster.bench.measure.BenchFailure when that fails
     */
    public static LoadRun prepare(Ground ground, LoadSpec spec, String root) {
        LoadLoop loop = LoadLoop.of(ground.addresses(), SESSION_TIMEOUT);
        LoadRun run = new LoadRun(ground, spec, root, loop);
        try {
            loop.open(spec.sessions(), OPEN_TIMEOUT);
            run.makeZnodes();
            return run;
        } catch (RuntimeException e) {
            run.close();
            throw e;
        }
    }

    private void makeZnodes() {
        Keyspace keyspace = spec.keyspace();
        byte[] value = keyspace.value();
        long fitting = PREPARE_BYTES_MAX / ((long) Math.max(1, value.length) * spec.sessions());
        int depth = (int) Math.max(1, Math.min(PREPARE_DEPTH, fitting));
        prepare("creating " + root, session -> session == 0 ? CreateWork.one(root) : Work.NONE, 1);
        prepare(
                "creating the parents below " + root,
                session -> session == 0 || !keyspace.isShared()
                        ? CreateWork.one(keyspace.folder(root, session))
                        : Work.NONE,
                1);
        prepare(
                "creating the znodes below " + root,
                session -> {
                    long first = keyspace.isShared() ? share(session) : 0;
                    long end = keyspace.isShared() ? share(session + 1) : keyspace.keys();
                    return new CreateWork(keyspace.keyPrefix(root, session), first, end, value);
                },
                depth);
        // Each session reads the znodes of all sessions, and a server that is behind would not have all of them yet.
        byte[] synced = Keyspace.bytes(root);
        prepare("catching up", session -> Work.once((out, xid) -> out.sync(xid, synced)), 1);
    }

    private long share(int session) {
        return (long) spec.keyspace().keys() * session / spec.sessions();
    }

    private void prepare(String what, Function<Integer, Work> workOf, int depth) {
        loop.perform(what, workOf::apply, depth, PREPARE_TIMEOUT);
    }

    /**
     * Applies the load for this time and returns the figures. Requests that are in flight at the end stay in flight.
     */
    public Figures measure(Span span) {
        return measure(span, () -> true);
    }

    /** Does the same, and also uses the overtime while another client has not been served. */
    Figures measure(Span span, BooleanSupplier isOtherServed) {
        loop.tally().reset();
        loop.assign(session -> new MixedWork(spec, root, session), spec.depth());
        loop.runFor(span.settling());
        CpuSpan cpu = CpuSpan.start(ground);
        long start = System.nanoTime();
        loop.tally().startMeasuring(start);
        loop.runFor(span, () -> loop.tally().hasMeasured(spec.mix()) && isOtherServed.getAsBoolean());
        long end = System.nanoTime();
        loop.tally().stopMeasuring(end);
        return cpu.figures(loop.tally(), Duration.ofNanos(end - start));
    }

    /**
     * Applies the load, disturbs the servers in the middle, and also measures the longest time without an answered
     * write.
     *
     * @param disturbance runs after a while of undisturbed load; must be quick, because the load waits for it
     * @param afterwards how long the load continues afterwards
     */
    public Figures measureGap(Span span, Runnable disturbance, Duration afterwards) {
        loop.tally().reset();
        loop.assign(session -> new MixedWork(spec, root, session), spec.depth());
        loop.runFor(span.settling());
        long start = System.nanoTime();
        loop.tally().startMeasuring(start);
        loop.runFor(span.measured());
        disturbance.run();
        loop.runFor(afterwards);
        long end = System.nanoTime();
        loop.tally().stopMeasuring(end);
        Map<Metric, Double> figures = loop.tally().figures(Duration.ofNanos(end - start));
        figures.put(Metric.GAP_MS, loop.tally().longestGap().toNanos() / NANOS_PER_MS);
        return Figures.of(figures);
    }

    /** Returns the errors as readable text; empty if there are none. */
    public String errorText() {
        return loop.tally().errorText();
    }

    /** Ends the sessions. The znodes stay. */
    @Override
    public void close() {
        loop.close();
    }
}
