package io.paddock.cluster.compare.report;

import java.util.Locale;
import java.util.regex.Pattern;

/** Keeps a terminal or a browser from interpreting a string. */
final class PlainText {
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}&&[^\\n]]");

    private PlainText() {}

    /** Spells out control characters, except line feeds. */
    static String forTerminal(String text) {
        return INVISIBLE
                .matcher(text)
                .replaceAll(found ->
                        String.format(Locale.ROOT, "\\\\u%04x", found.group().codePointAt(0)));
    }

    /** Returns the content of an element, or of an attribute in double quotes. */
    static String forHtml(String text) {
        return forTerminal(text)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
