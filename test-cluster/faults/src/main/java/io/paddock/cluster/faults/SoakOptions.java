package io.paddock.cluster.faults;

import io.paddock.cluster.faults.Setup.Feature;
import io.paddock.cluster.faults.clients.Pace;
import io.paddock.cluster.faults.planted.PlantedBug;
import io.paddock.cluster.time.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The options of the command {@code bin/soak}.
 *
 * @param seconds how long to begin new rounds; at least one round runs
 * @param setup the ensemble; if it is empty, the seeds draw one after the other
 * @param seed the seed of the first round; each later one has the next seed
 * @param waves how often faults happen in a round before it checks everything
 * @param faults the kinds of faults to draw from
 * @param pace how often clients send requests
 * @param recoverySeconds in which time each server must accept writes after the faults have ended
 * @param hosts where the servers run
 * @param home the folder with the product's sources
 * @param bugs the planted bugs to look for
 * @param task what to do
 */
record SoakOptions(
        int seconds,
        Optional<Setup> setup,
        long seed,
        int waves,
        List<FaultKind> faults,
        Pace pace,
        int recoverySeconds,
        Hosts hosts,
        Path home,
        List<PlantedBug> bugs,
        Task task) {
    private static final int SEED_MAX = 1_000_000;
    private static final int SERVERS_MAX = 9;
    private static final int RECOVERY_SECONDS_MAX = 86_400;
    private static final Duration SHORTEST_SESSION = Duration.ofSeconds(40);
    private static final Duration SHORTEST_STEP = Duration.ofMinutes(1);
    private static final String DEFAULT_WAVES = "5";
    private static final String DEFAULT_PACE = "10";
    private static final int PACE_MS_MAX = 1_000;
    private static final String UNPRIVILEGED = "--unprivileged";
    private static final String YES = "yes";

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
        /** On hosts of their own. Only for the process that {@link IsolatedRun} starts. */
        OWN
    }

    /** The tasks of the command. */
    enum Task {
        /** Test the current build. */
        TEST,
        /** Test changed builds with planted bugs. */
        FIND_PLANTED_BUGS,
        /** Print the usage. */
        HELP
    }

    /**
     * Parses a command line.
     *
     * @throws UsageException if it is invalid
     */
    static SoakOptions parse(List<String> arguments) {
        Map<String, String> values = new TreeMap<>(Map.of(
                "--seconds",
                "60",
                "--servers",
                "3",
                "--observers",
                "0",
                "--seed",
                Integer.toString(new Random().nextInt(SEED_MAX)),
                "--waves",
                DEFAULT_WAVES,
                "--faults",
                titles(List.of(FaultKind.values())),
                "--pace",
                DEFAULT_PACE,
                "--recovery",
                "10",
                "--bugs",
                Arrays.stream(PlantedBug.values()).map(PlantedBug::title).collect(Collectors.joining(",")),
                "--home",
                "."));
        Set<String> flags = new TreeSet<>(List.of("--planted", "--help", UNPRIVILEGED, IsolatedRun.OPTION));
        Arrays.stream(Feature.values()).map(Feature::option).forEach(flags::add);
        int at = 0;
        while (at < arguments.size()) {
            String name = arguments.get(at++);
            if (flags.contains(name)) {
                values.put(name, YES);
            } else if (!values.containsKey(name)) {
                throw new UsageException("unknown option " + name);
            } else if (at == arguments.size()) {
                throw new UsageException(name + " needs a value");
            } else {
                values.put(name, arguments.get(at++));
            }
        }
        Setup setup = setup(values);
        boolean isGiven =
                !setup.equals(Setup.PLAIN) || arguments.contains("--servers") || arguments.contains("--observers");
        return of(values, isGiven ? Optional.of(setup) : Optional.empty());
    }

    private static Setup setup(Map<String, String> values) {
        return new Setup(
                number(values, "--servers", 3, SERVERS_MAX),
                number(values, "--observers", 0, SERVERS_MAX),
                Arrays.stream(Feature.values())
                        .filter(feature -> values.containsKey(feature.option()))
                        .collect(Collectors.toSet()));
    }

    private static SoakOptions of(Map<String, String> values, Optional<Setup> setup) {
        Task task = values.containsKey("--planted") ? Task.FIND_PLANTED_BUGS : Task.TEST;
        Hosts wanted = values.containsKey(UNPRIVILEGED) ? Hosts.SHARED : Hosts.BEST;
        return new SoakOptions(
                number(values, "--seconds", 1, Integer.MAX_VALUE),
                setup,
                number(values, "--seed", 0, Integer.MAX_VALUE),
                number(values, "--waves", 1, Integer.MAX_VALUE),
                kinds(values.get("--faults")),
                new Pace(Duration.ofMillis(number(values, "--pace", 1, PACE_MS_MAX))),
                number(values, "--recovery", 1, RECOVERY_SECONDS_MAX),
                values.containsKey(IsolatedRun.OPTION) ? Hosts.OWN : wanted,
                Path.of(values.get("--home")),
                bugs(values.get("--bugs")),
                values.containsKey("--help") ? Task.HELP : task);
    }

    /** Returns whether an ensemble may begin with the previous release, which only the history of the repository has. */
    boolean mayUpgrade() {
        return task == Task.TEST
                && setup.map(given -> given.has(Feature.UPGRADE)).orElseGet(() -> Files.exists(home.resolve(".git")));
    }

    /** Returns a copy that draws only from these faults. */
    SoakOptions withFaults(List<FaultKind> kinds) {
        return new SoakOptions(seconds, setup, seed, waves, kinds, pace, recoverySeconds, hosts, home, bugs, task);
    }

    /** Returns these options with another time for the recovery. */
    SoakOptions withRecovery(int limitSeconds) {
        return new SoakOptions(seconds, setup, seed, waves, faults, pace, limitSeconds, hosts, home, bugs, task);
    }

    /**
     * Returns the time-out of sessions that must survive all faults. ZooKeeper's client gives up a session itself if it
     * finds no server for a third longer, which may happen while all servers start on a busy machine.
     */
    int sessionTimeoutMs() {
        return Math.toIntExact(Math.max(SHORTEST_SESSION.toMillis(), 2_000L * recoverySeconds));
    }

    /** Returns the limit for one step of a check, which only a broken server or a very slow machine exceeds. */
    Deadline nextStep() {
        return Deadline.in(SHORTEST_STEP.plusSeconds(2L * recoverySeconds));
    }

    private static int number(Map<String, String> values, String name, int min, int max) {
        String value = values.get(name);
        try {
            int number = Integer.parseInt(value);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException notANumber) {
            throw new UsageException(name + " needs a number, not '" + value + "'");
        }
        throw new UsageException(name + " needs a number from " + min + " to " + max + ", not " + value);
    }

    /** Parses a list of faults. */
    static List<FaultKind> kinds(String value) {
        List<FaultKind> kinds = new ArrayList<>();
        for (String title : value.split(",", -1)) {
            kinds.add(FaultKind.named(title)
                    .orElseThrow(() -> new UsageException(
                            "unknown fault '" + title + "'; the faults are " + titles(List.of(FaultKind.values())))));
        }
        return kinds;
    }

    private static List<PlantedBug> bugs(String value) {
        return Arrays.stream(value.split(",", -1))
                .map(title ->
                        PlantedBug.named(title).orElseThrow(() -> new UsageException("unknown bug '" + title + "'")))
                .toList();
    }

    private static String titles(List<FaultKind> kinds) {
        return kinds.stream().map(FaultKind::title).collect(Collectors.joining(","));
    }

    /** Returns the command that repeats only the round with this seed. */
    String commandFor(long roundSeed, Setup ensemble) {
        String command = "bin/soak --seconds 1 --seed " + roundSeed + " " + ensemble.options();
        if (waves != Integer.parseInt(DEFAULT_WAVES)) {
            command += " --waves " + waves;
        }
        if (pace.beat().toMillis() != Integer.parseInt(DEFAULT_PACE)) {
            command += " --pace " + pace.beat().toMillis();
        }
        if (faults.size() < FaultKind.values().length) {
            command += " --faults " + titles(faults);
        }
        return hosts == Hosts.SHARED ? command + " " + UNPRIVILEGED : command;
    }

    /** Returns the text of {@code --help}. */
    static String usage() {
        StringBuilder text = new StringBuilder("""
            usage: bin/soak [OPTION ...]
            Starts Paddock servers on this machine, disturbs them and their network while clients
            read and write, and checks that the clients see what docs/guarantees.md promises.

            options:
              --seconds N      begin new rounds for this time (60)
              --seed N         seed of the first round; the same seed draws the same faults (random)
              --waves N        how often faults happen in a round before it checks everything (5)
              --faults LIST    only these faults, separated by commas (all)
              --pace N         milliseconds between two requests of each client (10)
              --recovery N     each server must accept writes within N seconds after the faults (10);
                               allow more on a busy machine
              --unprivileged   also as root, do without a network namespace and a disk for each server
              --planted        test servers with deliberate bugs instead, one bug after the other;
                               prints which check finds each
              --bugs LIST      only these planted bugs (all)
              --help           print this

            the ensemble; without these options, the seed draws a new one every ten rounds:
              --servers N      voting servers, usually 3 or 5 (3)
              --observers N    observers (0)
              --tls            the servers encrypt their connections to each other
              --linearizable   the servers use paddock.linearizableReads, and the test expects it of all reads
              --small-memory   the servers have a tiny heap and cache
              --upgrade        the servers begin with the previous release, and the first round upgrades them

            faults:
            """);
        for (FaultKind kind : FaultKind.values()) {
            text.append(String.format(Locale.ROOT, "  %-22s %s%n", kind.title(), kind.meaning()));
        }
        text.append("""

            planted bugs:
            """);
        for (PlantedBug bug : PlantedBug.values()) {
            text.append(String.format(Locale.ROOT, "  %-22s %s%n", bug.title(), bug.meaning()));
        }
        return text.append("""

            In half of the waves there is one fault, in the others up to four at once. After each wave all
            servers must recover. The first violation ends the run. Its logs are kept. Ctrl-C ends the run
            with the report of the completed rounds.

            examples:
              bin/soak                                    one minute, all faults
              bin/soak --seconds 21600 --servers 5 --tls  six hours
              bin/soak --faults kill,isolate --seed 7     two kinds of faults, always the same ones

            exit status: 0 no violation, or all planted bugs found; 1 a violation, a bug that was not found,
            or a failure of the test; 2 an invalid command line
            """).toString();
    }
}
