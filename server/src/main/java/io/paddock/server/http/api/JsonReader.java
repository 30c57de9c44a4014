package io.paddock.server.http.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a JSON text as maps, lists, texts, whole numbers, booleans and null. Refuses fractions, because no request has any. */
final class JsonReader {

    /** No request has more levels. A limit keeps the stack short. */
    private static final int DEPTH_MAX = 8;

    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            // Otherwise, the names that any client sends would stay in a shared table.
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .enable(JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS)
            // The limit of the body applies instead.
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private JsonReader() {}

    /** Returns the object in a text. */
    static Map<?, ?> object(String text) throws Failure {
        try (JsonParser parser = FACTORY.createParser(text.toCharArray())) {
            return document(parser);
        } catch (IOException e) {
            throw new UncheckedIOException("opening or closing an array cannot fail", e);
        }
    }

    private static Map<?, ?> document(JsonParser parser) throws Failure {
        try {
            if (parser.nextToken() == JsonToken.START_OBJECT) {
                Map<?, ?> fields = fields(parser, 0);
                if (parser.nextToken() == null) {
                    return fields;
                }
            }
        } catch (IOException notJson) {
            // Jackson's message quotes the body and names its own settings.
            throw malformed(parser);
        }
        throw malformed(parser);
    }

    private static Failure malformed(JsonParser parser) {
        return Failure.badRequest("the body is not a JSON object of the expected form; see position "
                + parser.currentLocation().getCharOffset());
    }

    private static Object value(JsonParser parser, int depth) throws IOException, Failure {
        if (depth > DEPTH_MAX) {
            throw malformed(parser);
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> fields(parser, depth);
            case START_ARRAY -> elements(parser, depth);
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT -> parser.getLongValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> null;
            default -> throw malformed(parser);
        };
    }

    private static Map<String, Object> fields(JsonParser parser, int depth) throws IOException, Failure {
        Map<String, Object> fields = new HashMap<>();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            if (fields.containsKey(name)) {
                throw malformed(parser);
            }
            parser.nextToken();
            fields.put(name, value(parser, depth + 1));
        }
        return fields;
    }

    private static List<Object> elements(JsonParser parser, int depth) throws IOException, Failure {
        List<Object> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            elements.add(value(parser, depth + 1));
        }
        return elements;
    }
}
