package io.paddock.simulation;

import io.paddock.simulation.boot.Turn;
import java.util.Map;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;

/**
 * Keeps the turn while a map computes a value. A concurrent map holds a monitor of the JVM meanwhile, for which the next
 * thread would wait outside the simulation.
 */
public final class Maps {

    private Maps() {}

    /** Replaces {@link Map#computeIfAbsent}. */
    public static <K, V> V computeIfAbsent(Map<K, V> map, K key, Function<? super K, ? extends V> computation) {
        Turn.pin(1);
        try {
            return map.computeIfAbsent(key, computation);
        } finally {
            Turn.pin(-1);
        }
    }

    /** Replaces {@link ConcurrentMap#computeIfAbsent}. */
    public static <K, V> V computeIfAbsent(
            ConcurrentMap<K, V> map, K key, Function<? super K, ? extends V> computation) {
        return computeIfAbsent((Map<K, V>) map, key, computation);
    }
}
