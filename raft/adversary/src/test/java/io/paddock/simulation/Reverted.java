package io.paddock.simulation;

import java.util.Set;

/** The fixes that are reverted in the current run, by the simple names of their classes. */
public final class Reverted {

    private static Set<String> fixes = Set.of();

    private Reverted() {}

    /** Reverts these fixes from the next run on, and no others. */
    public static void use(Set<String> wanted) {
        fixes = Set.copyOf(wanted);
    }

    /** Whether this fix is reverted. */
    public static boolean has(String fix) {
        return fixes.contains(fix);
    }
}
