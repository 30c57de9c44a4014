package io.paddock.cluster.bench.steady;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;

/** Adds up the growth of counters that start at zero, such as those of processes that come and go. Owned by one thread. */
final class Counters {
    private final Map<Long, Long> latest = new HashMap<>();
    private long taken;

    void update(long id, long value) {
        latest.put(id, value);
    }

    /** Returns the growth since the previous call, divided by the divisor; empty if no counter was ever read. */
    OptionalDouble take(double divisor) {
        long before = taken;
        taken = latest.values().stream().mapToLong(Long::longValue).sum();
        return latest.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of((taken - before) / divisor);
    }
}
