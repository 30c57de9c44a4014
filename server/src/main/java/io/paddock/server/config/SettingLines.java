package io.paddock.server.config;

import io.paddock.textfile.InvalidTextException;
import io.paddock.textfile.PropertyLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the settings of a configuration file. Accepts blanks that were copied from a web page around keys and values. */
final class SettingLines {
    /** A setting, and the number of the line where it starts, from 1. */
    record Line(int number, String key, String value) {}

    /** A line up to its value. Unusual blanks in it would become a part of the key. */
    private static final String UP_TO_VALUE =
            "[\\s\\h\\p{Cf}]*(?:[^\\\\=:\\s\\h]+|\\\\.)*+[\\s\\h\\p{Cf}]*[=:]?[\\s\\h\\p{Cf}]*";

    private SettingLines() {}

    /**
     * Returns the settings in the order of the file, without blanks around keys and values, as in ZooKeeper. Duplicate
     * keys are kept.
     *
     * @throws ConfigException with the file and the line if an escape {@code \}{@code uXXXX} is malformed
     */
    static List<Line> read(String file, String text) throws ConfigException {
        List<Line> lines = new ArrayList<>();
        for (PropertyLines.Line written :
                PropertyLines.of(text, c -> SettingValues.isBlank(c) || Character.getType(c) == Character.FORMAT)) {
            PropertyLines.Line line = new PropertyLines.Line(written.number(), withUsualBlanks(written.text()));
            try {
                Map.Entry<String, String> entry = line.entry();
                lines.add(new Line(
                        line.number(), SettingValues.strip(entry.getKey()), SettingValues.strip(entry.getValue())));
            } catch (InvalidTextException e) {
                throw new ConfigException(file + ":" + line.number() + ": malformed \\uXXXX escape", e);
            }
        }
        return lines;
    }

    private static String withUsualBlanks(String line) {
        if (line.chars().allMatch(c -> c <= '~')) {
            return line;
        }
        Matcher begin = Pattern.compile(UP_TO_VALUE).matcher(line);
        int value = begin.lookingAt() ? begin.end() : 0;
        return line.substring(0, value).replaceAll("[\\h\\p{Cf}]", " ") + line.substring(value);
    }
}
