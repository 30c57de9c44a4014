package io.paddock.server.config;

import io.paddock.server.config.SettingDefinition.Place;
import io.paddock.server.config.SettingDefinition.Trait;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * All settings of Paddock and of ZooKeeper 3.9.7, from the resource {@code settings.txt}. The server takes defaults and
 * ranges from it, the migration how ZooKeeper reads each setting, and {@code docs/reference/settings.md} its text.
 */
public final class SettingTable {
    private static final Map<String, SettingDefinition> BY_NAME = read();

    private SettingTable() {}

    /** Returns all rows in the order of the table. */
    public static List<SettingDefinition> all() {
        return List.copyOf(BY_NAME.values());
    }

    /** Returns the row for this exact name, or for its family: {@code server.} for {@code server.1}. */
    public static Optional<SettingDefinition> find(String name) {
        SettingDefinition found = BY_NAME.get(name);
        for (int dot = name.indexOf('.'); found == null && dot >= 0; dot = name.indexOf('.', dot + 1)) {
            found = BY_NAME.get(name.substring(0, dot + 1));
        }
        return Optional.ofNullable(found);
    }

    /** Returns the setting with these letters and digits in any case: {@code tcpKeepAlive} for {@code TCP_KEEP_ALIVE}. */
    public static Optional<SettingDefinition> findInAnySpelling(String name) {
        String letters = Spelling.bare(name).replace(".", "");
        return BY_NAME.values().stream()
                .filter(row -> !row.isFamily()
                        && Spelling.bare(row.name()).replace(".", "").equals(letters))
                .findFirst();
    }

    static SettingDefinition get(String name) {
        return find(name).orElseThrow(() -> new IllegalStateException("expected a row in settings.txt for " + name));
    }

    private static Map<String, SettingDefinition> read() {
        Map<String, SettingDefinition> rows = new LinkedHashMap<>();
        String reason = "";
        try (InputStream in = SettingTable.class.getResourceAsStream("settings.txt")) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
                if (line.startsWith(">")) {
                    reason = line.substring(1).strip();
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    SettingDefinition row = row(line.strip().split("\\|", -1), reason);
                    rows.put(row.name(), row);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows;
    }

    private static SettingDefinition row(String[] columns, String ignoredBecause) {
        String[] words = columns[3].split(" ", -1);
        Map<Trait, String> traits = new EnumMap<>(Trait.class);
        for (int i = 1; i < words.length; i++) {
            String[] parts = words[i].split("=", 2);
            traits.put(Trait.valueOf(parts[0].toUpperCase(Locale.ROOT)), parts.length == 2 ? parts[1] : "");
        }
        Place place = Place.valueOf(words[0].toUpperCase(Locale.ROOT));
        return new SettingDefinition(
                columns[0], SettingType.of(columns[1]), columns[2], place, traits, columns[4], ignoredBecause);
    }
}
