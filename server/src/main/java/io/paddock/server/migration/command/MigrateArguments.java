package io.paddock.server.migration.command;

import io.paddock.server.config.ConfigException;
import io.paddock.server.process.Launcher;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The command line of {@code paddock migrate}.
 *
 * @param options the options by name; one without a value has an empty one
 */
public record MigrateArguments(Step step, String configFile, Map<String, String> options) {
    static final String STOP = "--stop";
    static final String FOREGROUND = "--foreground";
    static final String WITHOUT_DATA = "--without-data";
    static final String WITHOUT_RULES = "--without-rules";
    static final String USER = "--zookeeper-user";
    static final String FLAGS = "--zookeeper-flags";
    static final String DISABLED = "--zookeeper-is-disabled";

    private static final Map<String, String> VALUES =
            Map.of(STOP, "a command", USER, "a user", FLAGS, "options of Java");

    /** The steps of the runbook. */
    public enum Step {
        CHECK,
        PREPARE,
        SWITCH,
        BACK,
        FINALIZE;

        private Set<String> options() {
            return switch (this) {
                case CHECK -> Set.of();
                case PREPARE -> Set.of(FOREGROUND);
                case SWITCH -> Set.of(FOREGROUND, STOP, DISABLED);
                case BACK -> Set.of(WITHOUT_DATA, WITHOUT_RULES, USER, FLAGS);
                case FINALIZE -> Set.of(DISABLED);
            };
        }
    }

    /** Parses the words after {@code migrate}. */
    public static MigrateArguments parse(List<String> words) throws ConfigException {
        Deque<String> rest = new ArrayDeque<>(words);
        String name = rest.isEmpty() ? "check" : rest.pop();
        Step step = Stream.of(Step.values())
                .filter(one -> one.name().toLowerCase(Locale.ROOT).equals(name))
                .findFirst()
                .orElseThrow(() -> usage("Unknown step '" + name + "'."));
        List<String> files = new ArrayList<>();
        Map<String, String> options = new HashMap<>();
        while (!rest.isEmpty()) {
            String word = rest.pop();
            String[] parts = word.split("=", 2);
            if (!word.startsWith("-")) {
                files.add(word);
            } else if (step.options().contains(parts[0]) && VALUES.containsKey(parts[0])) {
                String value = parts.length == 2 ? parts[1] : rest.poll();
                if (value == null || value.isEmpty()) {
                    throw usage(parts[0] + " needs " + VALUES.get(parts[0]) + ".");
                }
                options.put(parts[0], value);
            } else if (step.options().contains(word)) {
                options.put(word, "");
            } else {
                throw usage("Unknown option " + word + " for " + name + ".");
            }
        }
        if (files.size() != 1) {
            throw usage(
                    files.isEmpty()
                            ? "Expected a step and ZooKeeper's configuration file."
                            : "Expected one configuration file.");
        }
        if (options.containsKey(STOP) && options.containsKey(FOREGROUND)) {
            throw usage("--stop and --foreground exclude each other.");
        }
        return new MigrateArguments(step, files.get(0), Map.copyOf(options));
    }

    private static ConfigException usage(String mistake) {
        return new ConfigException(mistake + "\nUsage: " + Launcher.migrateCommand()
                + " check|prepare|switch|back|finalize [OPTION...] CONFIG; --help explains them.");
    }

    boolean has(String option) {
        return options.containsKey(option);
    }

    Optional<String> value(String option) {
        return Optional.ofNullable(options.get(option));
    }
}
