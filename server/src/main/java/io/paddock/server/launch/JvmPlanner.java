package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import io.paddock.server.process.JavaCommand;
import io.paddock.server.process.Launcher;
import io.paddock.server.process.NameCache;
import io.paddock.server.process.SkippedOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Combines the operator's JVM options with Paddock's own. Each instance makes one plan. */
final class JvmPlanner {
    static final String LOG_LEVELS = "(?i)off|fatal|error|warn|info|debug|trace|all";

    private static final int CPUS_FOR_USUAL_OPTIONS = 4;
    private static final String JMX = "-Dcom.sun.management.jmxremote";
    private static final Predicate<String> COLLECTOR =
            matching("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC");
    private static final Predicate<String> TENURING =
            matching("-XX:((Initial|Max)TenuringThreshold=.*|\\+AlwaysTenure)");

    /** OpenJDK declares this option in globals_linux.hpp. On other systems, Java does not start with it. */
    private static final Predicate<String> LINUX_ONLY = matching("-XX:[+-]UseTransparentHugePages");

    private static final Predicate<String> OPENS_PORT =
            matching(JMX + ".*\\.port=.*|-javaagent:.*|-agentlib:jdwp=.*|-Xrunjdwp:.*");
    private static final Predicate<String> SIZE =
            matching("-X?m[xsn][0-9].*|-XX:\\w*(HeapSize|NewSize|OldSize|RAM\\w*)=.*");
    private static final Predicate<String> TAKES_MEMORY =
            SIZE.or(matching("-XX:\\+(AlwaysPreTouch|AggressiveHeap|UseLargePages|UseHugeTLBFS|UseSHM)"));
    private static final Predicate<String> WRITES_FILE =
            matching("-XX:(LogFile|ErrorFile|HeapDumpPath|StartFlightRecording)\\b.*"
                    + "|-XX:\\+(LogVMOutput|HeapDumpOnOutOfMemoryError)|-Dlog4j2?\\.configurationFile=.*");
    private static final Predicate<String> FILE_OF_OPTIONS = matching("@.*|-XX:(Flags|VMOptionsFile)=.*");

    /** Every user can read a command line, and it has another syntax for quotes. */
    private static final Predicate<String> STAYS_IN_FILE = matching(
                    "(?is).*([\\s\"'\\\\#]|(pass\\w*|digest|secret|token|key|operators)=).*")
            .or(FILE_OF_OPTIONS);

    /** The options of Java 8 that are gone, other than those that begin with -XX. */
    private static final Predicate<String> REMOVED =
            matching("-d32|-d64|-X(incgc|(no)?concgc|prof|bootclasspath(/p)?:.*)|-Djava\\.(endorsed|ext)\\.dirs=.*");

    /** A property that lacks the blank before it may restrict access. */
    private static final Predicate<String> HIDES_PROPERTY = matching("-X.*-D[a-z].*=.*");

    /** Java applies each of these words or rejects it, even while it skips unknown options. */
    private static final Predicate<String> NEVER_SKIPPED = matching(
            "(?s)[^-].*|-D.*|-X?(m[xsn]|ss)[0-9].*"
                    + "|-X(log(:.*)?|(loggc|share|verify|bootclasspath/a):.*|run.*|check:jni|int|comp|mixed|batch|rs|debug|noclassgc)"
                    + "|-X(showSettings(:\\w+)?|noagent|diag|future)"
                    + "|-(javaagent|agentlib|agentpath):.*|-verbose(:(gc|class|jni|module))?|-(server|client|showversion|noverify)"
                    + "|-([ed]s?a|(en|dis)able(system)?assertions)(:.*)?"
                    + "|--(add-(opens|exports|reads|modules)|enable-(preview|native-access)|illegal-(native-)?access|sun-misc-unsafe-memory-access)(=.*)?");

    private static final Predicate<String> TUNING =
            matching("(?s)-XX:[+-]?\\w+([=:].*)?").and(HIDES_PROPERTY.negate());

    /** Java refuses the cache next to options for archives. It would use no archive at all with other modules or pointers. */
    private static final Predicate<String> EXCLUDES_AOT_CACHE =
            matching("-Xshare.*|-XX:.*(Shared|Archive|AOT|UseZGC|Compressed|CompactObject|FlightRecord).*|-XX:Flags=.*"
                    + "|-javaagent.*|-agent.*|-Xrun.*|-Xbootclasspath.*|--.*|-Dcom\\.sun\\.management.*");

