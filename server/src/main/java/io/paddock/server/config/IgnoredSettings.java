package io.paddock.server.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reports the settings of ZooKeeper that have no effect here, once for each reason in the {@link SettingTable}. {@link
 * RestrictionReview} refuses the values with which one of them would protect the server.
 */
final class IgnoredSettings {
    private static final String AUTOPURGE = "autopurge.";
    private static final String LOCAL_SESSIONS = "localSessionsEnabled";

    private IgnoredSettings() {}

    static void note(SettingSource source) throws ConfigException {
        Map<String, Set<String>> byReason = new LinkedHashMap<>();
        for (SettingDefinition row : SettingTable.all()) {
            if (row.isIgnored()
                    && !row.name().startsWith(AUTOPURGE)
                    && !row.name().equals(LOCAL_SESSIONS)) {
                for (String name : source.given(row).keySet()) {
                    byReason.computeIfAbsent(row.ignoredBecause(), reason -> new TreeSet<>())
                            .add(name);
                }
            }
        }
        byReason.forEach((reason, names) ->
                source.add(Notice.info("ignored, because " + reason + ": " + String.join(", ", names))));
        if (!source.withPrefix(AUTOPURGE).isEmpty()) {
            source.add(Notice.info(
                    "autopurge.* has no effect: " + SettingTable.get(AUTOPURGE).ignoredBecause()));
        }
        if (source.flag(LOCAL_SESSIONS)) {
            source.warn(
                    source.find(LOCAL_SESSIONS).orElseThrow(),
                    "has no effect: " + SettingTable.get(LOCAL_SESSIONS).ignoredBecause());
        }
    }
}
