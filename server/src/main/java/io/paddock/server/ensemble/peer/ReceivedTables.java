package io.paddock.server.ensemble.peer;

import io.paddock.raft.DurableFiles;
import io.paddock.server.ensemble.protocol.PeerMessage.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables that have arrived from a server, in whole or in part, so that the next transfer can omit them.
 *
 * <p>RocksDB never changes a table, and newer snapshots share most of them. So sender, name and length identify one. If
 * the sender has replaced its store and they match by chance, the check of the whole snapshot fails.
 */
record ReceivedTables(Path directory, int sender) {

    private static final Pattern TABLE = Pattern.compile("\\d+\\.sst");
    private static final Pattern KEPT = Pattern.compile("\\d+-(\\d{1,18})-(\\d+\\.sst)");

    static boolean isTable(SnapshotFile file) {
        return TABLE.matcher(file.name()).matches();
    }

    Path pathOf(SnapshotFile table) {
        return directory.resolve(sender + "-" + table.length() + "-" + table.name());
    }

    /** Returns how many bytes of each table have arrived. */
    Map<SnapshotFile, Long> held() throws IOException {
        Map<SnapshotFile, Long> held = new HashMap<>();
        for (Path file : files()) {
            Matcher name = KEPT.matcher(file.getFileName().toString());
            if (name.matches()) {
                SnapshotFile table = new SnapshotFile(name.group(2), Long.parseLong(name.group(1)));
                if (file.equals(pathOf(table)) && Files.size(file) <= table.length()) {
                    held.put(table, Files.size(file));
                }
            }
        }
        return held;
    }

    /** Deletes all other files. */
    void keepOnly(Set<SnapshotFile> tables) throws IOException {
        Set<Path> kept = tables.stream().map(this::pathOf).collect(Collectors.toSet());
        for (Path file : files()) {
            if (!kept.contains(file)) {
                DurableFiles.deleteTree(file);
            }
        }
    }

    private List<Path> files() throws IOException {
        if (!DurableFiles.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
