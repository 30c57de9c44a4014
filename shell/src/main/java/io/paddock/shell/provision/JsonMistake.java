package io.paddock.shell.provision;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.paddock.shell.file.FalseBlanks;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains errors in JSON. Jackson's own messages are about its configuration. */
final class JsonMistake {
    private static final Pattern TOKEN = Pattern.compile("^\\S+ token '([^']*)'");

    /** The parts of a message about Jackson's settings or the origin of the text. */
    private static final Pattern ASIDE = Pattern.compile(" \\(code [^)]*\\)|: enable `.*| \\([^()]*\\[Source.*");

    private JsonMistake() {}

    /** Returns the error in a text that Jackson has refused. */
    static String explain(String text, JsonProcessingException e) {
        if (e instanceof JsonEOFException) {
            return "it ends before the last bracket or quote is closed";
        }
        Matcher token = TOKEN.matcher(e.getOriginalMessage());
        if (token.find()) {
            return "Unrecognized token '" + token.group(1)
                    + "': was expecting (JSON String, Number, Array, Object or token 'null', 'true' or 'false')";
        }
        int at = (int) e.getLocation().getCharOffset();
        boolean isCharacter = e.getOriginalMessage().startsWith("Unexpected character") && at < text.length();
        String plain = ASIDE.matcher(e.getOriginalMessage()).replaceAll("");
        return isCharacter ? character(text, at, plain) : plain;
    }

    private static String character(String text, int at, String otherwise) {
        int c = text.codePointAt(at);
        if (FalseBlanks.contains(c)) {
            return "found " + FalseBlanks.advice(c);
        }
        return switch (c) {
            case '/', '#' -> "JSON has no comments";
            case '`' -> "found a Markdown code fence; remove its lines";
            case '\'', '\u2018', '\u2019', '\u201c', '\u201d', '\u201e' -> "a string needs straight double quotes, \"";
            case '}', ']' ->
                text.substring(0, at).stripTrailing().endsWith(",")
                        ? "there is a comma before the closing " + text.charAt(at)
                        : otherwise;
            default -> otherwise;
        };
    }
}
