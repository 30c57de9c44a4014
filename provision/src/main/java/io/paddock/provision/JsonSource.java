package io.paddock.provision;

import io.paddock.json.JsonErrors;
import io.paddock.provision.file.FalseBlanks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/** Reads JSON. Numbers and booleans are used as they are written. */
final class JsonSource {
    private static final int TEXT_LENGTH_MAX = 200_000_000;

    private final String file;
    private final JsonParser parser;

    private JsonSource(String file, JsonParser parser) {
        this.file = file;
        this.parser = parser;
    }

    /**
     * Parses a text.
     *
     * @param file the name of the file, for messages
     */
    static SourceNode parse(String file, String text) {
        return parse(file, text, Map.of());
    }

    /** Does the same, but hands the elements of some lists at the top to their readers, and leaves those lists empty. */
    static SourceNode parse(String file, String text, Map<String, Consumer<SourceNode>> readers) {
        StreamReadConstraints constraints = StreamReadConstraints.builder()
                .maxStringLength(TEXT_LENGTH_MAX)
                .maxNumberLength(TEXT_LENGTH_MAX)
                .maxNameLength(TEXT_LENGTH_MAX)
                .maxNestingDepth(SourceNode.LEVELS_MAX)
                .build();
        JsonFactory factory =
                JsonFactory.builder().streamReadConstraints(constraints).build();
        try (JsonParser parser = factory.createParser(ObjectReadContext.empty(), text)) {
            return new JsonSource(file, parser).document(readers);
        } catch (JacksonException e) {
            throw SourceNode.failure(where(file, e.getLocation()), "not JSON: " + reason(text, e));
        }
    }

    /** A position alone does not explain a character that looks like a blank. */
    private static String reason(String text, JacksonException e) {
        int at = e.getLocation() == null ? -1 : (int) e.getLocation().getCharOffset();
        boolean isFalseBlank = at >= 0 && at < text.length() && FalseBlanks.contains(text.charAt(at));
        return isFalseBlank ? "found " + FalseBlanks.advice(text.charAt(at)) : JsonErrors.reason(e);
    }

    private SourceNode document(Map<String, Consumer<SourceNode>> readers) {
        try {
            parser.nextToken();
            SourceNode root = parser.isExpectedStartObjectToken() ? object(where(), readers) : convert();
            if (parser.nextToken() != null) {
                throw SourceNode.failure(where(), "not JSON: unexpected text after the end");
            }
            return root;
        } catch (StreamConstraintsException e) {
            throw SourceNode.tooDeep(where(file, parser.currentLocation()));
        }
    }

    private SourceNode convert() {
        String where = where();
        JsonToken token = parser.currentToken();
        if (token == null) {
            throw SourceNode.failure(where, "not JSON: it is empty");
        }
        return switch (token) {
            case START_OBJECT -> object(where, Map.of());
            case START_ARRAY -> array(where);
            case VALUE_NULL -> SourceNode.nothing(where);
            case VALUE_STRING -> SourceNode.text(parser.getString(), where);
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT, VALUE_TRUE, VALUE_FALSE ->
                SourceNode.bare(parser.getString(), where);
            default -> throw SourceNode.failure(where, "not JSON: " + token);
        };
    }

    private SourceNode object(String where, Map<String, Consumer<SourceNode>> readers) {
        SourceNode parent = SourceNode.parent(where);
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            boolean isHandedOver = parser.nextToken() == JsonToken.START_ARRAY && readers.containsKey(name);
            parent.add(name, isHandedOver ? handOver(where(), readers.get(name)) : convert());
        }
        return parent;
    }

    private SourceNode array(String where) {
        List<SourceNode> members = new ArrayList<>();
        forEachElement(members::add);
        return SourceNode.list(members, where);
    }

    private SourceNode handOver(String where, Consumer<SourceNode> reader) {
        forEachElement(reader);
        return SourceNode.list(List.of(), where);
    }

    private void forEachElement(Consumer<SourceNode> action) {
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            action.accept(convert());
        }
    }

    private String where() {
        return where(file, parser.currentTokenLocation());
    }

    private static String where(String file, TokenStreamLocation location) {
        return location == null ? file : file + ":" + location.getLineNr() + ":" + location.getColumnNr();
    }
}
