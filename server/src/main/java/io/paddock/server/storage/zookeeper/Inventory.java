package io.paddock.server.storage.zookeeper;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.path.ZnodePath;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * Figures about ZooKeeper's data, from one pass over its files and without the tree. The number and the size of the znodes
 * are estimates, because the log repeats changes that the snapshot has. Not thread-safe.
 */
public final class Inventory implements TreeSink {

    private static final int SCHEMES_MAX = 100;

    private final Map<Long, Integer> timeoutsMs = new HashMap<>();
    private final Map<String, String> schemes = new TreeMap<>();
    private long znodes;
    private long everZnodes;
    private long everBytes;
    private String longestPath = ZnodePath.ROOT;
    private int longestBytes;
    private long lastZxid;

    Inventory() {}

    /** Reads the newest snapshot and the later transactions. */
    public static Inventory of(ZooKeeperFolders folders) throws IOException {
        Snapshots snapshots = new Snapshots(folders);
        Snapshots.Base base = snapshots.newest();
        try (LogTail log = new LogTail(folders, snapshots, base.zxid())) {
            for (Optional<LoggedTransaction> next = log.next(); next.isPresent(); next = log.next()) {
                next.get().applyTo(base.contents());
            }
            base.contents().lastZxid = log.lastZxid();
        }
        return base.contents();
    }

    public long znodes() {
        return Math.max(0, znodes);
    }

    /** Returns the length of all paths and data. */
    public long bytes() {
        return (long) ((double) everBytes * znodes() / Math.max(1, everZnodes));
    }

    /** Returns the znode that has had the longest data. */
    public String longestPath() {
        return longestPath;
    }

    public int longestBytes() {
        return longestBytes;
    }

    public long lastZxid() {
        return lastZxid;
    }

    /** Returns the time-outs of the open sessions by id. */
    public Map<Long, Integer> timeoutsMs() {
        return timeoutsMs;
    }

    /** Returns the schemes in ACLs, each with the path of an example. */
    public Map<String, String> schemes() {
        return schemes;
    }

    @Override
    public void restore(String path, byte[] data, Acl acl, StatPersisted stat) {
        add(path, data, acl);
    }

    @Override
    public void create(String path, byte[] data, Acl acl, long owner, int parentCreates, TxnHeader header) {
        add(path, data, acl);
    }

    private void add(String path, byte[] data, Acl acl) {
        znodes++;
        everZnodes++;
        everBytes += path.length() + (long) measure(path, data);
        setAcl(path, acl, 0);
    }

    private int measure(String path, byte[] data) {
        int length = data == null ? 0 : data.length;
        if (length > longestBytes) {
            longestBytes = length;
            longestPath = path;
        }
        return length;
    }

    @Override
    public void openSession(long id, int timeoutMs) {
        timeoutsMs.put(id, timeoutMs);
    }

    @Override
    public void closeSession(long id, long zxid) {
        timeoutsMs.remove(id);
    }

    @Override
    public void delete(String path, long zxid) {
        znodes--;
    }

    @Override
    public void setData(String path, byte[] data, int version, TxnHeader header) {
        measure(path, data);
    }

    @Override
    public void setAcl(String path, Acl acl, int version) {
        for (AclEntry entry : acl.entries()) {
            if (schemes.size() < SCHEMES_MAX) {
                schemes.putIfAbsent(String.valueOf(entry.scheme()), path);
            }
        }
    }
}
