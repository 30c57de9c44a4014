package io.paddock.provision.text;

import io.paddock.json.JsonLayout;
import io.paddock.json.JsonWriter;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value, formatted on one line.
 *
 * <p>Numbers that may exceed 2^53, such as zxids and session ids, are written as hexadecimal strings by the callers.
 */
public final class Json {
    /** The JSON null. */
    public static final Json NULL = new Json(null);

    /** A text, a number, a boolean, a list, a map or null. */
    private final @Nullable Object value;

    private Json(@Nullable Object value) {
        this.value = value;
    }

    /** A JSON string. */
    public static Json string(String value) {
        return new Json(value);
    }

    /** A JSON number. */
    public static Json number(long value) {
        return new Json(value);
    }

    /** A JSON number with a fraction. */
    public static Json decimal(double value) {
        return new Json(value);
    }

    /** A JSON boolean. */
    public static Json bool(boolean value) {
        return new Json(value);
    }

    /** A zxid, a session id or another 64-bit word, as a hexadecimal string. */
    public static Json hex(long value) {
        return string("0x" + Long.toHexString(value));
    }

    /** A JSON array of strings. */
    public static Json strings(Collection<String> values) {
        return array(values.stream().map(Json::string).toList());
    }

    /** A JSON array. */
    public static Json array(Collection<Json> values) {
        return new Json(values.stream().map(element -> element.value).toList());
    }

    /** A JSON object with one field; more are added by {@link #and}. */
    public static Json object(String name, Json value) {
        return new Json(Collections.singletonMap(name, value.value));
    }

    /** A JSON object with these fields, in their order. */
    public static Json object(Map<String, Json> fields) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        fields.forEach((name, field) -> values.put(name, field.value));
        return new Json(values);
    }

    /** This object with one more field at its end. Only for a value made by {@link #object}. */
    public Json and(String name, Json field) {
        if (!(value instanceof Map<?, ?> fields)) {
            throw new IllegalStateException("expected a JSON object but found " + this);
        }
        Map<Object, @Nullable Object> more = new LinkedHashMap<>(fields);
        more.put(name, field.value);
        return new Json(more);
    }

    /** Returns the value with one field or element on each line. */
    public String indented() {
        return Printing.text(value, JsonLayout.INDENTED);
    }

    /** The value as it is printed. */
    @Override
    public String toString() {
        return value instanceof String text && needsNoEscape(text)
                ? '"' + text + '"'
                : Printing.text(value, JsonLayout.COMPACT);
    }

    /** An export prints each value on its own, and a generator for each would take most of its time. */
    private static boolean needsNoEscape(String text) {
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                return false;
            }
        }
        return true;
    }

    /** A class of its own, so that commands that print no JSON do not load Jackson. */
    private static final class Printing {
        private static final JsonWriter WRITER = new JsonWriter(
                c -> (c < ' ' && "\n\r\t".indexOf(c) < 0) || c == 0x7f || c == '\u2028' || c == '\u2029',
                Printing::escape);

        /** UTF-8 cannot encode them. Jackson sees one character at a time, and cannot distinguish them from pairs. */
        private static final Pattern LONE_SURROGATE = Pattern.compile("\\p{Cs}");

        static String text(@Nullable Object value, JsonLayout layout) {
            String text = WRITER.text(value, layout);
            if (!hasSurrogate(text)) {
                return text;
            }
            return LONE_SURROGATE
                    .matcher(text)
                    .replaceAll(
                            half -> Matcher.quoteReplacement(escape(half.group().charAt(0))));
        }

        /** The pattern takes longer than Jackson for a large rollback file. */
        private static boolean hasSurrogate(String text) {
            for (int at = 0; at < text.length(); at++) {
                if (Character.isSurrogate(text.charAt(at))) {
                    return true;
                }
            }
            return false;
        }

        private static String escape(char c) {
            return String.format(Locale.ROOT, "\\u%04x", (int) c);
        }
    }
}
