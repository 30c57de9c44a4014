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
 * @param past the limits for old log segments and checkpoints
 */
public record StorageSettings(
        Path dataDir,
        Path dataLogDir,
        long cacheBytesMax,
        long snapshotLogBytes,
        int logEntriesKept,
        long diskReserveBytes,
        List<String> skippedEntries,
        boolean allowsWipedServer,
        PastSettings past) {
    private static final int HEAP_PARTS = 4;

    static StorageSettings from(SettingSource source, Path dataDir, long heapBytesMax) throws ConfigException {
        return new StorageSettings(
                dataDir,
                source.path("dataLogDir", dataDir),
                source.longNumber("paddock.cacheBytesMax", heapBytesMax / HEAP_PARTS),
                source.longNumber("paddock.snapshotLogBytes"),
                source.number("paddock.logEntriesKept"),
                source.longNumber("paddock.diskReserveBytes", -1),
                skippedEntries(source),
                source.flag("paddock.allowWipedServer"),
                PastSettings.from(source));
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
