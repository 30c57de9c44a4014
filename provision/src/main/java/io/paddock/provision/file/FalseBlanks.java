package io.paddock.provision.file;

import java.util.Locale;
import java.util.OptionalInt;

/**
 * Recognises characters that look like a blank or are invisible, but are a part of a word. Text copied from web pages,
 * word processors and terminals contains them.
 */
public final class FalseBlanks {
    private static final String INVISIBLE = "\u200b\u2060\ufeff";

    private FalseBlanks() {}

    /** Returns whether a character is one of them. */
    public static boolean contains(int c) {
        return (c != ' ' && Character.isSpaceChar(c)) || INVISIBLE.indexOf(c) >= 0 || isControl(c);
    }

    /** Returns whether it is a control character that is not a blank, such as those around colours in a terminal. */
    private static boolean isControl(int c) {
        return Character.isISOControl(c) && !Character.isWhitespace(c);
    }

    /** Returns the first or the last character of a word if it is one of them. */
    public static OptionalInt atEdgeOf(String word) {
        if (word.isEmpty()) {
            return OptionalInt.empty();
        }
        int first = word.charAt(0);
        int edge = contains(first) ? first : word.charAt(word.length() - 1);
        return contains(edge) ? OptionalInt.of(edge) : OptionalInt.empty();
    }

    /** Returns the number and the name of a character, and what to do about it. */
    public static String advice(int c) {
        String name = String.format(
                Locale.ROOT, "U+%04X (%s)", c, Character.getName(c).toLowerCase(Locale.ROOT));
        return isControl(c)
                ? name + ", a control character, probably from copied text; remove it"
                : name + ", which only looks like a space; type an ordinary space";
    }
}
