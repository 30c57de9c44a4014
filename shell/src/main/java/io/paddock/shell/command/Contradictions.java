package io.paddock.shell.command;

import io.paddock.shell.line.ParsedWords;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds an option that the rest of its line would make a command drop. The command cannot know which of the two parts
 * its user means, so such a line is an error. An option that only repeats what the line does anyway is no contradiction,
 * and neither is {@code --dry-run} in front of a complete command. ZooKeeper documents {@code -s} with {@code -R} for
 * {@code ls} and {@code setAcl}, so these lines work as there, and print no stat.
 *
 * <p>A command that takes the wording of its error from zkCli, or must read a file to decide, has its own check.
 */
final class Contradictions {
    private final ParsedWords words;
    private Optional<String> found = Optional.empty();

    private Contradictions(ParsedWords words) {
        this.words = words;
    }

    /** Returns a sentence on the first contradiction in the words of a command. */
    static Optional<String> find(String command, ParsedWords words) {
        Contradictions line = new Contradictions(words);
        line.oneOf("--backup", "--no-backup");
        line.check(command);
        return line.found;
    }

    private void check(String command) {
        List<String> arguments = words.arguments();
        switch (command) {
            case "get" -> {
                oneOf("-b", "-x", "--raw");
                oneOf("--raw", "-s");
            }
            case "setAcl" -> needs(words.has("-R"), "-R", Slips.WHOLE_TREE);
            case "find" -> excludes("--empty", "-b", "-c");
            case "create", "set", "put" -> {
                oneOf("-b", "-x", "--text");
                needs(arguments.size() > 1, "data", "-b", "-x", "--text");
            }
            case "cp", "mv" -> needs(!Place.isRemote(arguments.get(1)), "a target without servers", "--to");
            case "removewatches" -> oneOf("-c", "-d", "-p", "-r", "-a");
            case "lock", "elect" -> needs(arguments.size() > 1, "a program", "--grace", "--leave-children");
            case "diff" ->
                needs(
                        arguments.get(arguments.size() - 1).startsWith("@"),
                        "a source, written as @SOURCE",
                        "--root",
                        "--overlay",
                        "--env",
                        "--literal",
                        "--format",
                        "--document");
            case "mirror" -> oneOf("--numbers", "--no-numbers");
            case "acl" -> onlyFor(List.of("add", "replace", "remove"), "--dry-run", "--yes", "--lock-out");
            case "snapshot" -> {
                onlyFor(List.of("verify"), "--max-buffer");
                onlyFor(List.of("save", "restore"), "--yes");
            }
            case "purge" -> oneOf("--status", "--yes");
            case "config" -> excludes("--id", "-c", "-s", "-w");
            default -> {
                // The options of the other commands are independent, or the command checks them.
            }
        }
    }

    private void oneOf(String... options) {
        List<String> given = given(options).toList();
        if (given.size() > 1) {
            add(given.get(0) + " cannot be combined with " + given.get(1) + "; leave one of them out");
        }
    }

    private void excludes(String option, String... others) {
        Stream.of(others).forEach(other -> oneOf(option, other));
    }

    private void needs(boolean isThere, String what, String... options) {
        if (!isThere) {
            given(options).forEach(option -> add(option + " needs " + what));
        }
    }

    /** The action is the first argument. */
    private void onlyFor(List<String> actions, String... options) {
        if (!actions.contains(words.arguments().get(0))) {
            given(options).forEach(option -> add(option + " is only for " + String.join(", ", actions)));
        }
    }

    private Stream<String> given(String... options) {
        return Stream.of(options).filter(words::has);
    }

    private void add(String contradiction) {
        found = found.or(() -> Optional.of(contradiction));
    }
}
