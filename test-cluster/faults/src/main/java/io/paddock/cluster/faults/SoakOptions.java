package io.paddock.cluster.faults;

import io.paddock.cluster.faults.Setup.Feature;
import io.paddock.cluster.faults.clients.Pace;
import io.paddock.cluster.faults.planted.PlantedBug;
import io.paddock.cluster.time.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The options of the command {@code bin/soak}.
 *
 * @param seconds how long to begin new rounds; at least one round runs
 * @param setup the ensemble; if it is empty, the seeds draw one after the other
 * @param seed the seed of the first round; each later one has the next seed
 * @param waves how often faults happen in a round before it checks everything
 * @param skippedWaves how many of the first waves a round leaves out
 * @param faults the kinds of faults to draw from
 * @param pace how often clients send requests
 * @param recoverySeconds in which time each server must accept writes after the faults have ended
 * @param hosts where the servers run
 * @param jvm the JVM options of the servers
 * @param home the folder with the product's sources
 * @param bugs the planted bugs to look for
 * @param stalls the options of stalls
 * @param sessions the options of the cases of sessions
 * @param task what to do
 */
record SoakOptions(
        int seconds,
        Optional<Setup> setup,
        long seed,
        int waves,
        int skippedWaves,
        List<FaultKind> faults,
        Pace pace,
        int recoverySeconds,
        Hosts hosts,
        Jvm jvm,
        Path home,
        List<PlantedBug> bugs,
        StallOptions stalls,
        SessionOptions sessions,
        Task task) {
    private static final Duration SHORTEST_SESSION = Duration.ofSeconds(40);
    private static final int SESSION_TICKS_MAX = 20;
    private static final Duration SHORTEST_STEP = Duration.ofMinutes(1);

    /** Copies the list. */
    SoakOptions {
        faults = List.copyOf(faults);
        bugs = List.copyOf(bugs);
    }

    /** Where the servers run. */
    enum Hosts {
        /** On hosts of their own if this user can create them. */
        BEST,
        /** On the network and the disk of this machine. */
        SHARED,
        /** On the network of this machine, each on a file system of its own. */
        VOLUMES,
        /** On hosts of their own. Only for the process that {@link IsolatedRun} starts. */
        OWN
    }

    /** The JVM options of the servers. */
    enum Jvm {
        /** Those of an installation. */
        SHIPPED,
        /** Those of the other tests, which cost less CPU time. */
        QUICK_START
    }

    /** The tasks of the command. */
    enum Task {
        /** Test the current build. */
        TEST,
        /** Make one server after the other half alive. */
        STALL,
        /** Overload servers without faults. */
        SATURATE,
        /** Run clients that behave like applications, and check when their sessions end. */
        SESSIONS,
        /** Test changed builds with planted bugs. */
        FIND_PLANTED_BUGS,
        /** Print the usage. */
        HELP
    }

    /** Returns whether an ensemble may begin with the previous release, which only the history of the repository has. */
    boolean mayUpgrade() {
        return task == Task.TEST
                && setup.map(given -> given.has(Feature.UPGRADE)).orElseGet(() -> Files.exists(home.resolve(".git")));
    }

    /** Returns a copy that draws only from these faults. */
    SoakOptions withFaults(List<FaultKind> kinds) {
        return new SoakOptions(
                seconds,
                setup,
                seed,
                waves,
                skippedWaves,
                kinds,
                pace,
                recoverySeconds,
                hosts,
                jvm,
                home,
                bugs,
                stalls,
                sessions,
                task);
    }

    /** Returns these options with another time for the recovery. */
    SoakOptions withRecovery(int limitSeconds) {
        return new SoakOptions(
                seconds,
                setup,
                seed,
                waves,
                skippedWaves,
                faults,
                pace,
                limitSeconds,
                hosts,
                jvm,
                home,
                bugs,
                stalls,
                sessions,
                task);
    }

    /**
     * Returns the time-out of sessions that must survive all faults. ZooKeeper's client gives up a session itself if it
     * finds no server for a third longer, which may happen while all servers start on a busy machine.
     */
    int sessionTimeoutMs() {
        // This is also the servers' maximum, which must not shorten the sessions of a case.
        long casesMs =
                task == Task.SESSIONS ? stalls.limits().ticks(SESSION_TICKS_MAX).toMillis() : 0;
        return Math.toIntExact(Math.max(Math.max(SHORTEST_SESSION.toMillis(), casesMs), 2_000L * recoverySeconds));
    }

    /** Returns the limit for one step of a check, which only a broken server or a very slow machine exceeds. */
    Deadline nextStep() {
        return Deadline.in(SHORTEST_STEP.plusSeconds(2L * recoverySeconds));
    }

    /** Returns the command that repeats only the round with this seed. */
    String commandFor(long roundSeed, Setup ensemble) {
        String command = "bin/soak --seconds 1 --seed " + roundSeed + " " + ensemble.options();
        if (waves != sessions.usualWaves()) {
            command += " --waves " + waves;
        }
        if (skippedWaves > 0) {
            command += " --skip-waves " + skippedWaves;
        }
        if (pace.beat().toMillis() != SoakCommandLine.DEFAULT_PACE_MS) {
            command += " --pace " + pace.beat().toMillis();
        }
        command += stalls.options() + sessions.options();
        if (task != Task.STALL && task != Task.SESSIONS && faults.size() < FaultKind.values().length) {
            command += " --faults " + FaultKind.titles(faults);
        }
        if (jvm == Jvm.QUICK_START) {
            command += " --quick-start";
        }
        return hosts == Hosts.SHARED && task != Task.SESSIONS ? command + " --unprivileged" : command;
    }
}
