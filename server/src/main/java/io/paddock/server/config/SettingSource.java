package io.paddock.server.config;

import io.paddock.server.config.SettingDefinition.Place;
import io.paddock.server.config.SettingDefinition.Trait;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Returns settings by name from the file and the system properties, with their origin for messages. Syntax, range and
 * default come from the {@link SettingTable}. It records which
 * names are requested, and {@link #notices} reports the others. Not thread-safe.
 *
 * <p>As in ZooKeeper, a line in the file takes precedence over a system property. In the file, {@code zookeeper.x}
 * means {@code x}, and the last of several lines counts. As a system property, {@code zookeeper.x} takes precedence
 * over {@code x}, which works only for the few names that ZooKeeper reads in that form, and for {@code paddock.*}.
 *
 * <p>A name in another letter case is accepted and reported if the correct one is not set.
 */
final class SettingSource {
    /** A value and its origin, such as {@code conf/zoo.cfg:12} or {@code -Dzookeeper.skipACL}. */
    record Setting(String key, String value, String origin) {
        /** Returns the value after {@link SettingValues#plain}. */
        String plain() {
            return SettingValues.plain(value);
        }
    }

    static final String ZOOKEEPER_PREFIX = "zookeeper.";
    static final String PADDOCK_PREFIX = "paddock.";

    private final String file;
    private final ConfigEnvironment.TextFiles files;
    private final TreeMap<String, Setting> settings = new TreeMap<>();
    private final Map<String, Setting> inAnyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final TreeSet<String> known = new TreeSet<>();
    private final TreeSet<String> knownPrefixes = new TreeSet<>();
    /** Accepted names in another letter case. */
    private final Set<String> understood = new TreeSet<>();

    private final Set<Notice> notices = new LinkedHashSet<>();
    private final ZooKeeperSettings zooKeeper;

    /** Reads a file that lists only members. */
    SettingSource(String file, List<SettingLines.Line> lines) {
        this(
                file,
                lines,
                Map.of(),
                path -> Optional.empty(),
                ZooKeeperSettings.of("", Map.of(), ZooKeeperVersion.REFERENCE));
    }

    /**
     * @param file the name of the file, or empty if there is none
     *
     * @param files checks whether a path exists
     * @param zooKeeper ZooKeeper's reading of the same file and properties
     */
    SettingSource(
            String file,
            List<SettingLines.Line> lines,
            Map<String, String> systemProperties,
            ConfigEnvironment.TextFiles files,
            ZooKeeperSettings zooKeeper) {
        this.zooKeeper = zooKeeper;
        this.file = file;
        this.files = files;
        systemProperties.forEach((name, value) -> {
            if (Spelling.begins(name, PADDOCK_PREFIX) || isReadBare(name)) {
                settings.put(name, new Setting(name, value.trim(), "-D" + name));
            }
        });
        systemProperties.forEach((name, value) -> {
            if (name.startsWith(ZOOKEEPER_PREFIX)) {
                String key = bareName(name);
                settings.put(key, new Setting(key, value.trim(), "-D" + name));
            }
        });
        for (SettingLines.Line line : lines) {
            putLine(line);
        }
        inAnyCase.putAll(settings);
    }

    private void putLine(SettingLines.Line line) {
        String key = bareName(line.key());
        Setting setting = new Setting(key, line.value(), file + ":" + line.number());
        Setting earlier = settings.put(key, setting);
        if (earlier != null && earlier.origin().startsWith("-D")) {
            warn(setting, "overrides " + earlier.origin());
        } else if (earlier != null) {
            warn(setting, "is set a second time; the value at " + earlier.origin() + " is not used");
        }
    }

    private static boolean isReadBare(String name) {
        return SettingTable.find(name)
                .filter(row -> row.place() == Place.BARE || row.place() == Place.ANYWHERE)
                .isPresent();
    }

    static String bareName(String name) {
        return name.startsWith(ZOOKEEPER_PREFIX) ? name.substring(ZOOKEEPER_PREFIX.length()) : name;
    }

    /** Returns the name of the file, or an empty text. */
    String file() {
        return file;
    }

    ZooKeeperSettings zooKeeper() {
        return zooKeeper;
    }

    /** Returns the settings that are set for a row of the table, by their correct names. */
    Map<String, Setting> given(SettingDefinition row) {
        Map<String, Setting> given = new TreeMap<>();
        if (row.isFamily()) {
            withPrefix(row.name()).forEach((rest, setting) -> given.put(row.name() + rest, setting));
        } else {
            find(row.name()).ifPresent(setting -> given.put(row.name(), setting));
        }
        return given;
    }

    /** Returns the setting with this name, if it is set. */
    Optional<Setting> find(String key) {
        known.add(key);
        Setting exact = settings.get(key);
        return exact == null ? inOtherCase(key) : Optional.of(exact);
    }

    private Optional<Setting> inOtherCase(String key) {
        Setting other = inAnyCase.get(key);
        if (other != null && understood.add(other.key())) {
            warn(other, "is read as " + key);
        }
        return Optional.ofNullable(other);
    }

    /** Returns all settings with this prefix, in any case. The keys are the rest of their names, sorted. */
    Map<String, Setting> withPrefix(String prefix) {
        knownPrefixes.add(prefix);
        Map<String, Setting> found = new LinkedHashMap<>();
        settings.forEach((key, setting) -> {
            if (Spelling.begins(key, prefix)) {
                String rest = key.substring(prefix.length());
                found.put(rest, setting);
                if (!key.startsWith(prefix) && understood.add(key)) {
                    warn(setting, "is read as " + prefix + rest);
                }
            }
        });
        return found;
    }

    /**
     * Returns a setting that is required.
     *
     * @throws ConfigException if it is missing; the message names a line that may be meant for it
     */
    Setting required(String key) throws ConfigException {
        Optional<Setting> found = find(key).filter(setting -> !setting.value().isEmpty());
        if (found.isPresent()) {
            return found.get();
        }
        Optional<Setting> empty = find(key);
        if (empty.isPresent()) {
            throw new ConfigException(empty.get().origin() + ": " + key + " is empty");
        }
        if (settings.isEmpty()) {
            throw new ConfigException(file + " holds no settings; it needs at least dataDir and clientPort");
        }
        String close = Spelling.closest(key, settings.keySet())
                .map(settings::get)
                .map(setting -> "; " + setting.origin() + " sets " + setting.key())
                .orElse("");
        throw new ConfigException(file + ": " + key + " is not set" + close);
    }

    /** Returns a string, or the default if it is empty. */
    String text(String key) {
        return text(key, SettingTable.get(key).defaultValue());
    }

    String text(String key, String fallback) {
        boolean isLiteral = SettingTable.get(key).type().kind() == SettingType.Kind.LITERAL;
        return find(key)
                .map(isLiteral ? Setting::value : Setting::plain)
                .filter(value -> !value.isEmpty())
                .orElse(fallback);
    }

    Path path(String key, Path fallback) throws ConfigException {
        Optional<Setting> found = find(key).filter(setting -> !setting.value().isEmpty());
        return found.isPresent() ? path(found.get()) : fallback;
    }

    /** Returns the path as it is written if it exists, otherwise after {@link SettingValues#plain}. */
    Path path(Setting setting) throws ConfigException {
        Path written = toPath(setting, setting.value());
        String plain = setting.plain();
        boolean isForShell = plain.startsWith("~") || plain.contains("$") || plain.startsWith("%");
        if ((plain.equals(setting.value()) && !isForShell) || files.exists(written)) {
            return written;
        }
        if (isForShell) {
            throw wrong(setting, "expected a path without ~ or variables, which only a shell expands,");
        }
        return toPath(setting, plain);
    }

    private static Path toPath(Setting setting, String text) throws ConfigException {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            boolean isOfLocale = text.chars().anyMatch(c -> c > '~');
            throw wrong(
                    setting,
                    isOfLocale
                            ? "expected a path that the locale of this process can encode; start it with LC_ALL=C.UTF-8 or"
                                    + " another UTF-8 locale,"
                            : "expected a path",
                    e);
        }
    }

    int number(String key) throws ConfigException {
        return Integer.parseInt(value(key));
    }

    int number(String key, int computedDefault) throws ConfigException {
        return Integer.parseInt(value(key, Integer.toString(computedDefault)));
    }

    long longNumber(String key) throws ConfigException {
        return Long.parseLong(value(key));
    }

    long longNumber(String key, long computedDefault) throws ConfigException {
        return Long.parseLong(value(key, Long.toString(computedDefault)));
    }

    double fraction(String key) throws ConfigException {
        return Double.parseDouble(value(key));
    }

    boolean flag(String key) throws ConfigException {
        return Boolean.parseBoolean(value(key));
    }

    boolean flag(String key, boolean computedDefault) throws ConfigException {
        return Boolean.parseBoolean(value(key, Boolean.toString(computedDefault)));
    }

    String value(String key, String computedDefault) throws ConfigException {
        String value = value(key);
        return value.isEmpty() ? computedDefault : value;
    }

    /** Returns the effective value in its canonical form, or an empty string if there is none. */
    String value(String key) throws ConfigException {
        SettingDefinition row = SettingTable.get(key);
        Optional<Setting> found = find(key);
        if (found.isEmpty()) {
            return row.defaultValue();
        }
        return switch (row.type().kind()) {
            case TEXT, LITERAL -> text(key);
            case PATH -> path(found.get()).toString();
            case FLAG, NUMBER, LONG, BYTES, FRACTION, CHOICE, LIST -> checked(row, found.get());
        };
    }

    private String checked(SettingDefinition row, Setting setting) throws ConfigException {
        Optional<String> valid = row.type().canonical(setting.plain()).filter(row.type()::isInRange);
        if (valid.isPresent()) {
            return row.has(Trait.POSITIVE) && Long.parseLong(valid.get()) <= 0 ? row.defaultValue() : valid.get();
        }
        String expected = "expected " + row.type().expected();
        String substitute = zooKeeper
                .value(row.name())
                .flatMap(new InvalidValue(row, setting.plain())::substitute)
                .orElseThrow(() -> wrong(setting, expected));
        add(Notice.warning(message(setting, expected) + "; the server uses "
                + (substitute.isEmpty() ? "the default" : substitute)));
        return substitute;
    }

    /**
     * Returns the values of ZooKeeper's settings.
     *
     * @param derived the values that do not follow from the table alone
     */
    EffectiveSettings effective(Map<String, String> derived, Map<String, String> systemProperties) {
        Map<String, String> values = new HashMap<>(derived);
        Map<String, String> origins = new HashMap<>();
        for (SettingDefinition row : SettingTable.all()) {
            if (row.place() == Place.NOWHERE || row.isIgnored()) {
                continue;
            }
            given(row).forEach((name, setting) -> {
                values.computeIfAbsent(name, absent -> valueOrText(name, setting));
                origins.put(name, setting.origin());
            });
            if (!row.isFamily()) {
                values.putIfAbsent(row.name(), row.defaultValue());
            }
        }
        return new EffectiveSettings(file, systemProperties, values, origins);
    }

    /** Leaves the refusal of an invalid value to the part of the server that uses it. Keeps the slashes of a path. */
    private String valueOrText(String name, Setting setting) {
        try {
            boolean isPath = SettingTable.get(name).type().kind() == SettingType.Kind.PATH;
            return isPath && path(setting).equals(toPath(setting, setting.value())) ? setting.value() : value(name);
        } catch (ConfigException invalid) {
            return setting.value();
        }
    }

    void warn(Setting setting, String text) {
        notices.add(Notice.warning(setting.origin() + ": " + setting.key() + " " + text));
    }

    void add(Notice notice) {
        notices.add(notice);
    }

    static ConfigException wrong(Setting setting, String expected) {
        return new ConfigException(message(setting, expected));
    }

    static ConfigException wrong(Setting setting, String expected, Throwable cause) {
        return new ConfigException(message(setting, expected), cause);
    }

    private static String message(Setting setting, String expected) {
        String value = Secrets.isSecret(setting.key()) ? Secrets.REDACTED : setting.value();
        return setting.origin() + ": " + setting.key() + ": " + expected + " but found '" + value + "'";
    }

    /** Returns the notices so far, and a warning for each setting that was not requested. */
    List<Notice> notices() {
        List<Notice> all = new ArrayList<>(notices);
        for (Setting setting : unknown()) {
            String close = Spelling.closest(setting.key(), known)
                    .map(name -> "; did you mean " + name + "?")
                    .orElse("");
            all.add(Notice.warning(
                    setting.origin() + ": " + setting.key() + " is not understood and has no effect" + close));
        }
        return List.copyOf(all);
    }

    /** Returns the settings that were not requested. */
    List<Setting> unknown() {
        return settings.values().stream()
                .filter(setting -> !isKnown(setting.key()))
                .toList();
    }

    private boolean isKnown(String key) {
        return known.contains(key)
                || understood.contains(key)
                || knownPrefixes.stream().anyMatch(prefix -> Spelling.begins(key, prefix));
    }
}
