package io.paddock.shell.command;

import io.paddock.shell.line.CommandLineText;
import io.paddock.shell.outcome.ShellFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The numbered lines of this shell, for {@code history} and {@code redo}. Secrets are removed. Only for the thread that
 * runs commands.
 */
public final class CommandHistory {
    private static final int SHOWN = 11;

    private final List<String> lines = new ArrayList<>();

    /** Appends a line. */
    public void add(String line) {
        lines.add(withoutSecret(line));
    }

    /** Returns the text, or only the name of the command with a secret. */
    public static String withoutSecret(String text) {
        return text.lines()
                .filter(CommandHistory::isSecret)
                .findFirst()
                .map(line -> line.strip().split("\\s+", 2)[0] + " ...")
                .orElse(text);
    }

    /** Returns whether any line of a text contains a secret, so that the text must not be stored. */
    public static boolean isSecret(String text) {
        return text.lines()
                .anyMatch(line ->
                        CommandLineText.name(line).toLowerCase(Locale.ROOT).startsWith("addauth"));
    }

    /** Returns the number of lines, which is the number of the next one. */
    public int size() {
        return lines.size();
    }

    /** Returns the last lines with their numbers, in zkCli's format. */
    public List<String> recent() {
        List<String> recent = new ArrayList<>();
        for (int number = Math.max(0, lines.size() - SHOWN); number < lines.size(); number++) {
            recent.add(number + " - " + lines.get(number));
        }
        return recent;
    }

    /** Replaces the last line, a {@code redo}, with the line that it refers to, and returns that. */
    public String redo(int number) {
        int last = lines.size() - 1;
        if (number < 0 || number >= last) {
            throw ShellFailure.refused("Command index out of range");
        }
        String line = lines.get(number);
        if (line.strip().startsWith("redo") || isSecret(line)) {
            throw ShellFailure.refused("Cannot redo '" + line.strip() + "'");
        }
        lines.set(last, line);
        return line;
    }
}
