package io.paddock.cluster.faults;

import io.paddock.cluster.faults.Setup.Feature;
import io.paddock.cluster.faults.SoakOptions.Hosts;
import io.paddock.cluster.faults.SoakOptions.Jvm;
import io.paddock.cluster.faults.SoakOptions.Task;
import io.paddock.cluster.faults.clients.Pace;
import io.paddock.cluster.faults.planted.PlantedBug;
import io.paddock.cluster.faults.sessions.Scene;
import io.paddock.cluster.faults.sessions.SessionCase;
import io.paddock.cluster.faults.stall.StallKind;
import io.paddock.cluster.faults.stall.StallLimits;
import io.paddock.cluster.faults.stall.StallPattern;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command line of {@code bin/soak}, and its help. */
@Command(
        name = "bin/soak",
        description = "Starts Paddock servers on this machine, disturbs them and their network while clients read and"
                + " write, and checks that the clients see what docs/reference/guarantees.md promises.",
        abbreviateSynopsis = true,
        sortOptions = false,
        separator = " ",
        usageHelpWidth = 120)
final class SoakCommandLine {
    static final int DEFAULT_WAVES = 5;
    static final int DEFAULT_PACE_MS = 10;

    /** Short rounds reach their checks soon. */
    private static final int PLANTED_WAVES = 2;

    /** No planted bug needs a high load, and busy clients delay the starts of the servers. */
    private static final int PLANTED_PACE_MS = 50;

    private static final int SEED_MAX = 1_000_000;
    private static final int SERVERS_MAX = 9;
    private static final int RECOVERY_SECONDS_MAX = 86_400;
    private static final int PACE_MS_MAX = 1_000;
    private static final int TICK_MS_MIN = 100;
    private static final int TICK_MS_MAX = 10_000;
    private static final String DEFAULT = " (${DEFAULT-VALUE})";

    @Option(names = "--seconds", paramLabel = "N", description = "begin new rounds for this time" + DEFAULT)
    private int seconds = 60;

    @Option(names = "--seed", paramLabel = "N", description = "of the first round; it determines the faults (random)")
    private int seed = new Random().nextInt(SEED_MAX);

    @Option(names = "--waves", paramLabel = "N", description = "waves of faults before a round checks all" + DEFAULT)
    private int waves = DEFAULT_WAVES;

    @Option(names = "--skip-waves", paramLabel = "N", description = "leave out the first N waves of a round" + DEFAULT)
    private int skippedWaves;

    @Option(names = "--faults", paramLabel = "LIST", description = "only these faults, separated by commas (all)")
    private String faults = FaultKind.titles(List.of(FaultKind.values()));

    @Option(names = "--pace", paramLabel = "N", description = "milliseconds between a client's requests" + DEFAULT)
    private int paceMs = DEFAULT_PACE_MS;

    @Option(
            names = "--recovery",
            paramLabel = "N",
            description = "each server must accept writes N seconds after the faults and the starts" + DEFAULT)
    private int recoverySeconds = 10;

    @Option(names = "--unprivileged", description = "even as root, give no server its own network namespace and disk")
    private boolean isUnprivileged;

    @Option(names = "--quick-start", description = "save CPU time: do not give the servers the JVM options in conf")
    private boolean startsQuickly;

    @Option(names = "--planted", description = "test servers with deliberate bugs, and print which check finds each")
    private boolean isPlanted;

    @Option(names = "--bugs", paramLabel = "LIST", description = "only these planted bugs (all)")
    private String bugs =
            Arrays.stream(PlantedBug.values()).map(PlantedBug::title).collect(Collectors.joining(","));

    @Option(
            names = "--stalls",
            paramLabel = "LIST",
            description = "instead of faults, cause these stalls in turn, or any; needs root")
    private String stalls = "";

    @Option(
            names = "--pause-limit",
            paramLabel = "N",
            description = "milliseconds that a stall or a load may delay a write (twice the promised 1.5 ticks)")
    private int pauseLimitMs;

    @Option(names = "--saturate", description = "instead of faults, overload the servers; any election is a violation")
    private boolean saturates;

    @Option(
            names = "--sessions",
            paramLabel = "LIST",
            description = "instead of faults, run these cases of sessions in turn, or any")
    private String sessions = "";

    @Option(names = "--allowance", paramLabel = "N", description = "with --sessions, 2 doubles the time for an expiry")
    private int allowance = 1;

    @Option(names = "--previous-release", description = "with --sessions, all servers run the previous release")
    private boolean runsPreviousRelease;

    @Option(
            names = "--tick-time",
            paramLabel = "N",
            description = "tickTime, with --stalls, --saturate or --sessions" + DEFAULT)
    private int tickTimeMs = StallOptions.DEFAULT_TICK_MS;

