package io.paddock.cluster.compare.recipes;

import java.io.Closeable;
import java.util.function.BooleanSupplier;

/**
 * A running recipe. Each has a client of its own, so that another one's reconnection does not repair it.
 *
 * @param name its name in findings
 * @param follows whether it shows the current state of its znodes
 * @param end stops it
 */
record Recipe(String name, Follows follows, Closeable end) {

    /** Creates a recipe that needs no hint to know whether it works. */
    static Recipe of(String name, BooleanSupplier works, Closeable end) {
        return new Recipe(name, mark -> works.getAsBoolean(), end);
    }

    /** Tells whether a recipe works. */
    @FunctionalInterface
    interface Follows {
        /** Takes a mark, which is the name of the newest child of the list, and the data of its first child. */
        boolean shows(String mark);
    }
}
