package io.paddock.server.process;

import java.util.HexFormat;

/**
 * Escapes the characters that end a line, control a terminal or change the direction of writing. Escaping a text twice
 * gives the same result as escaping it once.
 */
public final class Printable {

    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final int LINE_SEPARATOR = 0x2028;
    private static final int RIGHT_TO_LEFT_OVERRIDE = 0x202E;
    private static final int FIRST_ISOLATE = 0x2066;
    private static final int LAST_ISOLATE = 0x2069;

    private Printable() {}

    /** Returns the text with each control character as an escape sequence of JSON. */
    public static String of(String text) {
        return escaped(text, false);
    }

    /** Like {@link #of}, but keeps tabs, which separate the fields of an audit line. */
    static String withTabs(String text) {
        return escaped(text, true);
    }

    private static String escaped(String text, boolean keepsTabs) {
        StringBuilder escaped = new StringBuilder(0);
        int copied = 0;
        for (int at = 0; at < text.length(); at++) {
            char letter = text.charAt(at);
            if (isControl(letter) && !(keepsTabs && letter == '\t')) {
                escaped.append(text, copied, at).append(escape(letter));
                copied = at + 1;
            }
        }
        return copied == 0 ? text : escaped.append(text, copied, text.length()).toString();
    }

    /** Returns whether a character must be escaped. */
    public static boolean isControl(char letter) {
        return Character.isISOControl(letter)
                || (letter >= LINE_SEPARATOR && letter <= RIGHT_TO_LEFT_OVERRIDE)
                || (letter >= FIRST_ISOLATE && letter <= LAST_ISOLATE);
    }

    /** Returns the escape sequence of JSON for a character. */
    public static String escape(char letter) {
        return switch (letter) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u" + HEX.toHexDigits(letter);
        };
    }
}
