package io.paddock.server.config;

/**
 * How requests flow into the Raft log.
 *
 * @param linearizableReads {@code paddock.linearizableReads}: every read sees all acknowledged writes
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
                source.flag("paddock.linearizableReads"),
                (int) source.longNumber("paddock.batchBytesMax"),
                source.number("paddock.batchesInFlightMax"),
                source.number("paddock.leaderPriority"),
                source.longNumber("fsync.warningthresholdms"),
                source.flag("paddock.keeperExtensions"));
    }
}
