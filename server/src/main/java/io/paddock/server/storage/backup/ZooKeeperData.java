package io.paddock.server.storage.backup;

import io.paddock.machine.StateBuilder;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaText;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tree of a ZooKeeper server, read from its files: the newest complete snapshot and all later transactions. All
 * sessions are closed, and their ephemerals are deleted. Not thread-safe. The tree is on the heap, as it was in
 * ZooKeeper.
 */
public final class ZooKeeperData {
    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperData.class);
    private static final String SNAPSHOT = "snapshot.";
    private static final String TRANSACTIONS = "log.";
    private static final int HEXADECIMAL = 16;
    /**
     * The first transaction of a standalone server, and of an ensemble. ZooKeeper 3.4 writes its first snapshot only
     * when it is restarted.
     */
    private static final Set<Long> FIRST_TRANSACTIONS = Set.of(1L, 0x1_0000_0001L);

    private final ZooKeeperTree tree;
    private final long zxid;
    private final long timeMs;
    private final int ephemerals;

    private ZooKeeperData(ZooKeeperTree tree, long lastZxid, long timeMs) {
        this.tree = tree;
        // Closing the sessions takes a zxid too.
        this.zxid = lastZxid + 1;
        this.timeMs = timeMs;
        this.ephemerals = tree.endSessions(zxid);
        countQuotas();
    }

    /**
     * Reads the files of a server that is stopped.
     *
     * @param snapshots the folder {@code version-2} in its {@code dataDir}
     * @param logs the folder {@code version-2} in its {@code dataLogDir}, which may be the same
     * @throws IOException if data is missing or damaged
     */
    public static ZooKeeperData read(Path snapshots, Path logs) throws IOException {
        NavigableMap<Long, Path> files = filesByZxid(snapshots, SNAPSHOT);
        NavigableMap<Long, Path> transactions = filesByZxid(logs, TRANSACTIONS);
        for (Map.Entry<Long, Path> file : files.descendingMap().entrySet()) {
            try {
                return replay(SnapshotReader.read(file.getValue()), file.getKey(), transactions);
            } catch (SnapshotReader.UnusableException unfinished) {
                // ZooKeeper may have been killed while it wrote this snapshot. It keeps the previous one.
                LOG.warn(
                        "skipping {}: {}; an older snapshot and the logs have its data",
                        file.getValue(),
                        unfinished.getMessage());
            }
        }
        if (!transactions.isEmpty() && FIRST_TRANSACTIONS.contains(transactions.firstKey())) {
            return replay(ZooKeeperTree.ofNewServer(), 0, transactions);
        }
        throw new IOException("no readable ZooKeeper snapshot is in " + snapshots
                + (transactions.isEmpty()
                        ? ""
                        : ", and the logs in " + logs
                                + " do not begin with the first transaction. Copy the newest snapshot"
                                + " of another server there"));
    }

    private static ZooKeeperData replay(ZooKeeperTree tree, long zxid, NavigableMap<Long, Path> transactions)
            throws IOException {
        LogReader log = new LogReader(tree, zxid);
        Long first = transactions.floorKey(zxid);
        for (Path next : (first == null ? transactions : transactions.tailMap(first, true)).values()) {
            log.replay(next);
        }
        return new ZooKeeperData(tree, log.lastZxid(), log.lastTimeMs());
    }

    private static NavigableMap<Long, Path> filesByZxid(Path directory, String prefix) throws IOException {
        NavigableMap<Long, Path> files = new TreeMap<>();
        if (!Files.isDirectory(directory)) {
            return files;
        }
        try (Stream<Path> list = Files.list(directory)) {
            for (Path file : list.toList()) {
                String name = file.getFileName().toString();
                if (name.matches(prefix.replace(".", "\\.") + "[0-9a-f]{1,16}(\\.gz|\\.snappy)?")) {
                    String number = name.substring(prefix.length()).replaceAll("\\..*", "");
                    files.put(Long.parseUnsignedLong(number, HEXADECIMAL), file);
                }
            }
        }
        return files;
    }

    /** The usage in the files is out of date, so ZooKeeper counts again at each start too. */
    private void countQuotas() {
        Map<String, QuotaText> usages = new HashMap<>();
        tree.nodes().keySet().stream()
                .filter(QuotaPaths::isUsage)
                .forEach(path -> usages.put(QuotaPaths.rootOf(path), QuotaText.usage(0, 0)));
        if (usages.isEmpty()) {
            return;
        }
        tree.nodes().forEach((path, node) -> {
            long bytes = node.data() == null ? 0 : node.data().length;
            for (String above = path; !above.equals(ZnodePath.ROOT); above = ZooKeeperTree.parentOf(above)) {
                usages.computeIfPresent(above, (root, usage) -> usage.plus(1, bytes));
            }
        });
        usages.forEach((root, usage) -> tree.nodes()
                .get(QuotaPaths.usageOf(root))
                .setData(usage.toBytes().array()));
    }

    /** Returns the number of znodes, including the four that every server has. */
    public int znodes() {
        return tree.nodes().size();
    }

    /** Returns the number of ephemerals that were deleted with their sessions. */
    public int ephemerals() {
        return ephemerals;
    }

    /** Returns the last zxid. */
    public long zxid() {
        return zxid;
    }

    /** Writes the tree into an empty state. */
    public void writeTo(StateBuilder state) {
        tree.nodes().forEach((path, node) -> {
            Bytes data = node.data() == null ? Bytes.NULL : Bytes.of(node.data());
            // The old configuration does not apply to the new ensemble.
            Bytes kept = path.equals(ZnodePath.CONFIG) ? Bytes.EMPTY : data;
            state.add(path, node.statWith(kept), Archives.acl(node.acl()), kept);
        });
        state.finish(zxid, timeMs);
    }
}
