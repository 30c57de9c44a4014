package io.paddock.cluster.bench.load;

import io.paddock.cluster.bench.measure.Figures;
import io.paddock.cluster.bench.measure.Metric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the time from sending a write until all of many watchers have received their event. All sessions watch one
 * znode, and set their watches again before each write. Owned by one thread.
 */
final class WatchRun {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(40);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    /**
     * The pause between setting the watches and the write. Real clients set watches long before an event. Without the
     * pause, TCP's delayed acknowledgements from setting them would add 40 ms.
     */
    private static final Duration QUIET = Duration.ofMillis(200);
    /**
     * The least number of writes before the measurement. A few seconds alone allow too few writes to trigger the JIT
     * compilers.
     */
    private static final int WARM_FIRINGS_MIN = 25;

    private static final byte[] VALUE = Keyspace.bytes("changed");
    private static final double NANOS_PER_MS = 1e6;

    private final Ground ground;
    private final int watchers;
    private final byte[] znode;
    private int notified;

    WatchRun(Ground ground, int watchers, String root) {
        this.ground = ground;
        this.watchers = watchers;
        this.znode = Keyspace.bytes(root);
    }

    /**
     * Warms up with several writes, for at least the time {@code settling}. Then measures {@code firings} writes, and
     * returns their median and the slowest.
     */
    Figures run(Duration settling, int firings) {
        try (LoadLoop loop = LoadLoop.of(ground.addresses(), SESSION_TIMEOUT)) {
            loop.open(watchers + 1, TIMEOUT);
            loop.perform(
                    "creating the watched znode",
                    session -> session == 0 ? Work.once(this::create) : Work.NONE,
                    1,
                    TIMEOUT);
            // A server that is behind would not find the znode.
            loop.perform("catching up", session -> Work.once(this::sync), 1, TIMEOUT);
            long settled = System.nanoTime() + settling.toNanos();
            for (int fired = 0; fired < WARM_FIRINGS_MIN || System.nanoTime() - settled < 0; fired++) {
                fire(loop, Duration.ZERO);
            }
            List<Double> times = new ArrayList<>();
            for (int i = 0; i < firings; i++) {
                times.add(fire(loop, QUIET));
            }
            Map<Metric, Double> figures = new EnumMap<>(Metric.class);
            figures.put(Metric.EVENTS_MS, Figures.median(times));
            figures.put(Metric.EVENTS_MAX_MS, Collections.max(times));
            figures.put(Metric.ERRORS, (double) loop.tally().errors());
            return Figures.of(figures);
        }
    }

    private double fire(LoadLoop loop, Duration quiet) {
        notified = 0;
        loop.perform("setting the watches", session -> session == 0 ? Work.NONE : new Watcher(), 1, TIMEOUT);
        loop.runFor(quiet);
        long start = System.nanoTime();
        loop.sessions().get(0).perform(Work.once(this::change), 1);
        loop.sessions().get(0).tick(start);
        loop.runUntil("the events of all watchers", () -> notified >= watchers, TIMEOUT);
        double took = (System.nanoTime() - start) / NANOS_PER_MS;
        // The events may arrive before the reply to the write.
        loop.runUntil("the reply to the write", () -> loop.sessions().get(0).isIdle(), TIMEOUT);
        return took;
    }

    private void create(RequestBuffer out, int xid) {
        out.create(xid, znode, RequestBuffer.NO_NUMBER, VALUE, 0);
    }

    private void sync(RequestBuffer out, int xid) {
        out.sync(xid, znode);
    }

    private void change(RequestBuffer out, int xid) {
        out.setData(xid, znode, RequestBuffer.NO_NUMBER, VALUE);
    }

    /** Sets one watch and counts its event. */
    private final class Watcher implements Work {
        private boolean isSent;

        @Override
        public Kind next(RequestBuffer out, int xid) {
            if (isSent) {
                return Kind.NOTHING;
            }
            isSent = true;
            out.getData(xid, znode, RequestBuffer.NO_NUMBER, true);
            return Kind.OTHER;
        }

        @Override
        public void notified() {
            notified++;
        }
    }
}
