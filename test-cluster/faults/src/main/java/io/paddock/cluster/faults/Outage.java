package io.paddock.cluster.faults;

import java.util.Arrays;

/**
 * The longest time without an acknowledged write, caused by one fault.
 *
 * @param fault the fault
 * @param ms the time
 */
record Outage(Fault fault, long ms) {
    /**
     * Measures an outage.
     *
     * @param writesNanos when writes were acknowledged
     * @param fromNanos when the fault began
     * @param toNanos when it ended
     */
    static Outage of(Fault fault, long[] writesNanos, long fromNanos, long toNanos) {
        long[] sorted = writesNanos.clone();
        Arrays.sort(sorted);
        long longest = 0;
        for (int i = 1; i < sorted.length; i++) {
            if (sorted[i] > fromNanos && sorted[i - 1] < toNanos) {
                longest = Math.max(longest, sorted[i] - sorted[i - 1]);
            }
        }
        return new Outage(fault, longest / 1_000_000);
    }
}
