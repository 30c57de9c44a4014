package io.paddock.provision.text;

import java.util.regex.Pattern;

/** Quotes the words of a command that a message offers for pasting. */
public final class Quoting {
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w@+:,./-][\\w@%+=:,./-]*");

    private Quoting() {}

    /** Returns what to type for a word, both at the prompt and in a POSIX shell. */
    public static String quoted(String word) {
        return PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