    private static final Pattern LOG_FILE = Pattern.compile("-Xloggc:(.*)|-Xlog:[^:]*:(?:file=)?([^:]*).*");

    /** Its groups are the selection, the decorators, and the options of the file. */
    private static final Pattern LOG_PARTS = Pattern.compile("(-Xlog:[^:]*):(?:\"[^\"]*\"|[^:])*:?([^:]*):?(.*)");

    private final Environment environment;
    private final Host host;
    private final WriteAccess access;

    private final Map<String, String> implicit = new TreeMap<>();
    private final List<String> fromFile = new ArrayList<>();
    private final List<String> postponed = new ArrayList<>();
    private final List<String> withheld = new ArrayList<>();
    private final List<String> ignored = new ArrayList<>();

    JvmPlanner(Environment environment, Host host, WriteAccess access) {
        this.environment = environment;
        this.host = host;
        this.access = access;
    }

    private static Predicate<String> matching(String pattern) {
        return Pattern.compile(pattern).asMatchPredicate();
    }

    /** Plans for the server of a data directory, where ZooKeeper may run until a migration is complete. */
    JvmPlan plan(Path dataDir) throws ConfigException, InvalidVariableException {
        return ZooKeeperData.isMigrating(host, dataDir) ? planNextToZooKeeper() : plan();
    }

    JvmPlan plan() throws ConfigException, InvalidVariableException {
        if (environment.has("PADDOCK_NEXT_TO_ZOOKEEPER")) {
            return planNextToZooKeeper();
        }
        List<String> given = givenOptions();
        Environment.IMPLICIT_OPTIONS.forEach(name -> implicit.put(name, environment.get(name)));
        String heap = Heap.alone(environment, environment.expand(given));
        List<String> usable = usable(given);
        List<String> leading = new ArrayList<>(Heap.options(heap, environment, environment.expand(given)));
        leading.addAll(NameCache.options(withImplicit(usable), Path.of(environment.get("PADDOCK_ROOT"))));
        return complete(heap, leading, usable, true);
    }

    /** The options are ZooKeeper's own then, and it still has their ports, memory and files. */
    private JvmPlan planNextToZooKeeper() throws ConfigException, InvalidVariableException {
        for (String name : Environment.IMPLICIT_OPTIONS) {
            implicit.put(name, String.join(" ", withoutZooKeepersResources(environment.words(name))));
        }
        List<String> given = usable(withoutZooKeepersResources(givenOptions()));
        String heap = Heap.nextToZooKeeper(environment, withheld);
        List<String> size = Heap.growingTo(heap, heap);
        if (given.stream().anyMatch(FILE_OF_OPTIONS)) {
            // Such a file may restrict access, so it stays, and later options override it.
            given.addAll(size);
            given.add("-XX:-AlwaysPreTouch");
        }
        return complete(heap, size, given, false);
    }

    private List<String> withoutZooKeepersResources(List<String> options) {
        List<String> kept = new ArrayList<>();
        for (String option : options) {
            List<String> inFile = plainOptionsIn(option);
            if (inFile.stream().anyMatch(OPENS_PORT.or(JvmPlanner::takesMemoryOrFile))) {
                kept.addAll(withoutZooKeepersResources(inFile));
            } else if (OPENS_PORT.test(option)) {
                postponed.add(option.split("=", 2)[0]);
            } else if (takesMemoryOrFile(option)) {
                withheld.add(option);
            } else {
                kept.add(option);
            }
        }
        return kept;
    }

    private static boolean takesMemoryOrFile(String option) {
        return TAKES_MEMORY.or(WRITES_FILE).test(option) || logFile(option).isPresent();
    }

    /** Returns the content of a file of options, if it can stand on the command line instead. */
    private List<String> plainOptionsIn(String option) {
        List<String> words = JavaCommand.namesFile(option) ? environment.expand(List.of(option)) : List.of();
        return words.stream().anyMatch(STAYS_IN_FILE) ? List.of() : words;
    }

