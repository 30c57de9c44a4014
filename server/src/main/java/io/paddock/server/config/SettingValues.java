package io.paddock.server.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Functions for values that several records of settings need. */
public final class SettingValues {
    private static final Pattern COMMENT = Pattern.compile("\\s#");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final String INVISIBLE = "[\\p{Z}\\p{Cf}&&[^ ]]";
    private static final Pattern PASTED =
            Pattern.compile("^[\\p{Pi}\u201a\u201e]|^" + INVISIBLE + "|" + INVISIBLE + "(?=$| ?#)");

    private SettingValues() {}

    /**
     * Describes the typographic quote or invisible character that a web page or a word processor has left around a name or a
     * value. Programs take it for a part of the text, and people do not.
     */
    public static Optional<String> pastedCharacter(String text) {
        return PASTED.matcher(text).results().findFirst().map(found -> {
            String kind = found.group().matches(INVISIBLE) ? "the invisible character" : "the typographic quote";
            return String.format(Locale.ROOT, "%s U+%04X", kind, found.group().codePointAt(0));
        });
    }

    /**
     * Cleans up a value that cannot contain a comment or quotes: removes a comment after it, which properties files do
     * not support, a semicolon at its end, and quotes around it.
     */
    static String plain(String value) {
        String text = COMMENT.split(value, 2)[0].trim();
        text = text.endsWith(";") ? text.substring(0, text.length() - 1).trim() : text;
        return QUOTED.matcher(text).matches()
                ? text.substring(1, text.length() - 1).trim()
                : text;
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
                .map(String::trim)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
