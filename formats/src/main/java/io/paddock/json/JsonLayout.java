package io.paddock.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.PrettyPrinter;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Optional;

/** The spaces and line ends between values. */
public enum JsonLayout {
    /** None. */
    COMPACT,
    /** One field or element on each line. */
    INDENTED,
    /** As in ZooKeeper 3.9.5's AdminServer: one field on each line, and the elements of a list side by side. */
    ZOOKEEPER;

    /** Returns a text in this layout, or nothing if it is no JSON or would have more than about {@code lengthMax} characters. */
    public Optional<String> reformat(String json, int lengthMax) {
        JsonFactory factory = new JsonFactory();
        StringWriter text = new StringWriter();
        try (JsonParser in = factory.createParser(json);
                JsonGenerator out = factory.createGenerator(text).setPrettyPrinter(newPrinter())) {
            while (in.nextToken() != null) {
                if (text.getBuffer().length() > lengthMax) {
                    return Optional.empty();
                }
                if (in.currentToken().isNumeric()) {
                    // A conversion would change the digits.
                    out.writeNumber(in.getText());
                } else {
                    out.copyCurrentEvent(in);
                }
            }
        } catch (IOException notJson) {
            return Optional.empty();
        }
        return Optional.of(text.toString());
    }

    PrettyPrinter newPrinter() {
        DefaultIndenter lines = new DefaultIndenter("  ", "\n");
        return switch (this) {
            case COMPACT -> new MinimalPrettyPrinter();
            case INDENTED ->
                new DefaultPrettyPrinter(Separators.createDefaultInstance()
                                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                                .withObjectEmptySeparator("")
                                .withArrayEmptySeparator(""))
                        .withObjectIndenter(lines)
                        .withArrayIndenter(lines);
            case ZOOKEEPER -> new DefaultPrettyPrinter().withObjectIndenter(lines);
        };
    }
}
