package io.paddock.server.storage.backup;

import io.paddock.backupfile.InvalidBackupException;
import io.paddock.backupfile.SavedZnode;
import io.paddock.machine.StateBuilder;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaTable;
import io.paddock.quota.QuotaText;
import io.paddock.server.storage.backup.BackupRestore.Procedure;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.util.List;

/**
 * Writes the znodes of a backup into an empty state, as if all sessions had ended at the same moment: without
 * ephemerals. Keeps the current configuration of the ensemble. Its memory grows only with the quotas.
 *
 * <p>A backup lists the children of a znode together, and after it. When the next group begins, the number of children
 * is known and written to their parent. Not thread-safe.
 */
final class RestoredTree {

    private static final List<String> REQUIRED =
            List.of(ZnodePath.ROOT, ZnodePath.ZOOKEEPER, ZnodePath.QUOTA, ZnodePath.CONFIG);

    private final StateBuilder state;
    private final CurrentTree current;
    private final Procedure procedure;
    private final long zxid;
    private final QuotaTable quotas = new QuotaTable();

    private String parent = ZnodePath.ROOT;
    private int children;
    private boolean hasLostChildren;
    private boolean hasEphemerals;

    /**
     * Starts with an empty state.
     *
     * @param zxid the transaction that restores the backup
     */
    RestoredTree(StateBuilder state, CurrentTree current, Procedure procedure, long zxid) {
        this.state = state;
        this.current = current;
        this.procedure = procedure;
        this.zxid = zxid;
    }

    /** Takes the next znode of a {@link io.paddock.backupfile.ZnodeSequence}. */
    void add(SavedZnode znode) throws InvalidBackupException {
        String path = znode.path();
        if (ZnodePath.isWithin(path, ZnodePath.UPLOAD)) {
            return;
        }
        if (!ZnodePath.isRoot(path)) {
            beginGroupOf(path);
            if (znode.isEphemeral()) {
                hasLostChildren = true;
                hasEphemerals = true;
                return;
            }
            countChild();
        }
        if (path.equals(ZnodePath.CONFIG)) {
            addConfig(znode);
            return;
        }
        add(znode, znode.data() == null ? Bytes.NULL : Bytes.of(znode.data()));
        quotas.note(path);
    }

    private void add(SavedZnode znode, Bytes data) {
        state.add(znode.path(), TreeRecords.statOf(znode, data), TreeRecords.aclOf(znode), data);
    }

    private void beginGroupOf(String path) throws InvalidBackupException {
        if (!ZnodePath.isChild(path, parent)) {
            endGroup();
            parent = ZnodePath.parentOf(path);
        }
    }

    private void countChild() throws InvalidBackupException {
        if (children == 0 && procedure == Procedure.VERIFIED) {
            // The store takes a parent that counts no children as proof that it has none.
            ZnodeStat stat = statOfParent();
            state.replace(parent, stat.withChildren(1, stat.pzxid()));
        }
        children++;
    }

    private void endGroup() throws InvalidBackupException {
        ZnodeStat stat = statOfParent();
        if (children > 0 || hasLostChildren) {
            state.replace(parent, stat.withChildren(children, hasLostChildren ? zxid : stat.pzxid()));
        }
        children = 0;
        hasLostChildren = false;
    }

    private ZnodeStat statOfParent() throws InvalidBackupException {
        Znode znode = state.znode(parent);
        if (!znode.exists()) {
            throw InvalidBackupException.impossible(parent, "has children, but is missing");
        }
        return znode.stat();
    }

    private void addConfig(SavedZnode saved) {
        if (procedure == Procedure.OF_FORMAT_3
                || current.znode(ZnodePath.CONFIG).exists()) {
            addCurrentConfig();
        } else {
            add(saved, Bytes.EMPTY);
        }
    }

    private void addCurrentConfig() {
        Znode config = current.znode(ZnodePath.CONFIG);
        ZnodeStat stat = config.stat();
        // Its children are those of the backup.
        ZnodeStat counted = procedure == Procedure.VERIFIED ? stat.withChildren(0, stat.pzxid()) : stat;
        state.add(ZnodePath.CONFIG, counted, config.acl(), current.data(ZnodePath.CONFIG));
    }

    /**
     * Completes the tree, except for the usage of quotas.
     *
     * @throws InvalidBackupException if a znode is missing
     */
    void finish() throws InvalidBackupException {
        endGroup();
        if (procedure == Procedure.VERIFIED) {
            addConfigIfMissing();
            return;
        }
        for (String path : REQUIRED) {
            if (!state.znode(path).exists()) {
                throw InvalidBackupException.impossible(path, "is missing");
            }
        }
    }

    /** A tree from ZooKeeper 3.4 has no configuration. */
    private void addConfigIfMissing() {
        if (!state.znode(ZnodePath.CONFIG).exists()
                && current.znode(ZnodePath.CONFIG).exists()) {
            ZnodeStat stat = state.znode(ZnodePath.ZOOKEEPER).stat();
            state.replace(ZnodePath.ZOOKEEPER, stat.withChildCreated(zxid));
            addCurrentConfig();
        }
    }

    /** Returns whether the finished tree must see the znodes again, in {@link #subtractFromQuota}. */
    boolean countsEphemerals() {
        return hasEphemerals && !quotas.isEmpty();
    }

    /** Takes an ephemeral out of the usage. As when a znode is deleted, only the nearest quota counts it. */
    void subtractFromQuota(SavedZnode znode) {
        if (!znode.isEphemeral() || ZnodePath.isWithin(znode.path(), ZnodePath.UPLOAD)) {
            return;
        }
        String root = znode.path();
        while (!ZnodePath.isRoot(root) && !quotas.hasLimits(root)) {
            root = ZnodePath.parentOf(root);
        }
        String usage = QuotaPaths.usageOf(root);
        if (ZnodePath.isRoot(root) || !state.znode(usage).exists()) {
            return;
        }
        Bytes data =
                QuotaText.parse(state.data(usage)).plus(-1, -znode.length()).toBytes();
        ZnodeStat stat = state.znode(usage).stat();
        state.replace(usage, stat.withData(data.length(), stat.version(), stat.mzxid(), stat.mtimeMs()), data);
    }
}
