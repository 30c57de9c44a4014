package io.paddock.shell.line;

import io.paddock.provision.file.FalseBlanks;
import io.paddock.shell.outcome.ShellFailure;
import java.util.Locale;

/** Splits a line into words by the rules of {@link CommandLineText}, reading each character once. */
final class WordReader {
    private static final char ESCAPE = '\\';
    static final String OPENING_QUOTES = "\u201c\u201e\u201d\u2018\u201a";
    private static final String LINE_BREAKS = "\n\r\f\u000b\u001c\u001d\u001e\u2028\u2029";
    private static final String ESCAPED_IN_QUOTES = "\"\\$`";

    /** The characters that end a word outside quotes. */
    enum Ends {
        AT_BLANKS,
        AT_SEMICOLONS_TOO
    }

    private final String line;
    private final Ends ends;
    private int at;

    /** The next line feed, or the end of the text. Valid unless it is before {@link #at}. */
    private int lineEnd = -1;

    /** Up to here, the text contains no more quotes of each kind, so it is not searched again. */
    private int noSingleUntil;

    private int noDoubleUntil;

    /** The position of the last quote that is an ordinary character, because it is not closed, or -1. */
    private int apostrophe = -1;

    /** The position of the first false blank outside quotes, or -1. */
    private int slip = -1;

    /** The position behind a backslash at the end of a line, or -1. */
    private int openEscapeEnd = -1;

    WordReader(String line, Ends ends) {
        this.line = line;
        this.ends = ends;
    }

    int position() {
        return at;
    }

    boolean isAt(char c) {
        return at < line.length() && line.charAt(at) == c;
    }

    /** Moves to the next word. Returns whether there is one. */
    boolean skipBlanks() {
        while (at < line.length() && Character.isWhitespace(line.charAt(at))) {
            at++;
        }
        return at < line.length();
    }

    /** Moves to the next word of this line. Returns whether there is one. */
    boolean skipBlanksInLine() {
        while (at < lineEnd() && Character.isWhitespace(line.charAt(at))) {
            at++;
        }
        return at < lineEnd();
    }

    /** Moves to the next word of a command. Returns whether there is one, and fails if a line break precedes it. */
    boolean skipSeparator() {
        int start = at;
        boolean hasWord = skipBlanks();
        for (int next = start; hasWord && next < at; next++) {
            if (LINE_BREAKS.indexOf(line.charAt(next)) >= 0) {
                throw ShellFailure.usage(String.format(
                        Locale.ROOT,
                        "Column %d contains the line break U+%04X outside quotes; type a space, or begin a new line",
                        next + 1,
                        (int) line.charAt(next)));
            }
        }
        return hasWord;
    }

    boolean hasApostropheAfterLineBreak() {
        return line.lastIndexOf('\n', apostrophe) >= 0;
    }

    /** Returns whether the line ends here, after a backslash that escapes nothing. */
    boolean isAfterOpenEscape() {
        return at == openEscapeEnd;
    }

    private int lineEnd() {
        if (lineEnd < at) {
            int found = line.indexOf('\n', at);
            lineEnd = found < 0 ? line.length() : found;
        }
        return lineEnd;
    }

    void skipSemicolon() {
        at += isAt(';') ? 1 : 0;
    }

    /** Returns the current word without its quotes. Fails if a quote at its start is not closed. */
    String word() {
        int start = at;
        if (isAtOpenQuote()) {
            throw ShellFailure.usage(
                    "The quote " + line.charAt(start) + " at column " + (start + 1) + " is never closed");
        }
        StringBuilder word = new StringBuilder();
        read(word);
        refuseSlips(start);
        return word.toString();
    }

    boolean isAtOpenQuote() {
        return (isAt('"') || isAt('\'')) && closing(line.length()) < 0;
    }

    /** Refuses characters outside quotes that come from word processors, web pages and terminals. */
    private void refuseSlips(int start) {
        if (slip >= start) {
            throw ShellFailure.usage("Column " + (slip + 1) + " contains " + FalseBlanks.advice(line.charAt(slip))
                    + ", or put the word in quotes if the character belongs to it");
        }
        if (OPENING_QUOTES.indexOf(line.charAt(start)) >= 0) {
            throw ShellFailure.usage("The quote " + line.charAt(start) + " at column " + (start + 1)
                    + " is a typographic one; type \" or '");
        }
    }

    /**
     * Appends the word without its quotes, and moves behind it. A quote that is not closed is an apostrophe. Only a quote
     * after an equals sign, or in a word that begins with a quote, may be closed on a later line.
     */
    void read(StringBuilder word) {
        int start = at;
        boolean isAsTyped = isAt('{') || isAt('[');
        boolean isQuoted = isAt('"') || isAt('\'');
        while (at < line.length() && !isEnd(line.charAt(at))) {
            char c = line.charAt(at);
            boolean isQuote = c == '"' || (c == '\'' && !isAsTyped);
            boolean maySpanLines = isQuoted || (!isAsTyped && at > start && line.charAt(at - 1) == '=');
            int close = isQuote ? closing(maySpanLines ? line.length() : lineEnd()) : -1;
            if (close >= 0) {
                word.append(isAsTyped ? line.substring(at, close + 1) : unquoted(c, at + 1, close));
                at = close + 1;
            } else {
                apostrophe = isQuote ? at : apostrophe;
                openEscapeEnd = c == ESCAPE && at + 1 == lineEnd() ? at + 1 : openEscapeEnd;
                boolean isEscape = c == ESCAPE && !isAsTyped && at + 1 < lineEnd();
                at += isEscape ? 1 : 0;
                slip = slip < 0 && FalseBlanks.contains(c) ? at : slip;
                word.append(line.charAt(at++));
            }
        }
    }

    private boolean isEnd(char c) {
        return Character.isWhitespace(c) || (c == ';' && ends == Ends.AT_SEMICOLONS_TOO);
    }

    /** Returns the position before the limit where the current quote is closed, or -1. */
    private int closing(int limit) {
        if (line.charAt(at) == '\'') {
            if (noSingleUntil <= at) {
                int found = line.indexOf('\'', at + 1);
                noSingleUntil = found < 0 ? line.length() : found;
            }
            return noSingleUntil < limit ? noSingleUntil : -1;
        }
        for (int to = at + 1; to < limit && noDoubleUntil < limit; to++) {
            char c = line.charAt(to);
            if (c == '"') {
                return to;
            }
            to += c == ESCAPE ? 1 : 0;
        }
        noDoubleUntil = Math.max(noDoubleUntil, limit);
        return -1;
    }

    private String unquoted(char quote, int from, int to) {
        String inside = line.substring(from, to);
        if (quote == '\'' || inside.indexOf(ESCAPE) < 0) {
            return inside;
        }
        StringBuilder out = new StringBuilder(inside.length());
        for (int next = 0; next < inside.length(); next++) {
            boolean isEscape = inside.charAt(next) == ESCAPE && ESCAPED_IN_QUOTES.indexOf(inside.charAt(next + 1)) >= 0;
            next += isEscape ? 1 : 0;
            out.append(inside.charAt(next));
        }
        return out.toString();
    }
}
