package io.paddock.server.admin.load;

import io.paddock.server.metrics.Load;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Sums loads by key in bounded memory. When it is full, it keeps the heaviest keys by each measure and forgets the others.
 * So a sum is never too high, and is exact for a key that stays heavy. Not thread-safe.
 */
final class LoadTable<K extends Comparable<K>> {
    static final int KEYS_MAX = 1024;

    private static final int KEPT_BY_MEASURE = KEYS_MAX / 6;

    private Map<K, Load> sums = new HashMap<>();

    void add(K key, Load load) {
        sums.merge(key, load, Load::plus);
        if (sums.size() > KEYS_MAX) {
            sums = heaviest(sums, KEPT_BY_MEASURE);
        }
    }

    /** Returns a view of the sums. */
    Map<K, Load> sums() {
        return Collections.unmodifiableMap(sums);
    }

    /** Returns the keys that are among the first {@code count} by any measure. */
    static <K extends Comparable<K>> Map<K, Load> heaviest(Map<K, Load> all, int count) {
        Map<K, Load> kept = new HashMap<>();
        for (ToDoubleFunction<Load> measure : Load.MEASURES) {
            all.entrySet().stream()
                    .filter(entry -> measure.applyAsDouble(entry.getValue()) > 0)
                    .sorted(Map.Entry.<K, Load>comparingByValue(
                                    Comparator.comparingDouble(measure).reversed())
                            .thenComparing(Map.Entry.comparingByKey()))
                    .limit(count)
                    .forEach(entry -> kept.put(entry.getKey(), entry.getValue()));
        }
        return kept;
    }
}
