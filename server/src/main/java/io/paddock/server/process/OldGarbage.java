package io.paddock.server.process;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.List;

/**
 * Requests a full collection when the old generation has grown to three times its live data. Java's parallel collector would
 * first grow the heap to its maximum, and it never returns that memory. No option of Java changes that.
 *
 * <p>A collection takes time in proportion to the live data, so the factor also limits its share of the time. A heap whose
 * initial size is its maximum gets no such collection.
 */
public final class OldGarbage {
    private static final String PARALLEL_OLD_GENERATION = "PS Old Gen";
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final long BYTES_MIN = 96L << 20;
    private static final int GROWTH_MAX = 3;

    private OldGarbage() {}

    /** Starts a thread that lasts as long as the process. A server inside another program must not call this. */
    public static void startCollecting() {
        OptionalWork work = new OptionalWork("collect the old generation");
        Thread.ofPlatform().name("old-garbage").daemon().start(() -> {
            try {
                while (true) {
                    Thread.sleep(PERIOD);
                    work.run(OldGarbage::collectIfDue);
                }
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static void collectIfDue() {
        // A small heap saves the loading of the management classes.
        List<MemoryPoolMXBean> pools =
                Runtime.getRuntime().totalMemory() > BYTES_MIN ? ManagementFactory.getMemoryPoolMXBeans() : List.of();
        for (MemoryPoolMXBean pool : pools) {
            if (pool.getName().equals(PARALLEL_OLD_GENERATION) && isDue(pool.getUsage(), pool.getCollectionUsage())) {
                System.gc();
            }
        }
    }

    static boolean isDue(MemoryUsage now, MemoryUsage afterLastCollection) {
        return now.getUsed() > Math.max(Math.max(BYTES_MIN, now.getInit()), GROWTH_MAX * afterLastCollection.getUsed());
    }
}