    private List<String> givenOptions() throws ConfigException, InvalidVariableException {
        require("PADDOCK_LOG_LEVEL", LOG_LEVELS, "error, warn, info, debug or trace");
        require("JMXLOCALONLY", "(?i)true|false", "true or false");
        new KafkaOptions(environment).requireEffect();
        List<String> words = environment.serverOptions();
        List<String> options = jmxOptions(words);
        for (String word : words) {
            // An agent that is named in two variables would open its port twice.
            if (!word.startsWith("-javaagent:") || !options.contains(word)) {
                options.add(word);
            }
        }
        return options;
    }

    private void require(String name, String pattern, String expected) throws InvalidVariableException {
        if (environment.has(name) && !environment.get(name).matches(pattern)) {
            throw new InvalidVariableException(name, environment.get(name), expected);
        }
    }

    /** Translates ZooKeeper's variables. Unlike there, JMX is off without JMXPORT or JMXLOCALONLY. */
    private List<String> jmxOptions(List<String> given) {
        List<String> options = new ArrayList<>();
        if (!environment.getOr("JMXDISABLE", "false").equals("false")) {
            return options;
        }
        // Java's own local.only does not restrict the port.
        List<String> local = environment.get("JMXLOCALONLY").equalsIgnoreCase("true")
                ? List.of(JMX + ".host=127.0.0.1", "-Djava.rmi.server.hostname=127.0.0.1")
                : List.of();
        if (environment.has("JMXPORT")) {
            options.add(JMX + ".port=" + environment.get("JMXPORT").strip());
            options.add(JMX + ".authenticate="
                    + environment.getOr("JMXAUTH", "false").strip());
            options.add(JMX + ".ssl=" + environment.getOr("JMXSSL", "false").strip());
            options.addAll(local);
            if (environment.has("JMXHOSTNAME")) {
                options.add("-Djava.rmi.server.hostname="
                        + environment.get("JMXHOSTNAME").strip());
            }
        } else if (environment.has("JMXLOCALONLY")) {
            options.addAll(List.of(JMX, JMX + ".local.only=" + environment.get("JMXLOCALONLY")));
            if (given.stream().anyMatch(option -> option.startsWith(JMX + ".port="))) {
                options.addAll(local);
            }
        }
        return options;
    }

    /** Leaves out the options that Java is known to reject even while it skips unknown ones. */
    private List<String> usable(List<String> given) throws ConfigException {
        readOptionsFile(given);
        List<String> kept = new ArrayList<>();
        for (String option : given) {
            if (HIDES_PROPERTY.test(option) || (!REMOVED.test(option) && canWriteLog(option))) {
                kept.add(option);
            } else {
                ignored.add(option);
            }
        }
        return kept;
    }

    /**
     * Java would skip every word that it does not know, such as a mistyped agent or heap size, but the server can name
     * only the skipped -XX options. So any other unfamiliar word leaves Java strict.
     */
    private static boolean maySkipUnknown(List<String> options) {
        return options.stream().anyMatch(TUNING) && options.stream().allMatch(TUNING.or(NEVER_SKIPPED));
    }

    /**
     * Returns those options of a start that a check lacks next to the running server, in a form that takes no memory and
     * opens no log. Java then rejects the same mistakes. It must not load the agents.
     */
    static List<String> forCheck(List<String> start) {
        List<String> options = new ArrayList<>();
        options.add(start.contains(SkippedOptions.FLAG) ? SkippedOptions.FLAG : SkippedOptions.FLAG.replace('+', '-'));
        for (String option : start) {
            Matcher log = LOG_PARTS.matcher(option);
            if (log.matches() && logFile(option).isPresent()) {
                // Java reads the options of a file only where its name appears first, and refuses to rotate a device.
                String device = "/dev" + "/".repeat(options.size()) + "null";
                String rotation = log.group(3).isEmpty() ? "" : log.group(3) + ",";
                options.add(log.group(1) + ":file=" + device + ":" + log.group(2) + ":" + rotation + "filecount=0");
            }
        }
        options.add("-Xlog:disable");
        start.stream().filter(SIZE.or(matching("-Xm[sx].*"))).forEach(options::add);
        return Heap.onlyReserved(options);
    }

