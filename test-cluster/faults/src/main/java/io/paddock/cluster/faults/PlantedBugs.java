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
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.KeeperException;

/** Tests servers with planted bugs, one after the other, until a check finds each. */
final class PlantedBugs {
    private static final int ROUNDS_MAX = 10;
    private static final int TEXT_MAX = 160;
    /** Servers that accept no write for this much longer are stuck, not slow. */
    private static final int STUCK_SECONDS = 60;

    private PlantedBugs() {}

    /** Prints a line for each bug. Returns whether all were found. */
    static boolean find(SoakOptions options, PrintStream out)
            throws IOException, InterruptedException, KeeperException {
        boolean isAllFound = true;
        for (PlantedBug bug : options.bugs()) {
            out.printf(Locale.ROOT, "%-22s %s%n", bug.title(), bug.meaning());
            isAllFound &= find(bug, options.withFaults(SoakCommandLine.kinds(bug.faults())), out);
        }
        return isAllFound;
    }

    private static boolean find(PlantedBug bug, SoakOptions options, PrintStream out)
            throws IOException, InterruptedException, KeeperException {
        Path sources = Files.createDirectories(
                options.home().resolve("test-cluster/faults/target/planted").resolve(bug.title()));
        ReleasedBuild build = ChangedServer.compile(bug, options.home(), sources);
        Setup setup = bug == PlantedBug.STALE_READ ? new Setup(3, 0, 3, Set.of(Feature.LINEARIZABLE)) : Setup.PLAIN;
        try (Servers servers = Servers.start(options, setup, Optional.of(build))) {
            for (int round = 0; round < ROUNDS_MAX; round++) {
                List<Violation> violations = confirmed(
                        Round.run(servers, options, setup, options.seed() + round)
                                .violations(),
                        servers,
                        options);
                if (!violations.isEmpty()) {
                    Violation first = violations.get(0);
                    String text = first.text()
                            .substring(0, Math.min(TEXT_MAX, first.text().length()));
                    out.printf(Locale.ROOT, "  found by %s in round %d: %s%n", first.check(), round + 1, text);
                    return true;
                }
            }
        }
        out.printf(Locale.ROOT, "  NOT FOUND in %d rounds%n", ROUNDS_MAX);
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
            return List.of(new Violation("recovery", stuck.getMessage()));
        }
    }
}
