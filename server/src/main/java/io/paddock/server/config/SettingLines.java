package io.paddock.server.config;

import io.paddock.textfile.InvalidTextException;
import io.paddock.textfile.PropertyLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the settings of a configuration file. */
final class SettingLines {
    /** A setting, and the number of the line where it starts, from 1. */
    record Line(int number, String key, String value) {}

    private SettingLines() {}

    /**
     * Returns the settings in the order of the file, without blanks around keys and values, as in ZooKeeper. Duplicate
     * keys are kept.
     *
     * @throws ConfigException with the file and the line if an escape is malformed, or a {@link
     *     SettingValues#pastedCharacter} makes the line ambiguous
     */
    static List<Line> read(String file, String text) throws ConfigException {
        List<Line> lines = new ArrayList<>();
        for (PropertyLines.Line written : PropertyLines.of(text, SettingLines::isIndentation)) {
            String place = file + ":" + written.number() + ": ";
            try {
                Map.Entry<String, String> entry = written.entry();
                Line line = new Line(
                        written.number(),
                        entry.getKey().trim(),
                        entry.getValue().trim());
                Optional<String> pasted = pastedCharacter(line);
                if (pasted.isPresent()) {
                    throw new ConfigException(
                            place + "the line has " + pasted.get()
                                    + ", which ZooKeeper takes for a part of the name or value: type the line again without it");
                }
                lines.add(line);
            } catch (InvalidTextException e) {
                throw new ConfigException(place + "malformed \\uXXXX escape", e);
            }
        }
        return lines;
    }

    /** An invisible character must not turn a comment or an empty line into a setting. */
    private static boolean isIndentation(int c) {
        return Character.isSpaceChar(c) || Character.getType(c) == Character.FORMAT;
    }

    /** An invisible blank may stand within a name, in place of the equals sign. A password may have any character. */
    private static Optional<String> pastedCharacter(Line line) {
        return line.key()
                .codePoints()
                .filter(c -> c > '~')
                .mapToObj(c -> SettingValues.pastedCharacter(Character.toString(c)))
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> line.key().endsWith("assword")
                        ? Optional.empty()
                        : SettingValues.pastedCharacter(line.value()));
    }
}
