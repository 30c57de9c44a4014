package io.paddock.cluster.bench.special;

import io.paddock.cluster.bench.measure.BenchFailure;
import io.paddock.cluster.bench.servers.JvmProbe;
import io.paddock.cluster.time.Deadline;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Detects the end of a server's first background check. No metric or log line reports a pass, so this samples the
 * server's stacks.
 */
final class CheckWatch {
    private static final String SCANNING = "StoreScan.awaitDamage(";
    private static final String BETWEEN_PASSES = "StoreScan.pause(";
    /** The first pass begins after 3 s. With a tiny tree, it can end between two samples. */
    private static final Duration BEGIN_TIMEOUT = Duration.ofSeconds(15);

    private static final long SAMPLE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    /** A sample starts a JVM, so samples become rarer as far as an error of 4% allows. */
    private static final int SAMPLES_PER_DURATION = 25;

    private CheckWatch() {}

    /** Returns the duration of the pass of a server that has just started, or 0 if no sample has met it. */
    static double secondsOfPass(ProcessHandle server, Deadline deadline, PrintStream progress)
            throws InterruptedException {
        Deadline beginning = Deadline.in(BEGIN_TIMEOUT);
        long beginNanos = System.nanoTime();
        while (!isInPass(server, beginning)) {
            if (beginning.hasPassed()) {
                progress.println("    no pass seen: it was shorter than a sample, or has not begun");
                return 0;
            }
            beginNanos = System.nanoTime();
            TimeUnit.NANOSECONDS.sleep(SAMPLE_NANOS_MIN);
        }
        deadline.await("the background check ends", endOfPass(server, beginNanos));
        return (System.nanoTime() - beginNanos) / 1e9;
    }

    private static Deadline.Condition endOfPass(ProcessHandle server, long beginNanos) {
        return () -> {
            TimeUnit.NANOSECONDS.sleep(
                    Math.max(SAMPLE_NANOS_MIN, (System.nanoTime() - beginNanos) / SAMPLES_PER_DURATION));
            return !isInPass(server, Deadline.in(Duration.ZERO));
        };
    }

    private static boolean isInPass(ProcessHandle server, Deadline threadStart) throws InterruptedException {
        String stacks = JvmProbe.stacks(server);
        if (!stacks.contains(SCANNING) && threadStart.hasPassed()) {
            throw new BenchFailure("jcmd shows no background check in process " + server.pid());
        }
        return stacks.contains(SCANNING) && !stacks.contains(BETWEEN_PASSES);
    }
}
