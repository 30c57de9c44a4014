package io.paddock.server.http.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a JSON text as maps, lists, texts, whole numbers, booleans and null. Refuses fractions, because no request has
 * any. Not thread-safe.
 */
final class JsonReader {

    /** No request has more levels. A limit keeps the stack short. */
    private static final int DEPTH_MAX = 8;

    private static final int HEX = 16;
    private static final int HEX_DIGITS = 4;

    private final String text;
    private int at;

    private JsonReader(String text) {
        this.text = text;
    }

    /** Returns the object in a text. */
    static Map<?, ?> object(String text) throws Failure {
        JsonReader reader = new JsonReader(text);
        Object value = reader.value(0);
        if (reader.next() != 0 || !(value instanceof Map<?, ?> fields)) {
            throw reader.malformed();
        }
        return fields;
    }

    private Failure malformed() {
        return Failure.badRequest("the body is not a JSON object of the expected form; see position " + at);
    }

    /** Skips spaces, and returns the next character without taking it, 0 at the end. */
    private char next() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at < text.length() ? text.charAt(at) : 0;
    }

    private boolean take(char expected) {
        boolean isNext = next() == expected;
        if (isNext) {
            at++;
        }
        return isNext;
    }

    private Object value(int depth) throws Failure {
        if (depth > DEPTH_MAX) {
            throw malformed();
        }
        return switch (next()) {
            case '{' -> fields(depth);
            case '[' -> elements(depth);
            case '"' -> string();
            case 't' -> word("true", true);
            case 'f' -> word("false", false);
            case 'n' -> word("null", null);
            default -> number();
        };
    }

    private Object word(String word, Object value) throws Failure {
        if (!text.startsWith(word, at)) {
            throw malformed();
        }
        at += word.length();
        return value;
    }

    private Long number() throws Failure {
        int begin = at;
        while (at < text.length() && "-0123456789".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        try {
            return Long.valueOf(text.substring(begin, at));
        } catch (NumberFormatException notWhole) {
            throw malformed();
        }
    }

    private Map<String, Object> fields(int depth) throws Failure {
        Map<String, Object> fields = new HashMap<>();
        at++;
        if (take('}')) {
            return fields;
        }
        do {
            if (next() != '"') {
                throw malformed();
            }
            String name = string();
            if (!take(':') || fields.containsKey(name)) {
                throw malformed();
            }
            fields.put(name, value(depth + 1));
        } while (take(','));
        if (!take('}')) {
            throw malformed();
        }
        return fields;
    }

    private List<Object> elements(int depth) throws Failure {
        List<Object> elements = new ArrayList<>();
        at++;
        if (take(']')) {
            return elements;
        }
        do {
            elements.add(value(depth + 1));
        } while (take(','));
        if (!take(']')) {
            throw malformed();
        }
        return elements;
    }

    private String string() throws Failure {
        StringBuilder string = new StringBuilder();
        at++;
        while (at < text.length() && text.charAt(at) != '"') {
            char letter = text.charAt(at++);
            if (letter < ' ') {
                throw malformed();
            }
            string.append(letter == '\\' ? escaped() : letter);
        }
        if (at == text.length()) {
            throw malformed();
        }
        at++;
        return string.toString();
    }

    private char escaped() throws Failure {
        char letter = at < text.length() ? text.charAt(at++) : 0;
        return switch (letter) {
            case '"', '\\', '/' -> letter;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> unicode();
            default -> throw malformed();
        };
    }

    private char unicode() throws Failure {
        int end = at + HEX_DIGITS;
        if (end > text.length()
                || !text.substring(at, end).chars().allMatch(digit -> Character.digit(digit, HEX) >= 0)) {
            throw malformed();
        }
        char letter = (char) Integer.parseInt(text.substring(at, end), HEX);
        at = end;
        return letter;
    }
}
