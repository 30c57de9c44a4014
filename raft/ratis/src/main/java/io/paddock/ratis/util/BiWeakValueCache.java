package io.paddock.ratis.util;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;

/**
 * Makes a new value each time. Ratis keeps the term and index of each entry in a map of weak references, to have a
 * single object for each entry. Creating one is faster than the lookup, and saves the garbage collector the weak
 * references.
 *
 * @param <OUTER> one half of what a value is made of
 * @param <INNER> the other half
 * @param <T> the value; those made of the same halves must be equal
 */
public final class BiWeakValueCache<OUTER, INNER, T> {
    private final BiFunction<OUTER, INNER, T> constructor;

    public BiWeakValueCache(String outerName, String innerName, BiFunction<OUTER, INNER, T> constructor) {
        this.constructor = constructor;
    }

    /** For Ratis' caches of groups' and clients' ids, of which each run of a server brings one. */
    static <K, V> ConcurrentMap<K, V> newMap() {
        return new ConcurrentHashMap<>();
    }

    public T getOrCreate(OUTER outer, INNER inner) {
        return constructor.apply(outer, inner);
    }
}
