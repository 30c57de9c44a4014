package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.faults.Setup.Feature;
import io.paddock.cluster.faults.kernel.Namespaces;
import io.paddock.cluster.faults.machine.FaultyMachine;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.KeeperException;

/**
 * The command {@code bin/soak}. It exits with status 0 if no promise was broken, 1 after a violation or if the test itself
 * failed, and 2 if the command line is invalid.
 */
public final class SoakMain {
    private static final int SHOWN_MAX = 20;
    private static final int ROUNDS_OF_DRAWN_ENSEMBLE = 10;

    private final SoakOptions options;
    private final PrintStream out;
    private final PrintStream progress;
    private final SoakSummary summary = new SoakSummary();
    private final long startNanos = System.nanoTime();
    private long seed;
    /** The report of the rounds so far, until the run prints it. */
    private final AtomicReference<String> report = new AtomicReference<>("");

    private SoakMain(SoakOptions options, PrintStream out, PrintStream progress) {
        this.options = options;
        this.out = out;
        this.progress = progress;
        this.seed = options.seed();
    }

    /** Runs the command. */
    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), System.out, System.err));
    }

    /** Runs the command in this process, and returns its exit status. */
    public static int run(List<String> arguments, PrintStream out, PrintStream progress) {
        try {
            SoakOptions options = SoakCommandLine.parse(arguments);
            if (options.task() != SoakOptions.Task.HELP && canIsolate(options, progress)) {
                return IsolatedRun.run(arguments, options, out, progress);
            }
            return switch (options.task()) {
                case HELP -> {
                    out.print(SoakCommandLine.usage());
                    yield 0;
                }
                case FIND_PLANTED_BUGS -> PlantedBugs.find(options, out) ? 0 : 1;
                case STALL -> {
                    if (options.hosts() != SoakOptions.Hosts.OWN) {
                        throw new UsageException("--stalls needs a separate host for each server");
                    }
                    yield new StallRun(options, out, progress).run() ? 0 : 1;
                }
                case SATURATE -> SaturatedRun.run(options, out, progress) ? 0 : 1;
                case SESSIONS -> new SessionRun(options, out, progress).run() ? 0 : 1;
                case TEST -> new SoakMain(withPossibleFaults(options, progress), out, progress).run();
            };
        } catch (UsageException e) {
            progress.println("soak: " + e.getMessage() + "\nbin/soak --help explains the options");
            return 2;
        } catch (IOException | KeeperException | IllegalStateException e) {
            progress.print("soak: the test failed: ");
            e.printStackTrace(progress);
            return 1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            progress.println("soak: interrupted");
            return 1;
        }
    }

    private static boolean canIsolate(SoakOptions options, PrintStream progress) {
        if (options.hosts() != SoakOptions.Hosts.BEST) {
            return false;
        }
        Optional<String> obstacle = Namespaces.obstacle();
        progress.println(obstacle.map(reason ->
                        "the servers share this machine's network and disk; separate hosts need root, iproute2,"
                                + " nftables, e2fsprogs and cc (" + reason + ")")
                .orElse("each server gets its own network namespace and disk"));
        return obstacle.isEmpty();
    }

    /** Leaves faults of disks and clocks out if this machine cannot simulate them. */
    private static SoakOptions withPossibleFaults(SoakOptions options, PrintStream progress) {
        List<FaultKind> others = options.faults().stream()
                .filter(kind -> !kind.needsFaultyMachine())
                .toList();
        if (others.size() == options.faults().size() || FaultyMachine.isPossible()) {
            return options;
        }
        if (others.isEmpty()) {
            throw new UsageException("disk and clock faults need Linux and a C compiler (cc)");
        }
        progress.println("skipping disk and clock faults, which need Linux and a C compiler (cc)");
        return options.withFaults(others);
    }

    private int run() throws IOException, InterruptedException, KeeperException {
        Deadline end = Deadline.in(Duration.ofSeconds(options.seconds()));
        // Ctrl-C ends a long run.
        Runtime.getRuntime().addShutdownHook(new Thread(this::printReport, "report-at-exit"));
        do {
            if (!survives(options.setup().orElseGet(this::drawSetup), end)) {
                return 1;
            }
        } while (!end.hasPassed());
        printReport();
        out.println("\nno violation");
        return 0;
    }

    private void printReport() {
        out.print(report.getAndSet(""));
    }

    private Setup drawSetup() {
        Setup drawn = Setup.draw(seed);
        return options.mayUpgrade() ? drawn : drawn.without(Feature.UPGRADE);
    }

    /** Returns the seed at which a new ensemble replaces the one that starts now. */
    private long endSeed() {
        return options.setup()
                .map(given -> given.has(Feature.UPGRADE) ? seed + 1 : Long.MAX_VALUE)
                .orElse(seed + ROUNDS_OF_DRAWN_ENSEMBLE);
    }

    /** Runs the rounds of one ensemble. Prints the report and returns false after a violation. */
    private boolean survives(Setup first, Deadline end) throws IOException, InterruptedException, KeeperException {
        progress.println("seed " + seed + "; starting an ensemble with " + first.options());
        Optional<ReleasedBuild> build =
                first.has(Feature.UPGRADE) ? Optional.of(ReleasedBuild.of(ReleasedBuild.PREVIOUS)) : Optional.empty();
        long endSeed = endSeed();
        try (Servers servers = Servers.start(options, first, build)) {
            Setup setup = first;
            do {
                RoundResult round = runRound(servers, setup);
                summary.add(round);
                report.set(summary.report());
                progress.println(summary.progress(Duration.ofNanos(System.nanoTime() - startNanos), seed, round));
                if (!round.violations().isEmpty()) {
                    servers.keepFiles();
                    printReport();
                    print(round.violations(), servers, setup);
                    return false;
                }
                setup = setup.without(Feature.UPGRADE);
                seed++;
            } while (seed < endSeed && !end.hasPassed());
        }
        return true;
    }

    private RoundResult runRound(Servers servers, Setup setup)
            throws IOException, InterruptedException, KeeperException {
        try {
            return Round.run(servers, options, setup, seed);
        } catch (IOException | KeeperException | RuntimeException e) {
            servers.keepFiles();
            progress.println("seed " + seed + " failed, logs in " + servers.folder());
            throw e;
        }
    }

    private void print(List<Violation> violations, Servers servers, Setup setup) {
        out.println("\n" + violations.size() + " violations");
        violations.stream()
                .limit(SHOWN_MAX)
                .forEach(violation -> out.println("  " + violation.check() + ": " + violation.text()));
        out.println("repeat the faults: " + options.commandFor(seed, setup));
        out.println("logs and data:     " + servers.folder());
    }
}
