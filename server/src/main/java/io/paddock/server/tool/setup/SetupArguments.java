package io.paddock.server.tool.setup;

import io.paddock.server.config.ConfigException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The command line of {@code init} or {@code cert}, in which every option has a value.
 *
 * @param words the arguments that are no options
 */
record SetupArguments(List<String> words, Map<String, String> options) {
    static final String DIRECTORY = "--dir";
    static final String DAYS = "--days";

    private static final String USUAL_DIRECTORY = "ensemble";
    private static final String USUAL_DAYS = "365";

    /** @param help the command that explains the options */
    static SetupArguments parse(List<String> arguments, Set<String> known, String help) throws ConfigException {
        List<String> words = new ArrayList<>();
        Map<String, String> options = new HashMap<>();
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String argument = rest.next();
            if (!argument.startsWith("-")) {
                words.add(argument);
                continue;
            }
            String[] parts = argument.split("=", 2);
            if (!known.contains(parts[0])) {
                throw new ConfigException("Unknown option " + parts[0] + ". '" + help + "' lists the options.");
            }
            String value = parts.length == 2 ? parts[1] : nextOf(rest);
            if (value.isEmpty() || value.startsWith("-")) {
                throw new ConfigException(parts[0] + " needs a value.");
            }
            if (options.put(parts[0], value) != null) {
                throw new ConfigException(parts[0] + " is given twice.");
            }
        }
        return new SetupArguments(words, options);
    }

    private static String nextOf(Iterator<String> rest) {
        return rest.hasNext() ? rest.next() : "";
    }

    Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }

    /** Returns the operator's directory. */
    Path directory() {
        return Path.of(option(DIRECTORY).orElse(USUAL_DIRECTORY));
    }

    /** Returns for how long new certificates are valid. */
    int days() throws ConfigException {
        String days = option(DAYS).orElse(USUAL_DAYS);
        if (!days.matches("[1-9][0-9]{0,4}")) {
            throw new ConfigException(DAYS + " needs a number of days from 1 on, but is '" + days + "'.");
        }
        return Integer.parseInt(days);
    }
}
