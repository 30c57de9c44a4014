package io.paddock.json;

import java.io.StringWriter;
import java.io.Writer;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.MinimalPrettyPrinter;
import tools.jackson.core.util.Separators;

/** The spaces and line ends between values. */
public enum JsonLayout {
    /** None. */
    COMPACT,
    /** One field or element on each line. */
    INDENTED,
    /** As in ZooKeeper 3.9.5's AdminServer: one field on each line, and the elements of a list side by side. */
    ZOOKEEPER;

    private static final int LEVELS_MAX = 1000;

    /** Returns a text in this layout, or nothing if it is no JSON or would have more than about {@code lengthMax} characters. */
    public Optional<String> reformat(String json, int lengthMax) {
        JsonFactory factory = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(LEVELS_MAX)
                        .build())
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(LEVELS_MAX)
                        .build())
                .build();
        StringWriter text = new StringWriter();
        try (JsonParser in = factory.createParser(ObjectReadContext.empty(), json);
                JsonGenerator out = newGenerator(factory, text)) {
            while (in.nextToken() != null) {
                if (text.getBuffer().length() > lengthMax) {
                    return Optional.empty();
                }
                if (in.currentToken().isNumeric()) {
                    // A conversion would change the digits.
                    out.writeNumber(in.getString());
                } else {
                    out.copyCurrentEvent(in);
                }
            }
        } catch (JacksonException notJson) {
            return Optional.empty();
        }
        return Optional.of(text.toString());
    }

    JsonGenerator newGenerator(JsonFactory factory, Writer text) {
        ObjectWriteContext context = new ObjectWriteContext.Base() {
            @Override
            public PrettyPrinter getPrettyPrinter() {
                return newPrinter();
            }
        };
        return factory.createGenerator(context, text);
    }

    /** Returns what begins a line with this indentation. */
    String lineBreak(int level) {
        return this == COMPACT ? "" : "\n" + "  ".repeat(level);
    }

    /** Returns what stands between a name and its value. */
    String colon() {
        return switch (this) {
            case COMPACT -> ":";
            case INDENTED -> ": ";
            case ZOOKEEPER -> " : ";
        };
    }

    private PrettyPrinter newPrinter() {
        DefaultIndenter lines = new DefaultIndenter("  ", "\n");
        return switch (this) {
            case COMPACT -> new MinimalPrettyPrinter();
            case INDENTED ->
                new DefaultPrettyPrinter(Separators.createDefaultInstance()
                                .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                                .withObjectEmptySeparator("")
                                .withArrayEmptySeparator(""))
                        .withObjectIndenter(lines)
                        .withArrayIndenter(lines);
            case ZOOKEEPER -> new DefaultPrettyPrinter().withObjectIndenter(lines);
        };
    }
}
