package io.paddock.shell.line;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The options and arguments of a command line.
 *
 * @param options the values of the given options, under each of their names; a flag has no values
 */
public record ParsedWords(Map<String, List<String>> options, List<String> arguments) {
    /** Copies the collections. */
    public ParsedWords {
        options = Map.copyOf(options);
        arguments = List.copyOf(arguments);
    }

    /** Where the options of a line end. */
    public enum OptionsEnd {
        AT_FIRST_ARGUMENT,
        AT_DASHES
    }

    /**
     * Reads a plain line, which gives its options by their exact names, each once. Returns nothing for any other line,
     * which needs Picocli. Its class files are too old for the JVM's class archive, so loading them would take a third of
     * the time of a single command.
     */
    public static Optional<ParsedWords> ofPlain(List<CommandOption> known, List<String> words, OptionsEnd end) {
        Map<String, CommandOption> byName = new HashMap<>();
        known.forEach(option -> option.names().forEach(name -> byName.put(name, option)));
        Map<String, List<String>> given = new HashMap<>();
        List<String> arguments = new ArrayList<>();
        int next = 0;
        while (next < words.size() && (end == OptionsEnd.AT_DASHES || arguments.isEmpty())) {
            String word = words.get(next++);
            if (!word.startsWith("-")) {
                arguments.add(word);
                continue;
            }
            if (end == OptionsEnd.AT_DASHES && word.equals("--")) {
                break;
            }
            CommandOption option = byName.get(word);
            if (option == null || given.containsKey(word)) {
                return Optional.empty();
            }
            boolean hasValue = option.kind() != CommandOption.Kind.FLAG;
            if (hasValue && (next == words.size() || words.get(next).startsWith("-"))) {
                return Optional.empty();
            }
            List<String> values = hasValue ? List.of(words.get(next++)) : List.of();
            option.names().forEach(name -> given.put(name, values));
        }
        arguments.addAll(words.subList(next, words.size()));
        return Optional.of(new ParsedWords(given, arguments));
    }

    /** Converts Picocli's result. */
    public static ParsedWords of(ParseResult result) {
        Map<String, List<String>> given = new HashMap<>();
        for (OptionSpec option : result.matchedOptionsSet()) {
            for (String name : option.names()) {
                given.put(name, valuesOf(option));
            }
        }
        List<String> arguments = new ArrayList<>();
        // The list of matches has a parameter again after each option that interrupts its words.
        result.matchedPositionalsSet().forEach(positional -> arguments.addAll(positional.originalStringValues()));
        return new ParsedWords(given, arguments);
    }

    private static List<String> valuesOf(OptionSpec option) {
        Object value = option.getValue();
        if (value instanceof List<?> several) {
            return several.stream().map(String::valueOf).toList();
        }
        return value instanceof String one ? List.of(one) : List.of();
    }

    /** Returns whether the option was given. */
    public boolean has(String option) {
        return options.containsKey(option);
    }

    /** Returns the value of an option, if it was given. */
    public Optional<String> value(String option) {
        return values(option).stream().findFirst();
    }

    /** Returns all values of an option that may be given several times. */
    public List<String> values(String option) {
        return options.getOrDefault(option, List.of());
    }
}
