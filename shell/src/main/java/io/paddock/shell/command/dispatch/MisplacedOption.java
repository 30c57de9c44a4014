package io.paddock.shell.command.dispatch;

import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.Slips;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises options of the shell after the command. {@code -s} is the dangerous one: many commands have a flag of that
 * name, and would take the address as an argument for the default server.
 */
final class MisplacedOption {
    private static final String HOST = "(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])";
    private static final Pattern ADDRESS = Pattern.compile(HOST + ":\\d{1,5}(?:," + HOST + "(?::\\d{1,5})?)*+(?:/.*)?");
    private static final Pattern OF_THE_SHELL = Pattern.compile(
            "(--?server|--profile|--auth|--operator|-o|--output|--?client-configuration|--connect-timeout|--?timeout"
                    + "|--command|--file|-k|--keep-going|--read-only|--wait-for-connection|-waitforconnection)(?:=.*)?");

    private MisplacedOption() {}

    /** Fails or asks if the word after {@code -s} seems to name servers. zkCli accepts all of these lines. */
    static void check(Invocation call, List<String> words) {
        Optional<String> next = afterFlag(words).filter(word -> call.has("-s"));
        boolean isAddress = next.filter(ADDRESS.asMatchPredicate()).isPresent();
        boolean isAfterPath = call.count() > 1
                && next.equals(Optional.of(call.argument(1)))
                && words.subList(0, words.indexOf("-s")).contains(call.argument(0));
        String doubt = "-s is an option of " + call.name() + " here, and does not choose the server; put it before "
                + call.name() + ", or use 'connect'";
        boolean isDoubtful = switch (call.name()) {
            case "get", "ls", "ls2" -> {
                if (isAddress && call.count() > 1) {
                    throw ShellFailure.usage(doubt);
                }
                yield false;
            }
            case "set" -> isAfterPath || isAddress;
            case "create" -> isAddress;
            // The other commands reject the additional word.
            default -> false;
        };
        if (isDoubtful) {
            Slips.askOrFail(
                    call,
                    doubt,
                    "Run " + call.name() + " on " + call.session().servers() + "?",
                    "nothing was changed. If the word after -s is the data, put -s before the path");
        }
    }

    /** Returns the remedy for a failed line that contains an option of the shell. */
    static Optional<String> hint(Syntax syntax, List<String> words) {
        return find(syntax, words)
                .or(() -> afterFlag(words).filter(ADDRESS.asMatchPredicate()).map(address -> "-s " + address))
                .map(option -> option + " is an option of the shell only before '" + syntax.name() + "'.");
    }

    /** Returns the option of the shell in a line. */
    static Optional<String> name(Syntax syntax, List<String> words) {
        return find(syntax, words)
                .or(() -> afterFlag(words).filter(ADDRESS.asMatchPredicate()).map(address -> "-s"));
    }

    private static Optional<String> find(Syntax syntax, List<String> words) {
        return options(words).stream()
                .map(OF_THE_SHELL::matcher)
                .filter(Matcher::matches)
                .map(option -> option.group(1))
                .filter(option -> !syntax.spec().optionsMap().containsKey(option))
                .findFirst();
    }

    private static Optional<String> afterFlag(List<String> words) {
        List<String> options = options(words);
        int at = options.indexOf("-s");
        return at >= 0 && at + 1 < options.size() ? Optional.of(options.get(at + 1)) : Optional.empty();
    }

    private static List<String> options(List<String> words) {
        return words.contains("--") ? words.subList(0, words.indexOf("--")) : words;
    }
}
