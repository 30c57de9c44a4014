package io.paddock.server.launch;

import java.util.List;
import java.util.regex.Pattern;

/** Finds the sections of a JAAS file, without needing its login modules. */
final class JaasSections {
    private static final String COMMENT = "(?s:/\\*.*?\\*/)|/.*+";
    private static final String WORD = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'[^'\\n]*+'|[\\w.$-]++";

    /** A comment, or a word in group 1. Group 2 is the brace that makes it the name of a section. */
    private static final Pattern TOKEN = Pattern.compile(COMMENT + "|(" + WORD + ")(?:\\s|" + COMMENT + ")*+(\\{)?");

    private JaasSections() {}

    static List<String> namesIn(String text) {
        return TOKEN.matcher(text)
                .results()
                .filter(found -> found.group(2) != null)
                .map(found -> found.group(1).replaceAll("[\"']", ""))
                .toList();
    }
}
