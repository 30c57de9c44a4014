package io.paddock.shell.line;

import io.paddock.shell.outcome.ShellFailure;
import java.util.regex.Pattern;

/**
 * The commands of a text that was entered at the prompt, which has several lines after a paste. Each line is a command,
 * and a line break in quotes belongs to its word. It splits on demand, because a command may take the rest as its data.
 * Not thread-safe.
 */
public final class EnteredLines {
    private static final Pattern JSON_STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");

    private String rest;

    /** Takes a text with any kind of line ends. */
    public EnteredLines(String text) {
        this.rest = withLineFeeds(text);
    }

    /** Replaces the line ends of Windows and of terminals. */
    public static String withLineFeeds(String text) {
        return text.replace("\r\n", "\n").replace('\r', '\n');
    }

    /** Returns whether more than blanks is left. */
    public boolean hasNext() {
        return !rest.isBlank();
    }

    /**
     * Removes and returns the next command, which is empty for a blank line or a comment.
     *
     * @throws ShellFailure if it is unclear where the command ends; it then stays
     */
    public String next() {
        WordReader reader = new WordReader(rest, WordReader.Ends.AT_BLANKS);
        if (!reader.skipBlanksInLine() || reader.isAt('#')) {
            int end = rest.indexOf('\n');
            rest = end < 0 ? "" : rest.substring(end + 1);
            return "";
        }
        int lastWord = 0;
        int openBrackets = 0;
        while (reader.skipBlanksInLine()) {
            lastWord = reader.position();
            boolean isInValue = openBrackets > 0 || reader.isAt('{') || reader.isAt('[');
            reader.read(new StringBuilder());
            openBrackets += isInValue ? openBrackets(rest.substring(lastWord, reader.position())) : 0;
        }
        String command = rest.substring(0, reader.position());
        String after = rest.substring(Math.min(reader.position() + 1, rest.length()));
        if (reader.hasApostropheAfterLineBreak()) {
            throw ShellFailure.usage("A quote is never closed, so it is unclear where the command ends");
        }
        if (!after.isBlank()) {
            requireComplete(reader, command.substring(lastWord).strip(), openBrackets);
        }
        rest = after;
        return command;
    }

    /** The first part of a command that was meant to continue could be valid, and do something else. */
    private static void requireComplete(WordReader reader, String lastWord, int openBrackets) {
        if (reader.isAfterOpenEscape() || lastWord.equals("\\")) {
            throw ShellFailure.usage("A backslash does not continue a line; join the lines, or put it in quotes");
        }
        if (openBrackets > 0) {
            throw ShellFailure.usage("A value continues on the next line; put it in single quotes");
        }
    }

    /** Counts the opening brackets and braces outside double quotes, less the closing ones. */
    private static int openBrackets(String word) {
        int count = 0;
        String outside = JSON_STRING.matcher(word).replaceAll("");
        for (int at = 0; at < outside.length(); at++) {
            char c = outside.charAt(at);
            count += c == '{' || c == '[' ? 1 : 0;
            count -= c == '}' || c == ']' ? 1 : 0;
        }
        return count;
    }

    /** Removes and returns all that is left. */
    public String takeRest() {
        String taken = rest;
        rest = "";
        return taken;
    }
}
