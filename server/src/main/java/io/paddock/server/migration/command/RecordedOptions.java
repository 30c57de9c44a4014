package io.paddock.server.migration.command;

import io.paddock.server.config.EffectiveSettings;
import io.paddock.server.config.SettingTable;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The system properties of ZooKeeper that the check compares, for a step after its stop. Secrets have no value. */
record RecordedOptions(Map<String, String> values) {
    static final RecordedOptions NONE = new RecordedOptions(Map.of());

    private static final String KEY_PREFIX = "option.";
    private static final String HIDDEN = "<hidden>";
    private static final Pattern SECRET = Pattern.compile("(?i).*(password|superdigest|secret|operators)");

    static RecordedOptions of(Map<String, String> systemProperties) {
        Map<String, String> values = new TreeMap<>();
        systemProperties.forEach((name, value) -> {
            if (SettingTable.find(settingOf(name)).isPresent() || SettingsComparison.isJavaSecurity(name)) {
                values.put(name, SECRET.matcher(name).matches() && !value.isEmpty() ? HIDDEN : value);
            }
        });
        return new RecordedOptions(values);
    }

    private static String settingOf(String property) {
        return property.replaceFirst("^zookeeper\\.", "");
    }

    static RecordedOptions readFrom(Properties lines) {
        Map<String, String> values = new TreeMap<>();
        lines.stringPropertyNames().stream()
                .filter(key -> key.startsWith(KEY_PREFIX))
                .forEach(key -> values.put(key.substring(KEY_PREFIX.length()), lines.getProperty(key)));
        return new RecordedOptions(values);
    }

    void writeTo(Properties lines) {
        values.forEach((name, value) -> lines.setProperty(KEY_PREFIX + name, value));
    }

    /** Returns the properties. A secret counts as equal if Paddock has one. */
    Map<String, String> withSecretsOf(EffectiveSettings ours) {
        Map<String, String> properties = new TreeMap<>(values);
        properties.replaceAll((name, value) -> {
            String setting = ours.value(settingOf(name)).text();
            String own = setting.isEmpty() ? ours.systemProperties().getOrDefault(name, HIDDEN) : setting;
            return value.equals(HIDDEN) ? own : value;
        });
        return properties;
    }
}
