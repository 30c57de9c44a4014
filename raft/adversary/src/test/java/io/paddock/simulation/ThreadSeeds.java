package io.paddock.simulation;

import java.lang.reflect.Field;

/**
 * Seeds {@link java.util.concurrent.ThreadLocalRandom} in a thread. The JVM must open {@code java.lang} to this class.
 */
final class ThreadSeeds {

    private static final Field SEED = field("threadLocalRandomSeed");
    private static final Field PROBE = field("threadLocalRandomProbe");
    private static final Field SECONDARY = field("threadLocalRandomSecondarySeed");

    private ThreadSeeds() {}

    private static Field field(String name) {
        try {
            Field field = Thread.class.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException otherJdk) {
            throw new IllegalStateException("expected a JDK whose threads have a " + name, otherJdk);
        }
    }

    /** Seeds a thread that has not started. */
    static void set(Thread thread, long seed) {
        try {
            SEED.setLong(thread, seed);
            // 0 would mean that the thread has no seed.
            PROBE.setInt(thread, (int) seed | 1);
            SECONDARY.setInt(thread, (int) (seed >>> Integer.SIZE) | 1);
        } catch (IllegalAccessException closed) {
            throw new IllegalStateException(closed);
        }
    }
}
