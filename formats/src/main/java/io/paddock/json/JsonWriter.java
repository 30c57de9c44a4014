package io.paddock.json;

import java.io.Writer;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.SerializableString;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes maps, lists, streams, numbers, booleans and null as JSON. Writes any other value as its text, also a number
 * that JSON does not have, such as NaN. Thread-safe.
 */
public final class JsonWriter {
    private final JsonFactory factory;

    /**
     * Creates a writer, which escapes at least the characters for which JSON requires it.
     *
     * @param isEscaped selects the characters that {@code escape} replaces
     * @param escape returns the escape sequence of a character
     */
    public JsonWriter(Predicate<Character> isEscaped, Function<Character, String> escape) {
        this.factory = JsonFactory.builder()
                .characterEscapes(new Escapes(isEscaped, escape))
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(Integer.MAX_VALUE)
                        .build())
                .build();
    }

    /**
     * An object whose names and values need no escapes, and which writes its own text. For the stats in a long listing, that
     * is much faster than a map.
     */
    public interface FlatObject {
        /** Appends each field with {@code before} in front of its name and {@code colon} behind it, separated by commas. */
        void appendFields(StringBuilder text, String before, String colon);
    }

    /** Returns the text of a value. */
    public String text(Object value, JsonLayout layout) {
        return text(value, layout, Integer.MAX_VALUE).orElseThrow();
    }

    /** Returns the text of a value, or nothing if it has more than {@code lengthMax} characters. It stops reading the value then. */
    public Optional<String> text(Object value, JsonLayout layout, int lengthMax) {
        Output text = new Output(layout, lengthMax);
        try (JsonGenerator out = layout.newGenerator(factory, text)) {
            text.write(value, out, 0);
        }
        return text.hasRoom() ? Optional.of(text.written.toString()) : Optional.empty();
    }

    /** Collects one text. Unlike a StringWriter, it takes no lock. */
    private static final class Output extends Writer {
        private final StringBuilder written = new StringBuilder();
        private final JsonLayout layout;
        private final int lengthMax;

        Output(JsonLayout layout, int lengthMax) {
            this.layout = layout;
            this.lengthMax = lengthMax;
        }

        boolean hasRoom() {
            return written.length() <= lengthMax;
        }

        /** @param level the indentation of the line on which the value begins */
        @SuppressWarnings("IfChainToSwitch") // Java generates a class for such a switch, which delays a single command.
        void write(Object value, JsonGenerator out, int level) {
            if (value instanceof String string) {
                out.writeString(string);
            } else if (value instanceof FlatObject object) {
                writeFlat(object, out, level);
            } else if (value instanceof Map<?, ?> fields) {
                out.writeStartObject();
                Iterator<? extends Map.Entry<?, ?>> left = fields.entrySet().iterator();
                while (left.hasNext() && hasRoom()) {
                    Map.Entry<?, ?> field = left.next();
                    out.writeName(field.getKey().toString());
                    write(field.getValue(), out, level + 1);
                }
                out.writeEndObject();
            } else if (value instanceof Iterable<?> elements) {
                writeArray(elements.iterator(), out, level);
            } else if (value instanceof Stream<?> elements) {
                writeArray(elements.iterator(), out, level);
            } else if (value == null) {
                out.writeNull();
            } else if (value instanceof Boolean flag) {
                out.writeBoolean(flag);
            } else if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
                out.writeNumber(number.toString());
            } else {
                out.writeString(value.toString());
            }
        }

        private void writeArray(Iterator<?> elements, JsonGenerator out, int level) {
            out.writeStartArray();
            while (elements.hasNext() && hasRoom()) {
                write(elements.next(), out, layout == JsonLayout.INDENTED ? level + 1 : level);
            }
            out.writeEndArray();
        }

        /** The generator writes only what precedes the value, and the value itself passes it by. */
        private void writeFlat(FlatObject object, JsonGenerator out, int level) {
            out.writeRawValue("{");
            out.flush();
            object.appendFields(written, layout.lineBreak(level + 1), layout.colon());
            written.append(layout.lineBreak(level)).append('}');
        }

        @Override
        public void write(char[] chars, int offset, int length) {
            written.append(chars, offset, length);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @SuppressWarnings("serial") // never serialised
    private static final class Escapes extends CharacterEscapes {
        private final int[] ascii = standardAsciiEscapesForJSON();
        private final Predicate<Character> isEscaped;
        private final Function<Character, String> escape;

        Escapes(Predicate<Character> isEscaped, Function<Character, String> escape) {
            this.isEscaped = isEscaped;
            this.escape = escape;
            for (char letter = 0; letter < ascii.length; letter++) {
                if (isEscaped.test(letter)) {
                    ascii[letter] = ESCAPE_CUSTOM;
                }
            }
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return ascii;
        }

        @Override
        public SerializableString getEscapeSequence(int code) {
            char letter = (char) code;
            return isEscaped.test(letter) ? new SerializedString(escape.apply(letter)) : null;
        }
    }
}
