package io.paddock.server.http.api;

import io.paddock.json.JsonErrors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Reads a JSON text as maps, lists, texts, whole numbers, booleans and null. Refuses fractions, because no request has any. */
final class JsonReader {

    /** No request has more levels. A limit keeps the stack short. */
    private static final int DEPTH_MAX = 8;

    /** Messages do not repeat longer names. */
    private static final int NAME_CHARS_MAX = 40;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            // Otherwise, the names that any client sends would stay in a shared table.
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .enable(JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS)
            // The limit of the body applies instead.
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private JsonReader() {}

    /** Returns the object in a text. */
    static Map<?, ?> object(String text) throws Failure {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text.toCharArray())) {
            return document(parser, text);
        }
    }

    private static Map<?, ?> document(JsonParser parser, String text) throws Failure {
        try {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw malformed(parser, text.isBlank() ? "it is empty" : "it must begin with {");
            }
            Map<?, ?> fields = fields(parser, 0);
            if (!text.substring((int) parser.currentLocation().getCharOffset()).isBlank()) {
                throw malformed(parser, "more text follows the object");
            }
            return fields;
        } catch (JacksonException notJson) {
            throw malformed(parser, JsonErrors.reason(notJson));
        }
    }

    private static Failure malformed(JsonParser parser, String cause) {
        return Failure.badRequest("the body is not a valid JSON object: " + cause + "; see position "
                + parser.currentLocation().getCharOffset());
    }

    private static Object value(JsonParser parser, int depth) throws Failure {
        if (depth > DEPTH_MAX) {
            throw malformed(parser, "it has more than " + DEPTH_MAX + " levels");
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> fields(parser, depth);
            case START_ARRAY -> elements(parser, depth);
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> wholeNumber(parser);
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> null;
            default -> throw malformed(parser, "a value is missing");
        };
    }

    private static long wholeNumber(JsonParser parser) throws Failure {
        if (parser.currentToken() == JsonToken.VALUE_NUMBER_FLOAT) {
            throw malformed(parser, subject(parser) + " must be a whole number, without a point or an exponent");
        }
        if (parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
            throw malformed(parser, subject(parser) + " has too many digits");
        }
        return parser.getLongValue();
    }

    private static String subject(JsonParser parser) {
        String name = parser.currentName();
        return name == null || name.length() > NAME_CHARS_MAX ? "a value" : "the field " + name;
    }

    private static Map<String, Object> fields(JsonParser parser, int depth) throws Failure {
        Map<String, Object> fields = new HashMap<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            if (fields.containsKey(name)) {
                throw malformed(parser, subject(parser) + " appears twice");
            }
            parser.nextToken();
            fields.put(name, value(parser, depth + 1));
        }
        return fields;
    }

    private static List<Object> elements(JsonParser parser, int depth) throws Failure {
        List<Object> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            elements.add(value(parser, depth + 1));
        }
        return elements;
    }
}
