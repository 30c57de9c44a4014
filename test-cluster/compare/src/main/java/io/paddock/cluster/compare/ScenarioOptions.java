package io.paddock.cluster.compare;

import io.paddock.cluster.compare.scenario.Conditions;
import io.paddock.cluster.compare.scenario.Scenario;
import io.paddock.cluster.faults.planted.PlantedBug;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options for a comparison under faults. Only Picocli sets them. */
final class ScenarioOptions {
    private static final String DEFAULT = " (${DEFAULT-VALUE})";
    private static final int DEFAULT_SCHEDULES = 2;

    @Option(
            names = "--scenarios",
            paramLabel = "NAME",
            split = ",",
            description = "run these scenarios, margins, recipes or all")
    private List<String> names = new ArrayList<>();

    @Option(names = "--schedules", paramLabel = "N", description = "run N schedules of random faults")
    private Optional<Integer> schedules = Optional.empty();

    @Option(names = "--list", description = "describe the scenarios")
    boolean wantsList;

    @Option(names = "--servers", paramLabel = "3|5", description = "servers of each system" + DEFAULT)
    private int servers = 3;

    @Option(names = "--tick-time", paramLabel = "MS", description = "tickTime of both systems" + DEFAULT)
    private int tickTimeMs = 2_000;

    @Option(names = "--sync-limit", paramLabel = "TICKS", description = "syncLimit of both systems" + DEFAULT)
    private int syncLimit = 2;

    @Option(names = "--recovery", paramLabel = "SECONDS", description = "time limit for a recovery" + DEFAULT)
    private int recoverySeconds = 60;

    @Option(names = "--sequential", description = "let the systems take turns, for steadier timings")
    boolean isSequential;

    @Option(names = "--quick-start", description = "save CPU time with the JVM options of tests, which distort times")
    boolean isQuickStart;

    @Option(names = "--plant", paramLabel = "BUG", description = "compile a bug into Paddock; needs a checkout")
    private String bug = "";

    /** @throws IllegalArgumentException if a number is out of range */
    Conditions conditions() {
        if (servers != 3 && servers != 5) {
            throw new IllegalArgumentException("expected 3 or 5 for --servers but got " + servers);
        }
        return new Conditions(
                servers,
                within("--tick-time", tickTimeMs, 200, 20_000),
                within("--sync-limit", syncLimit, 1, 100),
                within("--recovery", recoverySeconds, 10, 1_000));
    }

    /** @throws IllegalArgumentException if a name is unknown, or the options select nothing */
    List<Scenario> scenarios(long firstSeed) {
        for (String name : names) {
            if (selection(name).isEmpty()) {
                throw new IllegalArgumentException("unknown scenario " + name + "; --list shows the names");
            }
        }
        boolean isDefault = names.isEmpty() && schedules.isEmpty();
        int count = within(
                "--schedules", schedules.orElse(isDefault ? DEFAULT_SCHEDULES : 0), names.isEmpty() ? 1 : 0, 1_000);
        List<Scenario> selected = isDefault
                ? Scenario.NAMED
                : names.stream().flatMap(name -> selection(name).stream()).toList();
        return Stream.concat(
                        Scenario.known().filter(selected::contains),
                        LongStream.range(0, count).mapToObj(i -> Scenario.ofSchedule(firstSeed + i)))
                .toList();
    }

    private static List<Scenario> selection(String name) {
        return switch (name) {
            case "all" -> Scenario.NAMED;
            case "margins" -> Scenario.MARGINS;
            case "recipes" -> Scenario.RECIPES;
            default -> Scenario.known().filter(each -> each.name().equals(name)).toList();
        };
    }

    /** @throws IllegalArgumentException if the name is unknown */
    Optional<PlantedBug> bug() {
        Optional<PlantedBug> found = PlantedBug.named(bug);
        if (found.isEmpty() && !bug.isEmpty()) {
            throw new IllegalArgumentException("unknown bug " + bug + "; expected one of "
                    + Arrays.stream(PlantedBug.values()).map(PlantedBug::title).toList());
        }
        return found;
    }

    private static int within(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "expected " + min + " to " + max + " for " + option + " but got " + value);
        }
        return value;
    }
}
