package io.paddock.shell.line;

import io.paddock.shell.file.FalseBlanks;
import io.paddock.shell.outcome.ShellFailure;

/** Splits a line into words by the rules of {@link CommandLineText}, reading each character once. */
final class WordReader {
    private static final char ESCAPE = '\\';
    private static final String OPENING_QUOTES = "\u201c\u201e\u201d\u2018\u201a";
    private static final String ESCAPED_IN_QUOTES = "\"\\$`";

    /** The characters that end a word outside quotes. */
    enum Ends {
        AT_BLANKS,
        AT_SEMICOLONS_TOO
    }

    private final String line;
    private final Ends ends;
    private int at;

    /** From here on, the line contains no more quotes of each kind, so it is not searched again. */
    private int lastSingle = Integer.MAX_VALUE;

    private int lastDouble = Integer.MAX_VALUE;

    /** The position of the first false blank outside quotes, or -1. */
    private int slip = -1;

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

    void skipSemicolon() {
        at += isAt(';') ? 1 : 0;
    }

    /** Returns the current word without its quotes. Fails if a quote at its start is not closed. */
    String word() {
        int start = at;
        boolean isUnclosed = (isAt('"') || isAt('\'')) && closing() < 0;
        if (isUnclosed) {
            throw ShellFailure.usage(
                    "The quote " + line.charAt(start) + " at column " + (start + 1) + " is never closed");
        }
        StringBuilder word = new StringBuilder();
        read(word);
        refuseSlips(start);
        return word.toString();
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

    /** Appends the word without its quotes, and moves behind it. A quote that is not closed is an apostrophe. */
    void read(StringBuilder word) {
        boolean isAsTyped = isAt('{') || isAt('[');
        while (at < line.length() && !isEnd(line.charAt(at))) {
            char c = line.charAt(at);
            int close = c == '"' || (c == '\'' && !isAsTyped) ? closing() : -1;
            if (close >= 0) {
                word.append(isAsTyped ? line.substring(at, close + 1) : unquoted(c, at + 1, close));
                at = close + 1;
            } else {
                boolean isEscape = c == ESCAPE && !isAsTyped && at + 1 < line.length();
                at += isEscape ? 1 : 0;
                slip = slip < 0 && FalseBlanks.contains(c) ? at : slip;
                word.append(line.charAt(at++));
            }
        }
    }

    private boolean isEnd(char c) {
        return Character.isWhitespace(c) || (c == ';' && ends == Ends.AT_SEMICOLONS_TOO);
    }

    /** Returns the position where the current quote is closed, or -1. */
    private int closing() {
        if (line.charAt(at) == '\'') {
            int close = at < lastSingle ? line.indexOf('\'', at + 1) : -1;
            lastSingle = close < 0 ? Math.min(lastSingle, at) : lastSingle;
            return close;
        }
        for (int to = at + 1; to < line.length() && at < lastDouble; to++) {
            char c = line.charAt(to);
            if (c == '"') {
                return to;
            }
            to += c == ESCAPE ? 1 : 0;
        }
        lastDouble = Math.min(lastDouble, at);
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
