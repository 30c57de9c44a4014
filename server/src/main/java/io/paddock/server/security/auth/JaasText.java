package io.paddock.server.security.auth;

/**
 * Corrects the text of a JAAS file for Java's parser: replaces typographic quotes, blanks from web pages, and comments
 * that start with {@code #}, and single quotes. The contents of strings do not change.
 */
final class JaasText {
    private static final String LINE_COMMENT = "//";

    private final String text;
    private final StringBuilder usual;
    private int at;

    private JaasText(String text) {
        this.text = text;
        this.usual = new StringBuilder(text.length());
    }

    static String usual(String text) {
        return new JaasText(text).rewritten();
    }

    private String rewritten() {
        while (at < text.length()) {
            char c = text.charAt(at);
            if (text.startsWith(LINE_COMMENT, at) || c == '#') {
                usual.append(c == '#' ? LINE_COMMENT : "");
                copyThrough("\n");
            } else if (text.startsWith("/*", at)) {
                copyThrough("*/");
            } else if (c == '"' || c == '\'') {
                int begin = usual.length();
                copyString(c);
                useDoubleQuotes(begin);
            } else if (c == '\u201c' || c == '\u201e') {
                at++;
                usual.append('"');
                copyUntilTypographicQuote();
            } else {
                usual.append(isUnusualBlank(c) ? ' ' : c);
                at++;
            }
        }
        return usual.toString();
    }

    private static boolean isUnusualBlank(char c) {
        return c > '~' && (Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT);
    }

    private void copyThrough(String end) {
        int found = text.indexOf(end, at);
        copyTo(found < 0 ? text.length() : found + end.length());
    }

    private void copyTo(int end) {
        usual.append(text, at, end);
        at = end;
    }

    /** A string ends at the end of its line at the latest. */
    private void copyString(char quote) {
        int end = at + 1;
        while (end < text.length() && text.charAt(end) != quote && text.charAt(end) != '\n') {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        copyTo(Math.min(text.length(), end + 1));
    }

    /** Java accepts only these around values. */
    private void useDoubleQuotes(int begin) {
        int last = usual.length() - 1;
        boolean isSingle = last > begin && usual.charAt(begin) == '\'' && usual.charAt(last) == '\'';
        if (isSingle && usual.indexOf("\"", begin) < 0) {
            usual.setCharAt(begin, '"');
            usual.setCharAt(last, '"');
        }
    }

    private void copyUntilTypographicQuote() {
        int end = at;
        while (end < text.length() && "\u201c\u201d\n".indexOf(text.charAt(end)) < 0) {
            end++;
        }
        copyTo(end);
        if (at < text.length() && text.charAt(at) != '\n') {
            usual.append('"');
            at++;
        }
    }
}
