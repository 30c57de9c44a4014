package io.paddock.cluster.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The steps of several sessions.
 *
 * @param name its origin, such as a seed
 * @param steps the steps, in order
 */
public record Script(String name, List<Step> steps) {
    private static final int REASON_CHARACTERS_MAX = 120;

    /** Copies the list. */
    public Script {
        steps = List.copyOf(steps);
    }

    /** Parses a text with one step on each line; see {@link #parseLine}. */
    public static Script parse(String name, String text) {
        List<String> lines = text.lines().toList();
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            parseLine(name, i + 1L, lines.get(i)).ifPresent(steps::add);
        }
        return new Script(name, steps);
    }

    /**
     * Returns the step of a line, if it has one. A word that starts with {@code #} begins a comment.
     *
     * @throws IllegalArgumentException with the name of the script and the number of the line
     */
    public static Optional<Step> parseLine(String name, long number, String line) {
        int comment = line.indexOf(" #");
        String text = (comment < 0 ? line : line.substring(0, comment)).trim();
        if (text.isEmpty() || text.startsWith("#")) {
            return Optional.empty();
        }
        try {
            Step step = Step.parse(text);
            // Only their encoding checks the arguments.
            step.operations().forEach(operation -> operation.request(1, new SymbolValues("/", 0)));
            return Optional.of(step);
        } catch (IllegalArgumentException wrong) {
            String reason = (wrong instanceof NumberFormatException ? "expected a number. " : "") + wrong.getMessage();
            String printable = reason.substring(0, Math.min(reason.length(), REASON_CHARACTERS_MAX))
                    .replaceAll("[^ -~]", "?");
            throw new IllegalArgumentException(name + ", line " + number + ": " + printable, wrong);
        }
    }

    /** Returns this script with other steps. */
    public Script withSteps(List<Step> newSteps) {
        return new Script(name, newSteps);
    }

    /** Formats the script as the text that {@link #parse} reads. */
    public String text() {
        return steps.stream().map(Step::text).collect(Collectors.joining("\n", "", "\n"));
    }

    /** The number of requests in all steps. */
    public int requestCount() {
        return steps.stream()
                .mapToInt(step -> step instanceof Step.Requests requests
                        ? requests.operations().size()
                        : 1)
                .sum();
    }
}
