package io.paddock.server.storage.zookeeper;

import io.paddock.acl.Acl;
import io.paddock.path.ZnodePath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.data.StatPersisted;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the snapshot from which ZooKeeper would start, and notices later ones. Not thread-safe. */
final class Snapshots {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    /**
     * The first transaction of a standalone server, and of an ensemble. ZooKeeper 3.4 writes its first snapshot only
     * when it is restarted.
     */
    private static final Set<Long> FIRST_TRANSACTIONS = Set.of(1L, 0x1_0000_0001L);

    private final ZooKeeperFolders folders;

    /** The lengths at which files were unusable. ZooKeeper may have been writing them. */
    private final Map<Path, Long> skipped = new HashMap<>();

    Snapshots(ZooKeeperFolders folders) {
        this.folders = folders;
    }

    /**
     * The state from which the log continues.
     *
     * @param file its snapshot; empty for the tree of a new server
     * @param contents its figures
     */
    record Base(long zxid, Optional<Path> file, Inventory contents) {

        void readInto(TreeSink tree) throws IOException {
            if (file.isPresent()) {
                SnapshotReader.read(file.get(), tree);
                return;
            }
            for (String path : List.of(ZnodePath.ROOT, ZnodePath.ZOOKEEPER, ZnodePath.QUOTA)) {
                tree.restore(path, new byte[0], Acl.OPEN, new StatPersisted());
            }
        }
    }

    /** Verifies snapshots, the newest first, and returns the first complete one. */
    Base newest() throws IOException {
        for (Map.Entry<Long, Path> file :
                folders.snapshotFiles().descendingMap().entrySet()) {
            long length = file.getValue().toFile().length();
            Base base = new Base(file.getKey(), Optional.of(file.getValue()), new Inventory());
            try {
                base.readInto(base.contents());
                return base;
            } catch (SnapshotReader.UnusableException unfinished) {
                skipped.put(file.getValue(), length);
                LOG.warn(
                        "skipping {}: {}; an older snapshot and the logs have its data",
                        file.getValue(),
                        unfinished.getMessage());
            }
        }
        NavigableMap<Long, Path> logs = folders.logFiles();
        if (!logs.isEmpty() && FIRST_TRANSACTIONS.contains(logs.firstKey())) {
            Base empty = new Base(0, Optional.empty(), new Inventory());
            empty.readInto(empty.contents());
            return empty;
        }
        throw new IOException("no readable ZooKeeper snapshot is in " + folders.snapshots()
                + (logs.isEmpty()
                        ? ""
                        : ", and the logs in " + folders.logs()
                                + " do not begin with the first transaction. Copy the newest snapshot"
                                + " of another server there"));
    }

    /** Returns whether a snapshot that may be usable was begun after one zxid and before another. */
    boolean hasNewBetween(long after, long before) throws IOException {
        return folders.snapshotFiles().subMap(after, false, before, false).values().stream()
                .anyMatch(
                        file -> skipped.getOrDefault(file, -1L) != file.toFile().length());
    }
}
