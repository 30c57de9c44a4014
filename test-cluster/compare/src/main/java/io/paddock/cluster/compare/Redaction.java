package io.paddock.cluster.compare;

import java.util.regex.Pattern;

/** A report is for passing on, so the steps and replies in it have paths, but no data or credentials. */
final class Redaction {
    private static final int CHARACTERS_MAX = 4_000;
    private static final Pattern VALUE = Pattern.compile("\\b((?:data|auth|extra|token|body)=)\\S+");
    private static final Pattern IDENTITY = Pattern.compile("(\\d:(?:digest|auth):)[^\\s,\\]]+");

    private Redaction() {}

    static String of(String note) {
        String withoutValues = VALUE.matcher(note).replaceAll("$1(hidden)");
        String shown = IDENTITY.matcher(withoutValues).replaceAll("$1(hidden)");
        return shown.length() > CHARACTERS_MAX ? shown.substring(0, CHARACTERS_MAX) + " ..." : shown;
    }
}
