package io.paddock.textfile;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Reads the lines of a Java properties file like {@link java.util.Properties}, but in order and with their line
 * numbers. A key may occur twice.
 */
public final class PropertyLines {
    private static final int CODE_DIGITS = 4;
    private static final int HEXADECIMAL = 16;

    private final String text;
    private final IntPredicate isIndentation;
    private int at;
    private int line = 1;

    private PropertyLines(String text, IntPredicate isIndentation) {
        this.text = text;
        this.isIndentation = isIndentation;
    }

    /**
     * A key with its value.
     *
     * @param number the line where it begins, from 1
     * @param text its lines, joined and without their indentation
     */
    public record Line(int number, String text) {
        /** Returns the key as it is written. */
        public String escapedKey() {
            return text.substring(0, endOfKey(text));
        }

        /** Returns the value as it is written. */
        public String escapedValue() {
            return text.substring(startOfValue(text, endOfKey(text)));
        }

        /** Returns the key. Fails if an escape is malformed. */
        public String key() throws InvalidTextException {
            return unescaped(escapedKey(), number);
        }

        /** Returns the value. Fails if an escape is malformed. */
        public String value() throws InvalidTextException {
            return unescaped(escapedValue(), number);
        }
    }

    /**
     * Returns the lines that are neither blank nor comments.
     *
     * @param isIndentation the characters to skip at the beginning of a line, in addition to spaces, tabs and form feeds
     */
    public static List<Line> of(String text, IntPredicate isIndentation) {
        PropertyLines reader = new PropertyLines(text, isIndentation);
        List<Line> lines = new ArrayList<>();
        while (reader.skipToNextProperty()) {
            Line next = new Line(reader.line, reader.joinedLine());
            if (!next.text().isEmpty()) {
                lines.add(next);
            }
        }
        return lines;
    }

    /** Skips blank lines and comments. Returns false at the end of the text. */
    private boolean skipToNextProperty() {
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == '#' || c == '!') {
                while (at < text.length() && !isLineEnd(text.charAt(at))) {
                    at++;
                }
            } else if (isLineEnd(c)) {
                skipLineEnd();
            } else if (isBlank(c) || isIndentation.test(c)) {
                at++;
            } else {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns a line with its continuation lines: a backslash at the end joins the next line without its indentation.
     * If nothing is before the backslash, the next line starts anew and may be a comment.
     */
    private String joinedLine() {
        StringBuilder joined = new StringBuilder();
        while (at < text.length() && !isLineEnd(text.charAt(at))) {
            char c = text.charAt(at++);
            if (c != '\\') {
                joined.append(c);
            } else if (at < text.length() && isLineEnd(text.charAt(at))) {
                skipLineEnd();
                if (joined.length() == 0) {
                    return "";
                }
                while (at < text.length() && isBlank(text.charAt(at))) {
                    at++;
                }
            } else if (at < text.length()) {
                joined.append(c).append(text.charAt(at++));
            }
        }
        return joined.toString();
    }

    private void skipLineEnd() {
        boolean isPair = text.startsWith("\r\n", at);
        at += isPair ? 2 : 1;
        line++;
    }

    private static int endOfKey(String joined) {
        int end = 0;
        while (end < joined.length() && !isSeparator(joined.charAt(end))) {
            end += joined.charAt(end) == '\\' ? 2 : 1;
        }
        return end;
    }

    private static int startOfValue(String joined, int keyEnd) {
        int start = skipBlanks(joined, keyEnd);
        boolean hasSign = start < joined.length() && (joined.charAt(start) == '=' || joined.charAt(start) == ':');
        return hasSign ? skipBlanks(joined, start + 1) : start;
    }

    private static int skipBlanks(String joined, int from) {
        int start = from;
        while (start < joined.length() && isBlank(joined.charAt(start))) {
            start++;
        }
        return start;
    }

    private static String unescaped(String part, int line) throws InvalidTextException {
        StringBuilder out = new StringBuilder(part.length());
        for (int from = 0; from < part.length(); from++) {
            char c = part.charAt(from);
            if (c != '\\') {
                out.append(c);
                continue;
            }
            char escaped = part.charAt(++from);
            switch (escaped) {
                case 'n' -> out.append('\n');
                case 't' -> out.append('\t');
                case 'r' -> out.append('\r');
                case 'f' -> out.append('\f');
                case 'u' -> {
                    out.append(character(part, from + 1, line));
                    from += CODE_DIGITS;
                }
                default -> out.append(escaped);
            }
        }
        return out.toString();
    }

    private static char character(String part, int from, int line) throws InvalidTextException {
        int end = Math.min(part.length(), from + CODE_DIGITS);
        String digits = part.substring(from, end);
        boolean isCode = digits.length() == CODE_DIGITS
                && digits.chars().allMatch(c -> c < 0x80 && Character.digit(c, HEXADECIMAL) >= 0);
        if (!isCode) {
            throw new InvalidTextException(line + ": \\u needs four hexadecimal digits, not '" + digits
                    + "'; a backslash itself is written \\\\");
        }
        return (char) Integer.parseInt(digits, HEXADECIMAL);
    }

    private static boolean isSeparator(char c) {
        return c == '=' || c == ':' || isBlank(c);
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\f';
    }

    private static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r';
    }
}
