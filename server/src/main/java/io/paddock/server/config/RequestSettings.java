package io.paddock.server.config;

/**
 * How requests flow into the Raft log.
 *
 * @param linearizableReads {@code paddock.linearizableReads}: every read goes through the log
 * @param batchBytesMax {@code paddock.batchBytesMax}: the longest Raft entry made of several writes
 * @param batchesInFlightMax {@code paddock.batchesInFlightMax}: batches that leave without a pause
 * @param leaderPriority {@code paddock.leaderPriority}: the voter with the highest one leads
 * @param fsyncWarningMs {@code fsync.warningthresholdms}: a longer fsync of the log causes a warning
 * @param keeperExtensions {@code paddock.keeperExtensions}: serve the extensions of ClickHouse's Keeper
 */
public record RequestSettings(
        boolean linearizableReads,
        int batchBytesMax,
        int batchesInFlightMax,
        int leaderPriority,
        long fsyncWarningMs,
        boolean keeperExtensions) {
    static RequestSettings from(SettingSource source) throws ConfigException {
        return new RequestSettings(
                source.flag("paddock.linearizableReads", false),
                (int) source.bytes("paddock.batchBytesMax", 512 << 10, 1 << 10, 4 << 20),
                source.number("paddock.batchesInFlightMax", 8, 1, 1024),
                source.number("paddock.leaderPriority", 0, 0, 1000),
                source.longNumber("fsync.warningthresholdms", 1000, Long.MIN_VALUE),
                source.flag("paddock.keeperExtensions", false));
    }
}
