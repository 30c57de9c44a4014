package io.paddock.cluster.bench.load;

import io.paddock.cluster.bench.measure.Metric;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/**
 * Counts what the sessions of a loop observe: latencies and operations during a measurement, errors at any time. Owned
 * by the loop's thread.
 *
 * <p>Latencies have two significant digits, so they are within 1 % of the measured values.
 */
final class Tally {
    private static final long LATENCY_NANOS_MAX = Duration.ofMinutes(10).toNanos();
    private static final int DIGITS = 2;
    private static final double NANOS_PER_US = 1e3;

    private final Histogram reads = new Histogram(LATENCY_NANOS_MAX, DIGITS);
    private final Histogram writes = new Histogram(LATENCY_NANOS_MAX, DIGITS);
    private final Map<Integer, Long> refusals = new TreeMap<>();
    private boolean isMeasuring;
    private long lost;
    private String lastLoss = "";
    private long lastWriteNanos;
    private long longestGapNanos;

    /** Discards everything and counts errors from now on. */
    void reset() {
        isMeasuring = false;
        reads.reset();
        writes.reset();
        refusals.clear();
        lost = 0;
        lastLoss = "";
    }

    /** Starts to count operations and to measure the gaps between writes. */
    void startMeasuring(long nowNanos) {
        isMeasuring = true;
        lastWriteNanos = nowNanos;
        longestGapNanos = 0;
    }

    /** Stops counting operations. */
    void stopMeasuring(long nowNanos) {
        isMeasuring = false;
        longestGapNanos = Math.max(longestGapNanos, nowNanos - lastWriteNanos);
    }

    /** Counts a reply. */
    void replied(Kind kind, int error, long tookNanos, long nowNanos) {
        if (error != 0) {
            refusals.merge(error, 1L, Long::sum);
        } else if (isMeasuring) {
            succeeded(kind, tookNanos, nowNanos);
        }
    }

    private void succeeded(Kind kind, long tookNanos, long nowNanos) {
        if (kind == Kind.READ) {
            reads.recordValue(Math.min(tookNanos, LATENCY_NANOS_MAX));
        } else if (kind == Kind.WRITE) {
            writes.recordValue(Math.min(tookNanos, LATENCY_NANOS_MAX));
            longestGapNanos = Math.max(longestGapNanos, nowNanos - lastWriteNanos);
            lastWriteNanos = nowNanos;
        }
    }

    /** Counts requests that will never be answered, or a failed attempt to connect, with the reason. */
    void lost(long requests, String reason) {
        lost += requests;
        lastLoss = reason;
    }

    /** Returns the number of refused requests, lost requests and failed attempts to connect. */
    long errors() {
        long refused = 0;
        for (long count : refusals.values()) {
            refused += count;
        }
        return refused + lost;
    }

    /** Returns the errors as readable text; empty if there are none. */
    String errorText() {
        String codes = refusals.isEmpty() ? "" : "error codes and their counts " + refusals;
        String losses = lost == 0 ? "" : lost + " lost, the last for this reason: " + lastLoss;
        return codes.isEmpty() || losses.isEmpty() ? codes + losses : codes + "; " + losses;
    }

    /** Returns the number of measured operations. */
    long operations() {
        return reads.getTotalCount() + writes.getTotalCount();
    }

    /** Returns whether each kind of request in this mix has been measured. */
    boolean hasMeasured(Mix mix) {
        return (mix.writePercent() == 0 || writes.getTotalCount() > 0)
                && (mix.writePercent() == 100 || reads.getTotalCount() > 0);
    }

    /** Returns the longest time without an answered write during the measurement. */
    Duration longestGap() {
        return Duration.ofNanos(longestGapNanos);
    }

    /** Returns the figures of a measurement that took this time. */
    Map<Metric, Double> figures(Duration span) {
        Map<Metric, Double> figures = new EnumMap<>(Metric.class);
        figures.put(Metric.OPERATIONS, operations() * 1e9 / span.toNanos());
        if (writes.getTotalCount() > 0) {
            figures.put(Metric.WRITE_P50, writes.getValueAtPercentile(50) / NANOS_PER_US);
            figures.put(Metric.WRITE_P99, writes.getValueAtPercentile(99) / NANOS_PER_US);
            figures.put(Metric.WRITE_P999, writes.getValueAtPercentile(99.9) / NANOS_PER_US);
        }
        if (reads.getTotalCount() > 0) {
            figures.put(Metric.READ_P50, reads.getValueAtPercentile(50) / NANOS_PER_US);
            figures.put(Metric.READ_P99, reads.getValueAtPercentile(99) / NANOS_PER_US);
            figures.put(Metric.READ_P999, reads.getValueAtPercentile(99.9) / NANOS_PER_US);
        }
        figures.put(Metric.ERRORS, (double) errors());
        return figures;
    }
}
