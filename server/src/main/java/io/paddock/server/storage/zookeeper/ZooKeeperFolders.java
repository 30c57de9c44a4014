package io.paddock.server.storage.zookeeper;

import io.paddock.raft.DurableFiles;
import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folders {@code version-2} of a ZooKeeper server, which may be the same.
 *
 * @param snapshots the one in its {@code dataDir}
 * @param logs the one in its {@code dataLogDir}
 */
public record ZooKeeperFolders(Path snapshots, Path logs) {

    static final String CURRENT_EPOCH = "currentEpoch";
    static final String ACCEPTED_EPOCH = "acceptedEpoch";

    /** Hides a retired file from a job that searches the whole directory for ZooKeeper's names. */
    static final String RETIRED_PREFIX = "old-";

    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.([0-9a-f]{1,16})(\\.gz|\\.snappy)?");
    private static final Pattern LOG = Pattern.compile("log\\.([0-9a-f]{1,16})");
    private static final int HEX = 16;

    /** The record of a failed request has no digest in any release. */
    private static final int RECORDS_FOR_DIGEST = 100;

    /** Returns the folders of a ZooKeeper with the same configuration. */
    public static ZooKeeperFolders of(DataDirectory data) {
        return new ZooKeeperFolders(
                data.root().resolve(DataDirectory.ZOOKEEPER), data.logRoot().resolve(DataDirectory.ZOOKEEPER));
    }

    /** Returns the snapshots by the zxid at which they were begun. */
    NavigableMap<Long, Path> snapshotFiles() throws IOException {
        return filesByZxid(snapshots, SNAPSHOT);
    }

    /** Returns the transaction logs by their first zxid. */
    NavigableMap<Long, Path> logFiles() throws IOException {
        return filesByZxid(logs, LOG);
    }

    /** Returns the paths of all snapshots and logs, which change when ZooKeeper begins or purges one. */
    public List<Path> files() throws IOException {
        return Stream.concat(snapshotFiles().values().stream(), logFiles().values().stream())
                .toList();
    }

    /** Returns whether the last log with transactions has a digest, which proves that ZooKeeper 3.6 or later wrote it. */
    public boolean hasDigests() throws IOException {
        for (Path file : logFiles().descendingMap().values()) {
            try (LogFile log = new LogFile(file)) {
                for (int read = 0; read < RECORDS_FOR_DIGEST; read++) {
                    Optional<LoggedTransaction> record = log.next();
                    if (record.isEmpty()) {
                        break;
                    }
                    if (record.get().applyTo(new Inventory()).isPresent()) {
                        return true;
                    }
                }
                if (log.hasRecords()) {
                    return false;
                }
            }
        }
        return false;
    }

    private static NavigableMap<Long, Path> filesByZxid(Path folder, Pattern names) throws IOException {
        NavigableMap<Long, Path> files = new TreeMap<>();
        if (!DurableFiles.isDirectory(folder)) {
            return files;
        }
        try (Stream<Path> list = Files.list(folder)) {
            for (Path file : list.toList()) {
                Matcher name = names.matcher(originalName(file));
                // A link without a target would look like a file that ZooKeeper purges again and again.
                if (name.matches() && !name.group().equals(DataDirectory.ZOOKEEPER_FENCE) && !Files.notExists(file)) {
                    files.put(Long.parseUnsignedLong(name.group(1), HEX), file);
                }
            }
        }
        return files;
    }

    private static String originalName(Path file) {
        String name = file.getFileName().toString();
        boolean isRetired = file.resolveSibling("..").normalize().endsWith(StaleFiles.RETIRED);
        return isRetired && name.startsWith(RETIRED_PREFIX) ? name.substring(RETIRED_PREFIX.length()) : name;
    }

    /** Returns the epoch of the last leader that this server has synchronised with, or 0 for a standalone server. */
    public long currentEpoch() throws IOException {
        return epochIn(CURRENT_EPOCH);
    }

    long epochIn(String name) throws IOException {
        Path file = snapshots.resolve(name);
        try {
            return DurableFiles.exists(file)
                    ? Long.parseLong(Files.readString(file).strip())
                    : 0;
        } catch (NumberFormatException damaged) {
            throw new IOException(file + " does not contain a number", damaged);
        }
    }

    /** Returns a zxid as ZooKeeper prints it. */
    public static String text(long zxid) {
        return "0x" + Long.toHexString(zxid);
    }
}
