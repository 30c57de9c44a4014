package io.paddock.json;

import java.io.StringWriter;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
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

    /** Returns the text of a value. */
    public String text(Object value, JsonLayout layout) {
        return text(value, layout, Integer.MAX_VALUE).orElseThrow();
    }

    /** Returns the text of a value, or nothing if it has more than {@code lengthMax} characters. It stops reading the value then. */
    public Optional<String> text(Object value, JsonLayout layout, int lengthMax) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = layout.newGenerator(factory, text)) {
            write(value, out, () -> text.getBuffer().length() <= lengthMax);
        }
        return text.getBuffer().length() <= lengthMax ? Optional.of(text.toString()) : Optional.empty();
    }

    @SuppressWarnings("IfChainToSwitch") // Java generates a class for such a switch, which delays a single command.
    private static void write(Object value, JsonGenerator out, BooleanSupplier hasRoom) {
        if (value instanceof Map<?, ?> fields) {
            out.writeStartObject();
            Iterator<? extends Map.Entry<?, ?>> left = fields.entrySet().iterator();
            while (left.hasNext() && hasRoom.getAsBoolean()) {
                Map.Entry<?, ?> field = left.next();
                out.writeName(field.getKey().toString());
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

    private static void writeArray(Iterator<?> elements, JsonGenerator out, BooleanSupplier hasRoom) {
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
