package io.paddock.raft.adversary;

import io.paddock.raft.adversary.Faults.Fault;
import io.paddock.simulation.Reverted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Simulates one ensemble after the other in a JVM whose classes are woven, and prints each violation of Raft's
 * guarantees.
 *
 * <p>Killed servers leave memory behind, so a search ends after some runs. The next JVM continues it, with the file
 * {@link #TOTALS}.
 *
 * <p>Arguments: the first seed, the duration in seconds, and a directory for that file and the logs of runs with a
 * violation. Names of fixes may follow, as {@code FIX=FAULT}. Each fix is reverted in turn until there is a violation, with this kind of
 * fault only.
 */
final class Adversary {

    /** The prefix of a line that reports a violation. */
    static final String VIOLATION = "VIOLATION ";
    /** The prefix of a line that names a fix without which a violation occurred. */
    static final String FOUND = "FOUND ";

    /** The file with the sums of the search so far. */
    static final String TOTALS = "totals";

    /** The system property that sets how many of seven runs have groups. */
    static final String GROUPS = "paddock.adversary.groups";

    static final int RUNS_WITH_GROUPS = Integer.getInteger(GROUPS, 2);

    private static final int RUNS_MAX = 20;
    private static final long REPORT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long end;
    private final Path logs;

    private Adversary(long seconds, Path logs) {
        this.end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        this.logs = logs;
    }

    public static void main(String[] arguments) throws IOException {
        Adversary adversary = new Adversary(Long.parseLong(arguments[1]), Path.of(arguments[2]));
        long seed = Long.parseLong(arguments[0]);
        if (arguments.length == 3) {
            adversary.search(seed, Optional.empty());
        }
        for (String demonstration : List.of(arguments).subList(3, arguments.length)) {
            String[] parts = demonstration.split("=", 2);
            Reverted.use(Set.of(parts[0]));
            if (adversary.search(seed, Optional.of(Fault.valueOf(parts[1])))) {
                System.out.println(FOUND + parts[0]);
            }
        }
        // Threads of killed processes may still be running.
        System.exit(0);
    }

    /** Returns whether there was a violation. With a given kind of fault, the search ends with the first one. */
    private boolean search(long firstSeed, Optional<Fault> fault) throws IOException {
        Path file = logs.resolve(TOTALS);
        Totals totals = fault.isPresent() ? Totals.NONE : Totals.read(file);
        int last = fault.isPresent() ? Integer.MAX_VALUE : totals.runs() + RUNS_MAX;
        boolean hasFound = false;
        long reported = System.nanoTime();
        do {
            long seed = firstSeed + totals.runs();
            Run run = new Run(fault.map(kind -> Plan.of(seed, kind)).orElseGet(() -> randomPlan(seed)));
            Run.Result result = run.run();
            totals = totals.plus(result);
            hasFound |= !result.violations().isEmpty();
            print(seed, run, result);
            if (fault.isEmpty()) {
                totals.write(file);
            }
            if (System.nanoTime() - reported > REPORT_NANOS) {
                reported = System.nanoTime();
                System.out.println(totals);
            }
        } while (System.nanoTime() < end && totals.runs() < last && !(hasFound && fault.isPresent()));
        System.out.println(totals);
        return hasFound;
    }

    /** Three of five runs have disasters, and two of seven have groups. */
    private static Plan randomPlan(long seed) {
        Plan plan = Math.floorMod(seed, 5) < 3 ? Plan.withDisasters(seed) : Plan.of(seed);
        return Math.floorMod(seed, 7) < RUNS_WITH_GROUPS ? plan.withGroups() : plan;
    }

    private void print(long seed, Run run, Run.Result result) throws IOException {
        for (String violation : result.violations()) {
            System.out.println(VIOLATION + "with seed " + seed + ": " + violation);
        }
        if (!result.violations().isEmpty()) {
            List<String> lines = new ArrayList<>();
            run.timeline().print(lines::add);
            System.out.println("log: " + Files.write(logs.resolve("run-" + seed + ".log"), lines));
        }
    }
}
