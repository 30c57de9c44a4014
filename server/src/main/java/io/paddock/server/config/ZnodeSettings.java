package io.paddock.server.config;

/**
 * The settings for TTL znodes, containers and quotas.
 *
 * @param extendedTypesEnabled {@code extendedTypesEnabled}: TTL nodes are allowed
 * @param enforcesQuota {@code zookeeper.enforceQuota}: hard limits of a quota refuse writes
 * @param containerCheckIntervalMs {@code znode.container.checkIntervalMs}
 * @param containerRemovalsPerMinuteMax {@code znode.container.maxPerMinute}
 * @param containerNeverUsedMs {@code znode.container.maxNeverUsedIntervalMs}; 0 for never
 */
public record ZnodeSettings(
        boolean extendedTypesEnabled,
        boolean enforcesQuota,
        int containerCheckIntervalMs,
        int containerRemovalsPerMinuteMax,
        long containerNeverUsedMs) {
    static ZnodeSettings from(SettingSource source) throws ConfigException {
        return new ZnodeSettings(
                source.flag("extendedTypesEnabled"),
                source.flag("enforceQuota"),
                source.number("znode.container.checkIntervalMs"),
                source.number("znode.container.maxPerMinute"),
                source.longNumber("znode.container.maxNeverUsedIntervalMs"));
    }
}