    @Option(
            names = "--old-servers",
            paramLabel = "N",
            description = "with the same, servers 1 to N run the previous release")
    private int oldServers;

    @Option(names = "--help", usageHelp = true, description = "print this")
    private boolean wantsHelp;

    @Option(names = "--servers", paramLabel = "N", description = "voting servers, usually 3 or 5" + DEFAULT)
    private int servers = 3;

    @Option(names = "--observers", paramLabel = "N", description = "observers" + DEFAULT)
    private int observers;

    @Option(names = "--founders", paramLabel = "N", description = "voters that bootstrap; reconfig adds the rest (all)")
    private int founders;

    @Option(names = "--tls", description = "the servers encrypt their connections to each other")
    private boolean hasTls;

    @Option(names = "--linearizable", description = "the servers use paddock.linearizableReads; all reads are checked")
    private boolean isLinearizable;

    @Option(names = "--distant", description = "a round trip between two servers takes at least 20 ms")
    private boolean isDistant;

    @Option(names = "--small-memory", description = "the servers have a tiny heap and cache")
    private boolean hasSmallMemory;

    @Option(names = "--upgrade", description = "each round upgrades a new ensemble from the previous release")
    private boolean upgrades;

    @Option(names = "--home", hidden = true)
    private Path home = Path.of(".");

    @Option(names = IsolatedRun.OPTION, hidden = true)
    private boolean isIsolated;

    private SoakCommandLine() {}

