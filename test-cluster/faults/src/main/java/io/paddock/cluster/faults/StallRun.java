package io.paddock.cluster.faults;

import io.paddock.cluster.faults.locks.KazooLocks;
import io.paddock.cluster.faults.stall.Stall;
import io.paddock.cluster.faults.stall.StallLimits;
import io.paddock.cluster.faults.stall.StallResult;
import io.paddock.cluster.faults.stall.StallTrial;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;

/**
 * The task of {@code bin/soak --stalls}. In each round, the stalls of an idle ensemble come first. The others happen while the
 * clients of the safety checks work. A round goes on after a violation as long as the servers recover. Owned by one thread;
 * used once.
 */
final class StallRun {
    private static final int ROUNDS_OF_DRAWN_ENSEMBLE = 4;

    private final SoakOptions options;
    private final PrintStream out;
    private final PrintStream progress;
    private final Optional<String> kazooObstacle = KazooLocks.obstacle();
    private final List<StallResult> results = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    /** The summary so far, until the run prints it. */
    private final AtomicReference<String> summary = new AtomicReference<>("");

    private long seed;

    StallRun(SoakOptions options, PrintStream out, PrintStream progress) {
        this.options = options;
        this.out = out;
        this.progress = progress;
        this.seed = options.seed();
    }

    /** Returns whether no promise was broken. */
    boolean run() throws IOException, InterruptedException, KeeperException {
        kazooObstacle.ifPresent(reason ->
                progress.println("skipping the locks of kazoo, which need Debian's python3-kazoo (" + reason + ")"));
        Deadline end = Deadline.in(Duration.ofSeconds(options.seconds()));
        Runtime.getRuntime().addShutdownHook(new Thread(this::printSummary, "summary-at-exit"));
        do {
            if (!survives(options.setup().orElseGet(() -> options.stalls().drawSetup(seed)), end)) {
                return false;
            }
        } while (!end.hasPassed());
        printSummary();
        out.println("\nno violation");
        return true;
    }

    private void printSummary() {
        out.print(summary.getAndSet(""));
    }

    private boolean survives(Setup setup, Deadline end) throws IOException, InterruptedException, KeeperException {
        progress.println("seed " + seed + "; starting an ensemble with " + setup.options());
        long endSeed = options.setup().isPresent() ? Long.MAX_VALUE : seed + ROUNDS_OF_DRAWN_ENSEMBLE;
        try (Servers servers = Servers.start(options, setup, Optional.empty())) {
            do {
                try {
                    runRound(servers, setup);
                } catch (IOException | KeeperException | RuntimeException e) {
                    servers.keepFiles();
                    progress.println("seed " + seed + " failed, logs in " + servers.folder());
                    throw e;
                }
                if (!violations.isEmpty()) {
                    servers.keepFiles();
                    printSummary();
                    out.println("\n" + violations.size() + " violations");
                    violations.forEach(text -> out.println("  " + text));
                    out.println("repeat the faults: " + options.commandFor(seed, setup));
                    out.println("logs and data:     " + servers.folder());
                    return false;
                }
                seed++;
            } while (seed < endSeed && !end.hasPassed());
        }
        return true;
    }

    private void runRound(Servers servers, Setup setup) throws IOException, InterruptedException, KeeperException {
        List<Stall> drawn = options.stalls().draw(seed, options.waves(), setup);
        List<Stall> stalls = drawn.subList(options.skippedWaves(), drawn.size());
        Predicate<Stall> isIdle = stall -> stall.load() == Stall.Load.IDLE;
        if (recoversFrom(stalls.stream().filter(isIdle).toList(), servers)) {
            try (CheckedClients clients = CheckedClients.start(servers, options, seed, servers.connectString())) {
                if (recoversFrom(stalls.stream().filter(isIdle.negate()).toList(), servers)) {
                    clients.stop();
                    clients.check();
                }
                clients.violations().forEach(this::add);
            }
        }
        servers.problems().forEach(this::add);
    }

    private void add(Violation violation) {
        violations.add(violation.check() + ": " + violation.text());
    }

    private boolean recoversFrom(List<Stall> stalls, Servers servers)
            throws IOException, InterruptedException, KeeperException {
        StallLimits limits = options.stalls().limits();
        for (Stall stall : stalls) {
            LocalTime began = LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS);
            StallResult result =
                    StallTrial.run(stall, new StalledServers(servers, options, kazooObstacle.isEmpty()), limits);
            results.add(result);
            summary.set(StallResult.summary(results, limits));
            progress.println(DateTimeFormatter.ISO_LOCAL_TIME.format(began) + "  seed " + seed + ": " + result.line());
            result.violations().forEach(text -> violations.add(result.stall().title() + ": " + text));
            if (!violations.isEmpty()) {
                // Ctrl-C may end the rest of the round.
                servers.keepFiles();
            }
            if (!result.hasRecovered() || !servers.problems().isEmpty()) {
                return false;
            }
        }
        return true;
    }
}
