package io.paddock.cluster.faults;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.faults.Setup.Feature;
import io.paddock.cluster.faults.locks.KazooLocks;
import io.paddock.cluster.faults.machine.FaultyMachine;
import io.paddock.cluster.faults.sessions.Scene;
import io.paddock.cluster.faults.sessions.SessionLimits;
import io.paddock.cluster.faults.sessions.SessionResult;
import io.paddock.cluster.faults.sessions.SessionTrial;
import io.paddock.cluster.faults.stall.StallLimits;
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
import org.apache.zookeeper.KeeperException;

/**
 * The task of {@code bin/soak --sessions}. All rounds use one ensemble. A round goes on after a violation as long as the servers
 * recover. Owned by one thread; used once.
 */
final class SessionRun {
    private final SoakOptions options;
    private final SessionLimits limits;
    private final Setup setup;
    private final PrintStream out;
    private final PrintStream progress;
    private final Optional<String> kazooObstacle = KazooLocks.obstacle();
    private final List<String> violations = new ArrayList<>();

    SessionRun(SoakOptions options, PrintStream out, PrintStream progress) {
        StallLimits times = options.stalls().limits();
        this.options = options;
        this.limits = new SessionLimits(times.tick(), options.sessions().allowance(), times.pause());
        this.setup = options.setup().orElse(Setup.PLAIN);
        this.out = out;
        this.progress = progress;
    }

    /** Returns whether no promise was broken. */
    boolean run() throws IOException, InterruptedException, KeeperException {
        if (!FaultyMachine.isPossible()) {
            throw new UsageException("--sessions needs Linux and a C compiler (cc)");
        }
        kazooObstacle.ifPresent(reason ->
                progress.println("Java clients replace kazoo, which needs Debian's python3-kazoo (" + reason + ")"));
        Optional<ReleasedBuild> build = options.sessions().runsPreviousRelease()
                ? Optional.of(ReleasedBuild.of(ReleasedBuild.PREVIOUS))
                : Optional.empty();
        progress.println("starting an ensemble with " + setup.options());
        Deadline end = Deadline.in(Duration.ofSeconds(options.seconds()));
        long seed = options.seed();
        try (Servers servers = Servers.start(options, setup, build, settings())) {
            do {
                if (!survives(servers, seed++)) {
                    return false;
                }
            } while (!end.hasPassed());
        }
        out.println("no violation");
        return true;
    }

    private EnsembleSettings settings() throws IOException {
        EnsembleSettings quick = EnsembleSettings.of(ServerKind.PADDOCK, setup.voters());
        return (options.jvm() == SoakOptions.Jvm.SHIPPED ? ShippedJvmOptions.applyTo(quick, options.home()) : quick)
                .withObservers(setup.observers())
                .withTickTimeMs(Math.toIntExact(limits.tick().toMillis()))
                // A server with another tick must grant the same timeouts.
                .withConfig("minSessionTimeout", Long.toString(limits.tick().toMillis()))
                .withConfig("paddock.linearizableReads", Boolean.toString(setup.has(Feature.LINEARIZABLE)))
                // The heap determines RocksDB's cache and memtables, which some 40 MB then exceed.
                .withJvmArgument("-Xmx128m")
                .withConfig("paddock.cacheBytesMax", "1m");
    }

    private boolean survives(Servers servers, long seed) throws IOException, InterruptedException, KeeperException {
        try {
            runRound(servers, seed);
        } catch (IOException | KeeperException | RuntimeException e) {
            servers.keepFiles();
            violations.forEach(out::println);
            progress.println("seed " + seed + " failed, logs in " + servers.folder());
            throw e;
        }
        servers.problems().forEach(each -> violations.add(each.check() + ": " + each.text()));
        if (!violations.isEmpty()) {
            servers.keepFiles();
            out.println("\n" + violations.size() + " violations");
            violations.forEach(text -> out.println("  " + text));
            out.println("repeat the faults: " + options.commandFor(seed, setup));
            out.println("logs and data:     " + servers.folder());
        }
        return violations.isEmpty();
    }

    private void runRound(Servers servers, long seed) throws IOException, InterruptedException, KeeperException {
        List<Scene> scenes = options.sessions().draw(seed, options.waves());
        for (Scene scene : scenes.subList(options.skippedWaves(), scenes.size())) {
            LocalTime began = LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS);
            SessionResult result = SessionTrial.run(
                    scene, new StalledServers(servers, options, kazooObstacle.isEmpty()), servers::machine, limits);
            progress.println(DateTimeFormatter.ISO_LOCAL_TIME.format(began) + "  seed " + seed + ": " + scene.title()
                    + ": " + result.line());
            result.violations().forEach(text -> violations.add(scene.kind().title() + ": " + text));
            if (!result.hasRecovered() || !servers.problems().isEmpty()) {
                return;
            }
        }
    }
}