    /**
     * Parses a command line. If an option is repeated, its last value counts.
     *
     * @throws UsageException if it is invalid
     */
    static SoakOptions parse(List<String> arguments) {
        SoakCommandLine line = new SoakCommandLine();
        try {
            return line.options(new CommandLine(line)
                    .setOverwrittenOptionsAllowed(true)
                    .setExpandAtFiles(false)
                    .parseArgs(arguments.toArray(String[]::new)));
        } catch (ParameterException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private SoakOptions options(ParseResult given) {
        Task task = task(given);
        Optional<Setup> setup = setup(given);
        Hosts wanted = isUnprivileged || task == Task.SESSIONS ? Hosts.SHARED : Hosts.BEST;
        SessionOptions sessionOptions = sessionOptions(given);
        int chosenWaves = given.hasMatchedOption("--waves") ? waves : usualWaves(sessionOptions);
        int chosenPaceMs = isPlanted && !given.hasMatchedOption("--pace") ? PLANTED_PACE_MS : paceMs;
        return new SoakOptions(
                within("--seconds", seconds, 1, Integer.MAX_VALUE),
                setup,
                within("--seed", seed, 0, Integer.MAX_VALUE),
                within("--waves", chosenWaves, 1, Integer.MAX_VALUE),
                within("--skip-waves", skippedWaves, 0, chosenWaves - 1),
                task == Task.TEST || task == Task.FIND_PLANTED_BUGS ? FaultKind.kinds(faults) : List.of(),
                new Pace(Duration.ofMillis(within("--pace", chosenPaceMs, 1, PACE_MS_MAX))),
                within("--recovery", recoverySeconds, 1, RECOVERY_SECONDS_MAX),
                isIsolated ? Hosts.OWN : wanted,
                startsQuickly ? Jvm.QUICK_START : Jvm.SHIPPED,
                home,
                bugs(),
                stallOptions(given, setup),
                sessionOptions,
                wantsHelp ? Task.HELP : task);
    }

    private int usualWaves(SessionOptions chosen) {
        return isPlanted ? PLANTED_WAVES : chosen.usualWaves();
    }

    private SessionOptions sessionOptions(ParseResult given) {
        if (!given.hasMatchedOption("--sessions")) {
            if (Stream.of("--allowance", "--previous-release").anyMatch(given::hasMatchedOption)) {
                throw new UsageException("--allowance and --previous-release need --sessions");
            }
            return SessionOptions.NONE;
        }
        List<String> patterns = List.of(sessions.split(",", -1));
        for (String pattern : patterns) {
            if (!Scene.isPattern(pattern)) {
                throw new UsageException("unknown case of sessions '" + pattern + "'");
            }
        }
        return new SessionOptions(patterns, within("--allowance", allowance, 1, 2), runsPreviousRelease);
    }

    private Task task(ParseResult given) {
        if (given.hasMatchedOption("--sessions")) {
            List<String> excluded = List.of(
                    "--stalls", "--saturate", "--faults", "--planted", "--upgrade", "--old-servers", "--small-memory");
            if (excluded.stream().anyMatch(given::hasMatchedOption)) {
                throw new UsageException("--sessions excludes " + String.join(", ", excluded));
            }
            return Task.SESSIONS;
        }
        if (!saturates && !given.hasMatchedOption("--stalls")) {
            if (Stream.of("--pause-limit", "--tick-time", "--old-servers").anyMatch(given::hasMatchedOption)) {
                throw new UsageException("--pause-limit, --tick-time and --old-servers need --stalls or --saturate");
            }
            return isPlanted ? Task.FIND_PLANTED_BUGS : Task.TEST;
        }
        if (Stream.of("--stalls", "--saturate", "--faults", "--planted", "--upgrade")
                        .filter(given::hasMatchedOption)
                        .count()
                > 1) {
            throw new UsageException("--stalls and --saturate exclude each other, --faults, --planted and --upgrade");
        }
        return saturates ? Task.SATURATE : Task.STALL;
    }

    private StallOptions stallOptions(ParseResult given, Optional<Setup> setup) {
        Duration tick = Duration.ofMillis(within("--tick-time", tickTimeMs, TICK_MS_MIN, TICK_MS_MAX));
        StallLimits limits = given.hasMatchedOption("--pause-limit")
                ? new StallLimits(tick, Duration.ofMillis(within("--pause-limit", pauseLimitMs, 1, Integer.MAX_VALUE)))
                : StallLimits.ofTick(tick);
        StallOptions chosen = new StallOptions(
                given.hasMatchedOption("--stalls") ? patterns() : List.of(),
                limits,
                within("--old-servers", oldServers, 0, 2 * SERVERS_MAX));
        if (chosen.needsObserver()
                && setup.filter(each -> each.observers() == 0).isPresent()) {
            throw new UsageException("a stall of an observer needs --observers");
        }
        return chosen;
    }

    private List<StallPattern> patterns() {
        try {
            return Arrays.stream(stalls.split(",", -1)).map(StallPattern::new).toList();
        } catch (IllegalArgumentException invalid) {
            throw new UsageException(invalid.getMessage());
        }
    }

    private Optional<Setup> setup(ParseResult given) {
        Set<Feature> features = EnumSet.allOf(Feature.class);
        features.removeIf(feature -> !has(feature));
        if (features.isEmpty()
                && Stream.of("--servers", "--observers", "--founders").noneMatch(given::hasMatchedOption)) {
            return Optional.empty();
        }
        int voters = within("--servers", servers, 3, SERVERS_MAX);
        int first = given.hasMatchedOption("--founders") ? within("--founders", founders, 1, voters) : voters;
        return Optional.of(new Setup(voters, within("--observers", observers, 0, SERVERS_MAX), first, features));
    }

    private boolean has(Feature feature) {
        return switch (feature) {
            case TLS -> hasTls;
            case LINEARIZABLE -> isLinearizable;
            case SMALL_MEMORY -> hasSmallMemory;
            case UPGRADE -> upgrades;
            case DISTANT -> isDistant;
        };
    }

    private static int within(String name, int number, int min, int max) {
        if (number < min || number > max) {
            throw new UsageException(name + " needs a number from " + min + " to " + max + ", not " + number);
        }
        return number;
    }

    private List<PlantedBug> bugs() {
        return Arrays.stream(bugs.split(",", -1))
                .map(title ->
                        PlantedBug.named(title).orElseThrow(() -> new UsageException("unknown bug '" + title + "'")))
                .toList();
    }

    /** Returns the text of {@code --help}. */
    static String usage() {
        StringBuilder text =
                new StringBuilder(new CommandLine(new SoakCommandLine()).getUsageMessage(CommandLine.Help.Ansi.OFF));
        text.append("""

            The options from --servers on describe the ensemble. Without them, the seed draws a new one every ten rounds.

            faults:
            """);
        for (FaultKind kind : FaultKind.values()) {
            text.append(String.format(Locale.ROOT, "  %-22s %s%n", kind.title(), kind.meaning()));
        }
        text.append("""

            stalls, by what they stop:
            """);
        for (StallKind kind : StallKind.values()) {
            text.append(String.format(Locale.ROOT, "  %-22s %s%n", kind.title(), kind.meaning()));
        }
        text.append("\nA stall may name one word of each line, after colons. The seed draws the others.\n");
        StallPattern.properties().forEach(words -> text.append("  " + words + "\n"));
        text.append("\ncases of sessions; after a name, :any lets the seed vary the case:\n");
        for (SessionCase kind : SessionCase.values()) {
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
              bin/soak --stalls volume:leader:stop        freeze the volume of the leader, five times in each round
              bin/soak --sessions any --seconds 600       applications at work, and faults that stop all service

            exit status: 0 no violation, or all planted bugs found; 1 a violation, a bug that was not found,
            or a failure of the test; 2 an invalid command line
            """).toString();
    }
}
