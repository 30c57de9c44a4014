package io.paddock.provision.file;

import io.paddock.shell.outcome.ShellFailure;
import io.paddock.textfile.InvalidTextException;
import io.paddock.textfile.PropertyLines;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads a Java properties file. Refuses keys and values that begin or end with a character that only looks like a blank. */
public final class PropertiesFile {
    private PropertiesFile() {}

    /**
     * A key with its value.
     *
     * @param where the file and the line
     * @param line the property as it is written
     */
    public record Property(String key, String value, String where, String line) {}

    /**
     * Returns the properties in their order. A key may occur twice.
     *
     * @param file the name of the file, for messages
     */
    public static List<Property> parse(String file, String text) {
        return PropertyLines.of(text, c -> false).stream()
                .map(line -> property(file, line))
                .toList();
    }

    private static Property property(String file, PropertyLines.Line line) {
        String where = file + ":" + line.number();
        try {
            if (line.text().chars().anyMatch(FalseBlanks::contains)) {
                // A blank that is written as its code is meant. Without the letter u, no code is converted.
                Map.Entry<String, String> written =
                        new PropertyLines.Line(line.number(), line.text().replace('u', '_')).entry();
                refuseFalseBlank(where, "the key", written.getKey());
                refuseFalseBlank(where, "the value", written.getValue());
            }
            Map.Entry<String, String> entry = line.entry();
            return new Property(entry.getKey(), entry.getValue(), where, line.text());
        } catch (InvalidTextException e) {
            throw ShellFailure.usage(file + ":" + e.getMessage());
        }
    }

    private static void refuseFalseBlank(String where, String what, String part) {
        FalseBlanks.atEdgeOf(part).ifPresent(c -> {
            throw ShellFailure.usage(where + ": " + what + " begins or ends with " + FalseBlanks.advice(c)
                    + String.format(Locale.ROOT, ", or write \\u%04x if it belongs there", c));
        });
    }
}
