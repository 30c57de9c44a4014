package io.paddock.shell.line;

import io.paddock.provision.text.Quoting;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits what is typed into commands and words, as a POSIX shell does.
 *
 * <ul>
 *   <li>Single quotes keep everything between them. In double quotes a backslash makes the next {@code "}, {@code \},
 *       {@code $} or {@code `} an ordinary character, and is one itself before any other. Outside quotes it does so for every
 *       character. Adjacent pieces make one word.
 *   <li>Nothing is expanded: there are no variables, patterns or commands in a line.
 *   <li>As in zkCli, a word that begins with a brace or a bracket stays as it is typed, {@code {"a":"b c"}}, and a quote inside
 *       a word that is never closed is an apostrophe, {@code get /it's}.
 * </ul>
 *
 * <p>A line break never separates words. In a script, a quote ends on its own line; {@link EnteredLines} allows more.
 */
public final class CommandLineText {
    private CommandLineText() {}

    /**
     * Returns what to type for a word, both at the prompt and in a POSIX shell. Every path, name and file in a command
     * that a message offers for pasting goes through this method, because other clients choose the names of znodes.
     */
    public static String quoted(String word) {
        return Quoting.quoted(word);
    }

    /** Returns the words of a command line. Empty for a blank line or a comment, which starts with {@code #}. */
    public static List<String> words(String line) {
        WordReader reader = new WordReader(line, WordReader.Ends.AT_BLANKS);
        List<String> words = new ArrayList<>();
        while (words.isEmpty() ? reader.skipBlanks() : reader.skipSeparator()) {
            if (words.isEmpty() && reader.isAt('#')) {
                return List.of();
            }
            words.add(reader.word());
        }
        return List.copyOf(words);
    }

    /** Returns the first word of a line, or an empty text. */
    public static String name(String line) {
        WordReader reader = new WordReader(line, WordReader.Ends.AT_BLANKS);
        StringBuilder name = new StringBuilder();
        if (reader.skipBlanks()) {
            reader.read(name);
        }
        return name.toString();
    }

    /** Splits a text such as {@code create /a; ls /} into commands, at line ends and at semicolons outside quotes. */
    public static List<String> commands(String text) {
        List<String> commands = new ArrayList<>();
        text.lines().forEach(line -> addCommands(commands, line));
        return List.copyOf(commands);
    }

    private static void addCommands(List<String> commands, String line) {
        WordReader reader = new WordReader(line, WordReader.Ends.AT_SEMICOLONS_TOO);
        while (reader.skipBlanks() && !reader.isAt('#')) {
            int start = reader.position();
            while (reader.skipBlanks() && !reader.isAt(';')) {
                reader.read(new StringBuilder());
            }
            String command = line.substring(start, reader.position()).strip();
            if (!command.isEmpty()) {
                commands.add(command);
            }
            reader.skipSemicolon();
        }
    }
}
