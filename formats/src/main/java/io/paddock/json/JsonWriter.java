package io.paddock.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
        this.factory = new JsonFactoryBuilder()
                .characterEscapes(new Escapes(isEscaped, escape))
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(Integer.MAX_VALUE)
                        .build())
                .build();
    }

    /** Returns the text of a value. */
    public String text(Object value, JsonLayout layout) {
        return text(value, layout, Integer.MAX_VALUE).orElseThrow();
    }

    /** Returns the text of a value, or nothing if it has more than {@code lengthMax} characters. It stops reading the value then. */
    public Optional<String> text(Object value, JsonLayout layout, int lengthMax) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = factory.createGenerator(text).setPrettyPrinter(layout.newPrinter())) {
            write(value, out, () -> text.getBuffer().length() <= lengthMax);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to a string cannot fail", e);
        }
        return text.getBuffer().length() <= lengthMax ? Optional.of(text.toString()) : Optional.empty();
    }

    private static void write(Object value, JsonGenerator out, BooleanSupplier hasRoom) throws IOException {
        if (value instanceof Map<?, ?> fields) {
            out.writeStartObject();
            Iterator<? extends Map.Entry<?, ?>> left = fields.entrySet().iterator();
            while (left.hasNext() && hasRoom.getAsBoolean()) {
                Map.Entry<?, ?> field = left.next();
                out.writeFieldName(field.getKey().toString());
                write(field.getValue(), out, hasRoom);
            }
            out.writeEndObject();
        } else if (value instanceof Iterable<?> elements) {
            writeArray(elements.iterator(), out, hasRoom);
        } else if (value instanceof Stream<?> elements) {
            writeArray(elements.iterator(), out, hasRoom);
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

    private static void writeArray(Iterator<?> elements, JsonGenerator out, BooleanSupplier hasRoom)
            throws IOException {
        out.writeStartArray();
        while (elements.hasNext() && hasRoom.getAsBoolean()) {
            write(elements.next(), out, hasRoom);
        }
        out.writeEndArray();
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
