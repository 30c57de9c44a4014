package io.paddock.textfile;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.IntPredicate;

/**
 * Splits a Java properties file into its logical lines, and lets {@link Properties} read each. That keeps their order,
 * their line numbers, and keys that occur twice.
 */
public final class PropertyLines {
    private PropertyLines() {}

    /**
     * A key with its value.
     *
     * @param number the line where it begins, from 1
     * @param text its lines, joined and without their indentation
     */
    public record Line(int number, String text) {
        /** Returns the key and the value. Fails if an escape is malformed. */
        public Map.Entry<String, String> entry() throws InvalidTextException {
            Properties one = new Properties();
            try {
                one.load(new StringReader(text));
            } catch (IllegalArgumentException e) {
                throw new InvalidTextException(
                        number + ": \\u needs four hexadecimal digits; a backslash itself is written \\\\");
            } catch (IOException e) {
                throw new UncheckedIOException("reading a string cannot fail", e);
            }
            String key = one.isEmpty() ? "" : (String) one.keys().nextElement();
            return Map.entry(key, one.getProperty(key, ""));
        }
    }

    /**
     * Returns the lines that are neither blank nor comments.
     *
     * @param isIndentation the characters to skip at the beginning of a line, in addition to spaces, tabs and form feeds
     */
    public static List<Line> of(String text, IntPredicate isIndentation) {
        List<Line> lines = new ArrayList<>();
        List<String> physical = text.lines().toList();
        StringBuilder joined = new StringBuilder();
        int first = 0;
        for (int at = 0; at < physical.size(); at++) {
            String part = withoutIndentation(physical.get(at), joined.isEmpty() ? isIndentation : c -> false);
            if (joined.isEmpty()) {
                first = at + 1;
                part = part.startsWith("#") || part.startsWith("!") ? "" : part;
            }
            boolean isContinued = isContinued(part);
            joined.append(part, 0, part.length() - (isContinued ? 1 : 0));
            if (!joined.isEmpty() && (!isContinued || at == physical.size() - 1)) {
                lines.add(new Line(first, joined.toString()));
                joined.setLength(0);
            }
        }
        return lines;
    }

    private static String withoutIndentation(String line, IntPredicate isIndentation) {
        int at = 0;
        while (at < line.length() && (" \t\f".indexOf(line.charAt(at)) >= 0 || isIndentation.test(line.charAt(at)))) {
            at++;
        }
        return line.substring(at);
    }

    /** Returns whether a line ends with an odd number of backslashes. */
    private static boolean isContinued(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }
}
