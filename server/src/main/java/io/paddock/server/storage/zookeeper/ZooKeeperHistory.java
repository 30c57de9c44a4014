package io.paddock.server.storage.zookeeper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;

/**
 * A verified snapshot of ZooKeeper and the transactions after it, which can be read repeatedly. Unlike an import, it
 * begins as early as possible, and skips no corrupt file. Immutable.
 *
 * @param folders the directories of the files
 * @param snapshot the file of the snapshot
 * @param firstZxid the zxid at which the snapshot was begun
 * @param transactions the number of later transactions
 */
public record ZooKeeperHistory(ZooKeeperFolders folders, Path snapshot, long firstZxid, long transactions) {

    /** Receives the snapshot and the transactions. */
    public interface Listener extends TreeSink {
        /** Follows the changes of each transaction. */
        void endTransaction(long zxid);
    }

    /** Begins with the oldest snapshot from which the logs continue. Fails with the name of an unusable file. */
    public static ZooKeeperHistory longest(ZooKeeperFolders folders) throws IOException {
        NavigableMap<Long, Path> snapshots = folders.snapshotFiles();
        NavigableMap<Long, Path> logs = folders.logFiles();
        if (snapshots.isEmpty()) {
            throw new IOException(folders.snapshots() + " has no ZooKeeper snapshot; expected a file snapshot.ZXID");
        }
        long zxid = logs.isEmpty() ? snapshots.lastKey() : snapshots.firstKey();
        while (true) {
            try {
                return verified(folders, snapshots.get(zxid), zxid);
            } catch (HistoryChangedException laterSnapshotInAGap) {
                if (zxid == snapshots.lastKey()) {
                    throw new IOException(folders.logs() + " has changed; use a copy", laterSnapshotInAGap);
                }
                zxid = snapshots.higherKey(zxid);
            }
        }
    }

    /** Begins with a snapshot in {@code folders}. Fails with the name of an unusable file. */
    public static ZooKeeperHistory from(ZooKeeperFolders folders, Path snapshot) throws IOException {
        long zxid = folders.snapshotFiles().entrySet().stream()
                .filter(file -> file.getValue().getFileName().equals(snapshot.getFileName()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new IOException(snapshot + " is not named snapshot.ZXID"));
        try {
            return verified(folders, snapshot, zxid);
        } catch (HistoryChangedException gap) {
            throw new IOException("the logs after " + snapshot + " have a gap; name a later snapshot", gap);
        }
    }

    private static ZooKeeperHistory verified(ZooKeeperFolders folders, Path snapshot, long zxid) throws IOException {
        NavigableMap<Long, Path> logs = folders.logFiles();
        for (Path path : logs.tailMap(Objects.requireNonNullElse(logs.floorKey(zxid), zxid))
                .values()) {
            try (LogFile file = new LogFile(path)) {
                file.requireWhole();
            }
        }
        long transactions = 0;
        try (LogTail log = new LogTail(folders, new Snapshots(folders), zxid)) {
            while (log.next().isPresent()) {
                transactions++;
            }
        }
        readSnapshot(snapshot, new Inventory());
        return new ZooKeeperHistory(folders, snapshot, zxid, transactions);
    }

    private static void readSnapshot(Path file, TreeSink tree) throws IOException {
        try {
            SnapshotReader.read(file, tree);
        } catch (SnapshotReader.UnusableException unusable) {
            throw new IOException("cannot use " + file + ": " + unusable.getMessage(), unusable);
        }
    }

    /** Reads the snapshot and the transactions, without those that ZooKeeper has added since the verification. */
    public void readInto(Listener listener) throws IOException {
        readSnapshot(snapshot, listener);
        try (LogTail log = new LogTail(folders, new Snapshots(folders), firstZxid)) {
            for (long read = 0; read < transactions; read++) {
                LoggedTransaction next =
                        log.next().orElseThrow(() -> new IOException(folders.logs() + " has changed; use a copy"));
                next.applyTo(listener);
                listener.endTransaction(next.zxid());
            }
        }
    }
}
