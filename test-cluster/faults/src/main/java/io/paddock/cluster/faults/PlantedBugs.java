package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.faults.Setup.Feature;
import io.paddock.cluster.faults.planted.ChangedServer;
import io.paddock.cluster.faults.planted.PlantedBug;
import io.paddock.cluster.time.DeadlinePassedException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.KeeperException;

/** Tests servers with planted bugs, one after the other, until a check finds each. */
final class PlantedBugs {
    private static final int ROUNDS_MAX = 20;
    private static final int SHOWN_MAX = 5;
    private static final int TEXT_MAX = 160;
    /** A late recovery ends a round before its checks. A longer limit would lengthen the sessions and hide their bugs. */
    private static final int RECOVERY_SECONDS = 20;
    /** Servers that accept no write for this much longer are stuck, not slow. */
    private static final int STUCK_SECONDS = 60;

    private PlantedBugs() {}

    /** Prints a line for each bug. Returns whether all were found. */
    static boolean find(SoakOptions options, PrintStream out)
            throws IOException, InterruptedException, KeeperException {
        boolean isAllFound = true;
        for (PlantedBug bug : options.bugs()) {
            out.printf(Locale.ROOT, "%-22s %s%n", bug.title(), bug.meaning());
            isAllFound &=
                    find(bug, options.withFaults(FaultKind.kinds(bug.faults())).withRecovery(RECOVERY_SECONDS), out);
        }
        return isAllFound;
    }

    private static boolean find(PlantedBug bug, SoakOptions options, PrintStream out)
            throws IOException, InterruptedException, KeeperException {
        Path sources = Files.createDirectories(
                options.home().resolve("test-cluster/faults/target/planted").resolve(bug.title()));
        ReleasedBuild build = ChangedServer.compile(bug, options.home(), sources);
        Setup setup = setupFor(bug);
        long firstSeed = bug.violates("restore") ? Restoration.nextSeed(options.seed()) : options.seed();
        long startNanos = System.nanoTime();
        try (Servers servers = Servers.start(options, setup, Optional.of(build))) {
            for (int round = 1; round <= ROUNDS_MAX; round++) {
                long seed = firstSeed + round - 1;
                List<Violation> violations =
                        confirmed(Round.run(servers, options, setup, seed).violations(), servers, options);
                if (!violations.isEmpty()) {
                    long seconds =
                            Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
                    String when = "in round " + round + " after " + seconds + " s (seed " + seed + ")";
                    return report(bug, violations, when, servers, out);
                }
            }
        }
        out.printf(Locale.ROOT, "  NOT FOUND in %d rounds from seed %d%n", ROUNDS_MAX, firstSeed);
        return false;
    }

    private static Setup setupFor(PlantedBug bug) {
        if (bug == PlantedBug.STALE_READ) {
            return new Setup(3, 0, 3, Set.of(Feature.LINEARIZABLE));
        }
        // Between distant servers, some batch is nearly always replicated but not yet answered.
        return bug == PlantedBug.REPEATED_BATCH ? new Setup(3, 0, 3, Set.of(Feature.DISTANT)) : Setup.PLAIN;
    }

    /** Returns whether the bug explains one of the violations. If not, the files of the servers are kept. */
    private static boolean report(
            PlantedBug bug, List<Violation> violations, String when, Servers servers, PrintStream out) {
        for (Violation violation : violations) {
            if (bug.violates(violation.check())) {
                String text = violation
                        .text()
                        .substring(0, Math.min(TEXT_MAX, violation.text().length()));
                out.println("  found by " + violation.check() + " " + when + ": " + text);
                return true;
            }
        }
        servers.keepFiles();
        out.println("  NOT FOUND: the bug does not explain these violations " + when + ", see " + servers.folder());
        violations.stream().limit(SHOWN_MAX).forEach(each -> out.println("    " + each.check() + ": " + each.text()));
        return false;
    }

    /** Leaves out a late recovery if the servers do recover: a slow machine causes that without any bug. */
    private static List<Violation> confirmed(List<Violation> violations, Servers servers, SoakOptions options)
            throws IOException, InterruptedException {
        List<Violation> others = violations.stream()
                .filter(violation -> !violation.check().equals("recovery"))
                .toList();
        if (violations.isEmpty() || !others.isEmpty()) {
            return others;
        }
        List<Violation> problems = servers.problems();
        if (!problems.isEmpty()) {
            return problems;
        }
        try {
            Recovery.await(servers, options.withRecovery(STUCK_SECONDS));
            return List.of();
        } catch (DeadlinePassedException stuck) {
            // Servers may have noticed the cause only during this wait.
            servers.ids().forEach(servers::checkRunning);
            List<Violation> found = new ArrayList<>(servers.problems());
            found.addAll(LoggedDamage.find(servers, options.faults()));
            found.add(new Violation("recovery", stuck.getMessage()));
            return List.copyOf(found);
        }
    }
}
