package io.paddock.server.config;

import io.paddock.server.config.SettingDefinition.Place;
import io.paddock.server.config.SettingDefinition.Trait;
import io.paddock.server.config.SettingSource.Setting;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The values that a release of ZooKeeper takes from a file and system properties, by the rules in the {@link
 * SettingTable}. {@code SettingsDifferentialTest} compares these rules with ZooKeeper's classes. Immutable.
 */
public final class ZooKeeperSettings {
    static final String WHITELIST = "4lw.commands.whitelist";
    static final String ADMIN_SERVER = "admin.enableServer";
    static final List<String> COMMANDS = SettingValues.words(
            "conf cons crst dirs dump envi gtmk hash isro mntr ruok srst srvr stat stmk wchc wchp wchs");

    private static final String COMMANDS_OF_3_4 =
            "conf,cons,crst,dump,envi,gtmk,isro,mntr,ruok,srst,srvr,stat,stmk,wchs";

    private final Map<String, String> lines;
    private final Map<String, String> properties;
    private final ZooKeeperVersion version;

    private ZooKeeperSettings(Map<String, String> lines, Map<String, String> properties, ZooKeeperVersion version) {
        this.lines = Map.copyOf(lines);
        this.properties = Map.copyOf(properties);
        this.version = version;
    }

    /**
     * Reads a configuration as ZooKeeper does.
     *
     * @param text the file, which ZooKeeper decodes as ISO 8859-1; if it is malformed, the lines up to the error count
     */
    public static ZooKeeperSettings of(String text, Map<String, String> systemProperties, ZooKeeperVersion version) {
        Properties file = load(text);
        Map<String, String> lines = new TreeMap<>();
        file.stringPropertyNames()
                .forEach(key -> lines.put(key.trim(), file.getProperty(key).trim()));
        return new ZooKeeperSettings(lines, systemProperties, version);
    }

    private static Properties load(String text) {
        Properties file = new Properties();
        try {
            file.load(new StringReader(text));
            return file;
        } catch (IOException | IllegalArgumentException malformedEscape) {
            return file;
        }
    }

    /** Returns the names of the settings that ZooKeeper finds, sorted. */
    Set<String> names() {
        Set<String> names = new TreeSet<>(lines.keySet());
        properties.keySet().forEach(name -> names.add(SettingSource.bareName(name)));
        names.removeIf(name -> SettingTable.find(name).isEmpty() || find(name).isEmpty());
        return names;
    }

    boolean knows(String name) {
        SettingDefinition definition = SettingTable.get(name);
        return definition.place() != Place.NOWHERE
                && definition.trait(Trait.SINCE).filter(version::isBefore).isEmpty();
    }

    /** Returns the line or system property that counts. */
    Optional<Setting> find(String name) {
        Optional<Setting> line = Optional.ofNullable(lines.get(name)).map(value -> new Setting(name, value, "zoo.cfg"));
        Optional<Setting> usual = line.or(() -> property(name, SettingSource.ZOOKEEPER_PREFIX + name));
        Optional<Setting> found = switch (SettingTable.get(name).place()) {
            case FILE -> line;
            case BOTH -> usual;
            case BARE -> property(name, name);
            case ANYWHERE -> usual.or(() -> property(name, name));
            case NOWHERE -> Optional.empty();
        };
        return found.filter(setting -> knows(name));
    }

    private Optional<Setting> property(String name, String property) {
        return Optional.ofNullable(properties.get(property)).map(value -> new Setting(name, value, "-D" + property));
    }

    /** Returns the value as it is written, if ZooKeeper finds the setting. */
    public Optional<String> written(String name) {
        return find(name).map(Setting::value);
    }

    /** Returns the effective value in its canonical form, or empty if ZooKeeper would fail at it. */
    public Optional<String> value(String name) {
        SettingDefinition definition = SettingTable.get(name);
        Optional<String> text = written(name);
        if (text.isEmpty()
                || definition
                        .trait(Trait.EXACT)
                        .filter(word -> !word.equals(text.get()))
                        .isPresent()) {
            return Optional.of(defaultOf(definition));
        }
        return parse(definition, definition.has(Trait.TRIMMED) ? text.get().trim() : text.get());
    }

    private String defaultOf(SettingDefinition definition) {
        if (version.isBefore("3.5.0") && definition.name().equals(ADMIN_SERVER)) {
            return "false";
        }
        if (version.isBefore("3.5.3") && definition.name().equals(WHITELIST)) {
            return version.isBefore("3.4.10") || !version.isBefore("3.5.0") ? "*" : COMMANDS_OF_3_4;
        }
        if (!version.isBefore("3.10.0") && definition.name().equals("znode.container.maxNeverUsedIntervalMs")) {
            return "300000";
        }
        return definition.trait(Trait.DEFAULT).orElse(definition.defaultValue());
    }

    private Optional<String> parse(SettingDefinition definition, String text) {
        boolean isStrict = definition.place() == Place.FILE && !definition.has(Trait.TOLERANT);
        SettingType type = definition.type();
        return switch (type.kind()) {
            case FLAG -> isStrict ? type.canonical(text) : Optional.of(String.valueOf(Boolean.parseBoolean(text)));
            case NUMBER, LONG, BYTES ->
                isStrict || definition.has(Trait.DECIMAL) ? decimal(text) : Optional.of(decoded(definition, text));
            case FRACTION -> type.canonical(text);
            case CHOICE -> text.isEmpty() && !isStrict ? Optional.of(defaultOf(definition)) : type.canonical(text);
            case LIST -> Optional.of(String.join(",", SettingValues.names(text)));
            case PATH, TEXT, LITERAL ->
                Optional.of(text.isEmpty() ? definition.trait(Trait.EMPTY).orElse("") : text);
        };
    }

    private static Optional<String> decimal(String text) {
        try {
            return Optional.of(Integer.toString(Integer.parseInt(text)));
        } catch (NumberFormatException stopsZooKeeper) {
            return Optional.empty();
        }
    }

    private String decoded(SettingDefinition definition, String text) {
        try {
            long number = Long.decode(text);
            boolean overflows = definition.type().kind() == SettingType.Kind.NUMBER && number != (int) number;
            boolean isUnset = definition.has(Trait.POSITIVE) && number <= 0;
            return overflows || isUnset ? defaultOf(definition) : Long.toString(number);
        } catch (NumberFormatException meansTheDefault) {
            return defaultOf(definition);
        }
    }
}
