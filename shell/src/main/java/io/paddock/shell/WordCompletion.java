package io.paddock.shell;

import io.paddock.provision.text.TerminalText;
import io.paddock.shell.command.ExpectedWord;
import io.paddock.shell.command.dispatch.CommandTable;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.NameSearch;
import io.paddock.shell.session.ShellSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Answers {@code --complete WORD...} for the completion scripts of bash and zsh. It prints the candidates for the last
 * word, and its exit status is their kind: 0 for local files, which the script finds itself.
 */
final class WordCompletion {
    static final String OPTION = "--complete";

    private static final ExitStatus CHOICES = new ExitStatus("CHOICES", 10);
    private static final ExitStatus ZNODES = new ExitStatus("ZNODES", 11);
    private static final String CONNECT_TIMEOUT = "--connect-timeout";
    private static final int CONNECT_TIMEOUT_MS = 2_000;

    private final Map<String, OptionSpec> options = ShellOptions.spec().optionsMap();
    private final List<String> before;
    private final String typed;

    /** @param words the shell's arguments up to the cursor, at least one */
    WordCompletion(List<String> words) {
        this.before = words.subList(0, words.size() - 1);
        this.typed = words.get(words.size() - 1);
    }

    ExitStatus print(Output output, Map<String, String> environment) {
        ExpectedWord expected = expected(environment);
        List<String> candidates =
                expected.equals(ExpectedWord.ZNODE) ? znodes(output, environment) : expected.choices();
        candidates.stream().filter(word -> word.startsWith(typed)).sorted().forEach(output::line);
        return switch (expected.kind()) {
            case FILE -> ExitStatus.DONE;
            case CHOICE -> CHOICES;
            case ZNODE -> ZNODES;
        };
    }

    private ExpectedWord expected(Map<String, String> environment) {
        int at = commandIndex();
        if (at > before.size()) {
            return switch (options.get(before.get(before.size() - 1)).paramLabel()) {
                case "FILE" -> ExpectedWord.FILE;
                case "PROFILE" -> profiles(environment);
                case "FORMAT" -> ExpectedWord.oneOf(List.of("json", "text"));
                default -> typed.startsWith("@") ? ExpectedWord.FILE : ExpectedWord.TEXT;
            };
        }
        return at == before.size() && typed.startsWith("-")
                ? ExpectedWord.oneOf(options.keySet())
                : CommandTable.expectedAfter(before.subList(at, before.size()), typed);
    }

    private static ExpectedWord profiles(Map<String, String> environment) {
        try {
            return ExpectedWord.oneOf(new ProfileFile(environment).names());
        } catch (ShellFailure unreadable) {
            // The command itself will report the cause.
            return ExpectedWord.TEXT;
        }
    }

    private int commandIndex() {
        int at = 0;
        while (at < before.size() && before.get(at).startsWith("-")) {
            OptionSpec option = options.get(before.get(at));
            at += option != null && option.arity().min() > 0 ? 2 : 1;
        }
        return at;
    }

    private List<String> znodes(Output output, Map<String, String> environment) {
        List<String> words = new ArrayList<>(before.subList(0, commandIndex()));
        if (words.stream().noneMatch(word -> word.startsWith(CONNECT_TIMEOUT))) {
            words.add(CONNECT_TIMEOUT + "=" + CONNECT_TIMEOUT_MS);
        }
        try {
            ShellOptions parsed = ShellOptions.parse(words.toArray(String[]::new), environment);
            return siblings(new ShellSession(parsed.session(), output));
        } catch (ShellFailure | KeeperException | IllegalArgumentException unavailable) {
            // TAB has no place for a message. The command itself will report the cause.
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private List<String> siblings(ShellSession session) throws KeeperException, InterruptedException {
        String typedParent = typed.isEmpty() ? "/" : typed.substring(0, typed.lastIndexOf('/') + 1);
        try {
            String parent = session.workingPath().resolve(typedParent.isEmpty() ? "." : typedParent);
            return NameSearch.find(session.zooKeeper(), parent, typed.substring(typed.lastIndexOf('/') + 1)).stream()
                    .filter(name -> TerminalText.of(name).equals(name))
                    .map(name -> typedParent + name)
                    .toList();
        } finally {
            session.close();
        }
    }
}
