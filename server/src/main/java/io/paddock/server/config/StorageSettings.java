package io.paddock.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folders for data, and the limits of caches and of the log.
 *
 * @param dataDir {@code dataDir}: the store, {@code myid}, the pid file
 * @param dataLogDir {@code dataLogDir}: the Raft log; the same as dataDir if not set
 * @param cacheBytesMax {@code paddock.cacheBytesMax}: memory for znodes, most of it off-heap; as much as a quarter of
 *     the heap if not set
 * @param snapshotLogBytes {@code paddock.snapshotLogBytes}: log written between two snapshots
 * @param logEntriesKept {@code paddock.logEntriesKept}: entries kept behind a snapshot for followers that lag
 * @param diskReserveBytes {@code paddock.diskReserveBytes}: space that stays free on each disk; 0 for no limit, and
 *     negative if it follows from the size of the disk
 * @param skippedEntries {@code paddock.skipEntries}: log entries to apply without effects, each as index and checksum
 * @param allowsWipedServer {@code paddock.allowWipedServer}: a server that lost its data may vote again under its id
 */
public record StorageSettings(
        Path dataDir,
        Path dataLogDir,
        long cacheBytesMax,
        long snapshotLogBytes,
        int logEntriesKept,
        long diskReserveBytes,
        List<String> skippedEntries,
        boolean allowsWipedServer) {
    private static final int HEAP_PARTS = 4;
    private static final long CACHE_BYTES_MIN = 1L << 20;
    private static final long SNAPSHOT_LOG_BYTES = 256L << 20;
    private static final long DISK_RESERVE_BYTES_MAX = 1L << 60;

    static StorageSettings from(SettingSource source, Path dataDir, long heapBytesMax) throws ConfigException {
        return new StorageSettings(
                dataDir,
                source.path("dataLogDir", dataDir),
                source.bytes("paddock.cacheBytesMax", heapBytesMax / HEAP_PARTS, CACHE_BYTES_MIN, Long.MAX_VALUE),
                source.bytes("paddock.snapshotLogBytes", SNAPSHOT_LOG_BYTES, 1L << 20, Long.MAX_VALUE),
                source.number("paddock.logEntriesKept", 20_000, 0, Integer.MAX_VALUE),
                source.bytes("paddock.diskReserveBytes", -1, 0, DISK_RESERVE_BYTES_MAX),
                skippedEntries(source),
                source.flag("paddock.allowWipedServer", false));
    }

    private static List<String> skippedEntries(SettingSource source) throws ConfigException {
        Optional<SettingSource.Setting> setting = source.find("paddock.skipEntries");
        List<String> names = Stream.of(
                        setting.map(SettingSource.Setting::value).orElse("").split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        if (!names.stream().allMatch(name -> name.matches("(0|[1-9][0-9]{0,17}):[0-9a-f]{8}"))) {
            throw SettingSource.wrong(
                    setting.orElseThrow(),
                    "expected a comma-separated list of entries as the server logs them, such as 4711:0badc0de,");
        }
        return names;
    }
}
