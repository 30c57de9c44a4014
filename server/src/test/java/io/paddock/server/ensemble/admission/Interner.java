package io.paddock.server.ensemble.admission;

import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/** Keeps one object for equal immutable values, which saves a search memory and comparisons. For one thread. */
final class Interner {
    private final Map<Object, Object> byValue = new HashMap<>();
    private final Set<Object> kept = Collections.newSetFromMap(new IdentityHashMap<>());

    @SuppressWarnings("unchecked") // Equal values have the same class.
    <T> T of(T value) {
        return kept.contains(value)
                ? value
                : (T) byValue.computeIfAbsent(value, first -> {
                    kept.add(first);
                    return first;
                });
    }

    /** Like {@link #of}, and faster for a value that was just created and knows its hash code. */
    @SuppressWarnings("unchecked") // Equal values have the same class.
    <T> T ofNew(T value) {
        Object known = byValue.putIfAbsent(value, value);
        return known == null ? value : (T) known;
    }
}
