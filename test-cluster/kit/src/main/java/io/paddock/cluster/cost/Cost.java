package io.paddock.cluster.cost;

import io.paddock.cluster.ensemble.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The resources that the tests in this JVM have used. CPU times are 0 on systems other than Linux.
 *
 * @param seconds the elapsed time
 * @param ownCpuSeconds the CPU time of this JVM, with its clients and embedded servers
 * @param childCpuSeconds the CPU time of the child processes that have ended; it omits daemons, which leave their parent
 * @param serverStarts the server processes that the kit has started
 */
record Cost(double seconds, double ownCpuSeconds, double childCpuSeconds, long serverStarts) {
    private static final Path STAT = Path.of("/proc/self/stat");
    private static final double TICKS_PER_SECOND = 100;
    /** The position of {@code utime} after the program's name. {@code stime}, {@code cutime} and {@code cstime} follow. */
    private static final int USER_TIME = 11;

    /** Returns the totals up to now. Only the difference between two of them has a meaning. */
    static Cost now() {
        double seconds = System.nanoTime() / 1e9;
        if (!Files.exists(STAT)) {
            return new Cost(seconds, 0, 0, ServerProcess.starts());
        }
        try {
            String stat = Files.readString(STAT);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return new Cost(
                    seconds, cpuSeconds(fields, USER_TIME), cpuSeconds(fields, USER_TIME + 2), ServerProcess.starts());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static double cpuSeconds(String[] fields, int userTime) {
        return (Long.parseLong(fields[userTime]) + Long.parseLong(fields[userTime + 1])) / TICKS_PER_SECOND;
    }

    Cost since(Cost earlier) {
        return new Cost(
                seconds - earlier.seconds,
                ownCpuSeconds - earlier.ownCpuSeconds,
                childCpuSeconds - earlier.childCpuSeconds,
                serverStarts - earlier.serverStarts);
    }

    /** Returns the components in their order, separated by tabs. */
    String columns() {
        return String.format(
                Locale.ROOT, "%.1f\t%.1f\t%.1f\t%d", seconds, ownCpuSeconds, childCpuSeconds, serverStarts);
    }
}
