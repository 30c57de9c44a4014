package io.paddock.shell.line;

import io.paddock.provision.file.FalseBlanks;
import java.util.ArrayList;
import java.util.List;

/**
 * A word of a line that is still being typed, by the rules of {@link CommandLineText}.
 *
 * @param start the position of its first character, which may be a quote
 * @param end the position behind its last one
 * @param text the word without its quotes
 */
public record TypedWord(int start, int end, String text) {
    private static final String SPECIAL = "'\"\\;";
    private static final String SPECIAL_AT_START = "{[#" + WordReader.OPENING_QUOTES;

    /** Returns the words of a line. One that begins with an open quote takes the rest. Never fails. */
    public static List<TypedWord> allOf(String line) {
        WordReader reader = new WordReader(line, WordReader.Ends.AT_BLANKS);
        List<TypedWord> words = new ArrayList<>();
        while (reader.skipBlanks()) {
            int start = reader.position();
            StringBuilder text = new StringBuilder();
            if (reader.isAtOpenQuote()) {
                String closed = line.substring(start) + " " + line.charAt(start);
                new WordReader(closed, WordReader.Ends.AT_BLANKS).read(text);
                words.add(new TypedWord(start, line.length(), text.substring(0, text.length() - 1)));
                break;
            }
            reader.read(text);
            words.add(new TypedWord(start, reader.position(), text.toString()));
        }
        return words;
    }

    /** Returns what to type for a text without line feeds. Unlike quotes, backslashes let the user go on typing. */
    public static String escaped(String text) {
        StringBuilder typed = new StringBuilder();
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            boolean isSpecial = Character.isWhitespace(c)
                    || FalseBlanks.contains(c)
                    || SPECIAL.indexOf(c) >= 0
                    || (at == 0 && SPECIAL_AT_START.indexOf(c) >= 0);
            typed.append(isSpecial ? "\\" : "").append(c);
        }
        return typed.toString();
    }
}