    private void readOptionsFile(List<String> given) throws ConfigException {
        int cpus = Heap.lastValue(given, "-XX:ActiveProcessorCount=")
                .filter(matching("[1-9][0-9]{0,8}"))
                .map(Integer::valueOf)
                .orElse(host.cpuCount());
        Path file = Path.of(
                environment.get("PADDOCK_ROOT"),
                "conf",
                cpus < CPUS_FOR_USUAL_OPTIONS ? "jvm-small.options" : "jvm.options");
        host.read(file)
                .orElseThrow(() -> new ConfigException(file + ": no such file"))
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .filter(option -> host.isLinux() || !LINUX_ONLY.test(option))
                .forEach(fromFile::add);
    }

    private boolean canWriteLog(String option) throws ConfigException {
        Optional<Path> file = logFile(option).map(host.workingDirectory()::resolve);
        return file.isEmpty()
                || access.isWritable(
                        host.exists(file.get()) ? file.get() : file.get().getParent());
    }

    private static Optional<String> logFile(String option) {
        return Optional.of(LOG_FILE.matcher(option))
                .filter(Matcher::matches)
                .map(match -> match.replaceFirst("$1$2").replace("\"", ""))
                .filter(file -> !List.of("", "stdout", "stderr").contains(file));
    }

    private List<String> defaults(List<String> given) {
        List<String> options = new ArrayList<>(fromFile);
        List<String> chosen = withImplicit(given);
        // Java rejects two collectors, and an initial threshold above the maximum.
        for (Predicate<String> kind : List.of(COLLECTOR, TENURING)) {
            if (chosen.stream().anyMatch(kind)) {
                options.removeIf(kind);
            }
        }
        // Java warns of what Netty and RocksDB do unless it is allowed.
        options.add("--enable-native-access=ALL-UNNAMED");
        options.add("--sun-misc-unsafe-memory-access=allow");
        return options;
    }

    private List<String> withImplicit(List<String> given) {
        List<String> chosen = new ArrayList<>(given);
        implicit.keySet().forEach(name -> chosen.addAll(environment.words(name)));
        return environment.expand(chosen);
    }

    private JvmPlan complete(String heap, List<String> leading, List<String> given, boolean isAlone)
            throws ConfigException {
        List<String> defaults = defaults(given);
        defaults.addAll(0, leading);
        if (maySkipUnknown(withImplicit(given))) {
            defaults.add(SkippedOptions.FLAG);
        }
        if (environment.has("PADDOCK_IGNORED_JAVA")) {
            ignored.add(0, "JAVA_HOME=" + environment.get("PADDOCK_IGNORED_JAVA"));
        }
        KafkaOptions kafka = new KafkaOptions(environment);
        List<String> sources =
                new ArrayList<>(environment.get("PADDOCK_FILES_READ").lines().toList());
        sources.addAll(kafka.sources());
        ExtraClassPath classPath = ExtraClassPath.of(environment, host);
        boolean hasAgent = withImplicit(given).stream().anyMatch(option -> option.startsWith("-javaagent:"));
        List<String> reports = Stream.of(
                        Map.entry("agent", hasAgent ? "true" : ""),
                        Map.entry("replacedJars", String.join(" ", classPath.replaced())),
                        Map.entry("postponed", String.join(" ", postponed)),
                        Map.entry("withheld", String.join(" ", withheld)),
                        Map.entry("files", String.join(", ", sources)),
                        Map.entry("fromKafka", String.join(" ", kafka.given())),
                        Map.entry("unused", String.join(" ", kafka.unused())),
                        Map.entry("ignored", String.join(" ", ignored)))
                .filter(report -> !report.getValue().isEmpty())
                .map(report -> "-D" + Launcher.PREFIX + report.getKey() + "=" + report.getValue())
                .toList();
        boolean takesAotCache =
                Stream.concat(fromFile.stream(), withImplicit(given).stream()).noneMatch(EXCLUDES_AOT_CACHE);
        return new JvmPlan(heap, defaults, given, reports, implicit, takesAotCache, classPath.suffix(), isAlone);
    }

    /** Answers for the user that the server will run as. */
    @FunctionalInterface
    interface WriteAccess {
        boolean isWritable(Path path) throws ConfigException;
    }
}
