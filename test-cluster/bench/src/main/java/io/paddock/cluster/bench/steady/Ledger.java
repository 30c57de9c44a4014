package io.paddock.cluster.bench.steady;

import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.OpCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Accounts for every request of a phase: it is pending, succeeded or failed. Guarded by its own lock. */
final class Ledger {
    private static final double NANOS_PER_MS = 1e6;
    private static final int PERCENT = 100;

    private final List<Long> readNanos = new ArrayList<>();
    private final List<Long> writeNanos = new ArrayList<>();
    private final Map<String, Integer> failures = new TreeMap<>();
    private int pending;
    private int expired;
    private long pauseNanosMax;

    private long pauseEndNanos;
    private String lastConnectionError = "none";

    synchronized void submitted() {
        pending++;
    }

    /** Counts a reply. Only single reads and writes have a latency; multis and other requests just support the load. */
    synchronized void succeeded(Call call, long nowNanos) {
        if (call.opCode() == OpCode.GET_DATA) {
            readNanos.add(nowNanos - call.dueNanos());
        } else if (call.opCode() == OpCode.SET_DATA || call.opCode() == OpCode.CREATE) {
            writeNanos.add(nowNanos - call.dueNanos());
        }
        settle();
    }

    synchronized void failed(String reason) {
        failures.merge(reason, 1, Integer::sum);
        settle();
    }

    private synchronized void settle() {
        pending--;
        notifyAll();
    }

    synchronized void paused(long nanos) {
        if (nanos > pauseNanosMax) {
            pauseNanosMax = nanos;
            pauseEndNanos = System.nanoTime();
        }
    }

    /** Returns the {@link System#nanoTime} at which the longest pause ended. */
    synchronized long pauseEndNanos() {
        return pauseEndNanos;
    }

    /** Returns the longest time that a session has waited for a reply since the previous call. */
    synchronized double takeLongestPauseMs() {
        double pauseMs = pauseNanosMax / NANOS_PER_MS;
        pauseNanosMax = 0;
        return pauseMs;
    }

    synchronized void sessionExpired() {
        expired++;
    }

    synchronized void connectionFailed(String reason) {
        lastConnectionError = reason;
    }

    /** Waits until no request is pending, and throws {@link BenchFailure} at the deadline. */
    synchronized void awaitSettled(Deadline deadline) throws InterruptedException {
        while (pending > 0) {
            if (deadline.hasPassed()) {
                throw new BenchFailure(
                        pending + " requests got no reply; last connection error: " + lastConnectionError);
            }
            TimeUnit.NANOSECONDS.timedWait(this, deadline.remaining().toNanos());
        }
    }

    /** Returns the results since the previous call. */
    synchronized Summary take() {
        Map<String, Double> values = new LinkedHashMap<>();
        addLatencies(values, "write", writeNanos);
        addLatencies(values, "read", readNanos);
        Summary summary = new Summary(values, new TreeMap<>(failures), expired);
        readNanos.clear();
        writeNanos.clear();
        failures.clear();
        expired = 0;
        return summary;
    }

    private static void addLatencies(Map<String, Double> values, String kind, List<Long> nanos) {
        if (!nanos.isEmpty()) {
            List<Long> sorted = nanos.stream().sorted().toList();
            values.put(kind + " p50, ms", percentileMs(sorted, 50));
            values.put(kind + " p99, ms", percentileMs(sorted, 99));
            values.put(kind + " max, ms", percentileMs(sorted, PERCENT));
        }
    }

    private static double percentileMs(List<Long> sorted, long percent) {
        return sorted.get((int) ((sorted.size() * percent - 1) / PERCENT)) / NANOS_PER_MS;
    }

    /** The latencies by their labels, the failed requests by their reasons, and the number of expired sessions. */
    record Summary(Map<String, Double> latencies, Map<String, Integer> failures, int expired) {
        int failed() {
            return failures.values().stream().mapToInt(Integer::intValue).sum();
        }
    }
}
