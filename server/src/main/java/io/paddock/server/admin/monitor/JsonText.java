package io.paddock.server.admin.monitor;

import io.paddock.server.process.Printable;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Values as JSON, laid out as ZooKeeper 3.9.5 does: a field a line, elements of a list side by side. Values are maps, lists, streams, which are
 * written as lists, numbers, booleans and null; everything else is its text, and so is a number that JSON does not have, such as NaN.
 */
public final class JsonText {
    /** Longer answers are refused, because memory holds each of them several times. */
    static final int LENGTH_MAX = 16 << 20;

    private static final String INDENT = "  ";

    private final StringBuilder text = new StringBuilder();
    private final boolean isLaidOut;

    private JsonText(boolean isLaidOut) {
        this.isLaidOut = isLaidOut;
    }

    /** Empty if the text would be too long. */
    public static Optional<String> of(Map<String, ?> fields) {
        JsonText json = new JsonText(true);
        json.object(fields, 0);
        return json.isTooLong() ? Optional.empty() : Optional.of(json.text.toString());
    }

    /** Returns a text of any length without line ends. */
    public static String line(Map<String, ?> fields) {
        JsonText json = new JsonText(false);
        json.object(fields, 0);
        return json.text.toString();
    }

    private boolean isTooLong() {
        return isLaidOut && text.length() > LENGTH_MAX;
    }

    private void value(Object value, int depth) {
        if (value instanceof Map<?, ?> fields) {
            object(fields, depth);
        } else if (value instanceof Iterable<?> elements) {
            list(elements.iterator(), depth);
        } else if (value instanceof Stream<?> elements) {
            list(elements.iterator(), depth);
        } else if (value == null || value instanceof Boolean || isJsonNumber(value)) {
            text.append(value);
        } else {
            string(value.toString());
        }
    }

    private static boolean isJsonNumber(Object value) {
        return value instanceof Number number && Double.isFinite(number.doubleValue());
    }

    private void object(Map<?, ?> fields, int depth) {
        if (fields.isEmpty()) {
            text.append("{ }");
            return;
        }
        text.append('{');
        Iterator<? extends Map.Entry<?, ?>> left = fields.entrySet().iterator();
        while (left.hasNext() && !isTooLong()) {
            Map.Entry<?, ?> field = left.next();
            layOut(depth + 1);
            string(field.getKey().toString());
            text.append(isLaidOut ? " : " : ":");
            value(field.getValue(), depth + 1);
            text.append(left.hasNext() ? "," : "");
        }
        layOut(depth);
        text.append('}');
    }

    private void layOut(int depth) {
        if (isLaidOut) {
            text.append('\n').append(INDENT.repeat(depth));
        }
    }

    private void list(Iterator<?> elements, int depth) {
        text.append('[');
        String separator = " ";
        while (elements.hasNext() && !isTooLong()) {
            text.append(separator);
            value(elements.next(), depth);
            separator = ", ";
        }
        text.append(" ]");
    }

    private void string(String string) {
        text.append('"');
        for (int i = 0; i < string.length(); i++) {
            char letter = string.charAt(i);
            if (letter == '"' || letter == '\\') {
                text.append('\\').append(letter);
            } else if (Printable.isControl(letter)) {
                text.append(Printable.escape(letter));
            } else {
                text.append(letter);
            }
        }
        text.append('"');
    }
}
