package io.paddock.server.config;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Functions for values that several records of settings need. */
final class SettingValues {
    private static final Map<Character, Character> QUOTES =
            Map.of('"', '"', '\'', '\'', '\u201c', '\u201d', '\u201e', '\u201c', '\u2018', '\u2019');

    private SettingValues() {}

    /** Returns whether a character is invisible: any white space, and other blanks from web pages. */
    static boolean isBlank(int c) {
        return c <= ' ' || Character.isISOControl(c) || Character.isSpaceChar(c) || isInvisible(c);
    }

    private static boolean isInvisible(int c) {
        return c == '\u200b' || c == '\u2060' || c == '\u200e' || c == '\u200f';
    }

    /** Removes {@link #isBlank} characters at both ends. */
    static String strip(String text) {
        int begin = 0;
        int end = text.length();
        while (begin < end && isBlank(text.charAt(begin))) {
            begin++;
        }
        while (begin < end && isBlank(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(begin, end);
    }

    /**
     * Cleans up a value that cannot contain a comment or quotes: removes a comment after it, which properties files do
     * not support, a semicolon at its end, and quotes around it.
     */
    static String plain(String value) {
        String text = value;
        for (int i = 1; i < value.length(); i++) {
            if (value.charAt(i) == '#' && isBlank(value.charAt(i - 1))) {
                text = strip(value.substring(0, i));
                break;
            }
        }
        if (text.endsWith(";")) {
            text = strip(text.substring(0, text.length() - 1));
        }
        return isQuoted(text) ? strip(text.substring(1, text.length() - 1)) : text;
    }

    /** Returns whether the text is in quotes. */
    static boolean isQuoted(String text) {
        return text.length() >= 2
                && QUOTES.getOrDefault(text.charAt(0), '\0') == text.charAt(text.length() - 1)
                && text.indexOf(text.charAt(text.length() - 1), 1) == text.length() - 1;
    }

    /** Splits a list of words without blanks, which may be separated by commas, semicolons or blanks. */
    static List<String> words(String text) {
        return items(text, "[,;\\s\\h]+");
    }

    /** Splits a list at commas, and removes blanks around the names and empty names. */
    static List<String> names(String text) {
        return items(text, ",");
    }

    private static List<String> items(String text, String separator) {
        return Arrays.stream(text.split(separator))
                .map(SettingValues::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
