package io.paddock.server.config;

import io.paddock.server.config.SettingDifference.Value;
import io.paddock.server.config.SettingSource.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The values that Paddock gives to ZooKeeper's settings, by name. Immutable. Only the values count for equality. */
public final class EffectiveSettings {
    private static final String PROVIDERS = "authProvider.";

    private final String file;
    private final Map<String, String> systemProperties;
    private final Map<String, String> values;
    private final Map<String, String> origins;

    EffectiveSettings(
            String file,
            Map<String, String> systemProperties,
            Map<String, String> values,
            Map<String, String> origins) {
        this.file = file;
        this.systemProperties = Map.copyOf(systemProperties);
        this.values = Map.copyOf(values);
        this.origins = Map.copyOf(origins);
    }

    /** Returns the name of the configuration file, or an empty string. */
    public String file() {
        return file;
    }

    /** Returns the system properties that were read with the file. */
    public Map<String, String> systemProperties() {
        return systemProperties;
    }

    /** Returns the value of one of ZooKeeper's settings. */
    public Value value(String name) {
        return new Value(values.getOrDefault(name, ""), origins.getOrDefault(name, ""));
    }

    /** Returns the settings that have an effect in Paddock and another value in ZooKeeper, sorted by name. */
    public List<SettingDifference> differencesFrom(ZooKeeperSettings zooKeeper) {
        Set<String> names = new TreeSet<>(values.keySet());
        names.addAll(zooKeeper.names());
        List<SettingDifference> differences = new ArrayList<>();
        for (String name : names) {
            Optional<String> theirs = zooKeeper.value(name);
            if (!SettingTable.get(name).isIgnored() && theirs.isPresent() && !hasEffectOf(name, theirs.get())) {
                String origin = zooKeeper.find(name).map(Setting::origin).orElse("");
                differences.add(new SettingDifference(
                        name, new Value(theirs.get(), origin), value(name), zooKeeper.knows(name)));
            }
        }
        return differences;
    }

    private boolean hasEffectOf(String name, String theirs) {
        String ours = value(name).text();
        if (name.equals(ZooKeeperSettings.WHITELIST)) {
            return SettingDifference.commands(ours).equals(SettingDifference.commands(theirs));
        }
        // The number of a provider means nothing.
        return ours.equals(theirs) || (name.startsWith(PROVIDERS) && !theirs.isEmpty() && values.containsValue(theirs));
    }

    /** Returns the settings that only Paddock finds but that change nothing, each with its origin. */
    public List<String> harmlessSpellings(ZooKeeperSettings zooKeeper) {
        return origins.keySet().stream()
                .filter(name -> zooKeeper.find(name).isEmpty())
                .filter(name -> hasEffectOf(name, zooKeeper.value(name).orElseThrow()))
                .sorted()
                .map(name -> name + " (" + origins.get(name) + ")")
                .toList();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EffectiveSettings settings && values.equals(settings.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    /** Leaves out the values, which include secrets. */
    @Override
    public String toString() {
        return "EffectiveSettings";
    }
}
