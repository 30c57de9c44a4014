package io.paddock.server.storage.backup;

import io.paddock.backupfile.SavedZnode;
import io.paddock.path.ZnodePath;
import io.paddock.quota.StrictSize;
import io.paddock.store.BulkStore;
import io.paddock.tree.Bytes;
import java.io.IOException;

/**
 * Appends the znodes of a backup to an empty store, except for ephemerals and an upload.
 *
 * <p>A backup lists the children of a znode together, and after it. So their number is known only when the parent is
 * written, and waits in a file. Not thread-safe.
 */
final class RestoredTree {

    private final BulkStore store;
    private final QuotaUsage usage;
    private final PathFile parents;
    private final PathFile ephemerals;
    private final PathFile sizes;
    private String parent = ZnodePath.ROOT;
    private int children;

    /**
     * @param parents gets each parent with the number of its remaining children
     * @param ephemerals gets each ephemeral with the length of its data
     * @param sizes gets each ephemeral with the rest of its {@link StrictSize}
     */
    RestoredTree(BulkStore store, QuotaUsage usage, PathFile parents, PathFile ephemerals, PathFile sizes) {
        this.sizes = sizes;
        this.store = store;
        this.usage = usage;
        this.parents = parents;
        this.ephemerals = ephemerals;
    }

    /** Takes the next znode of a {@link io.paddock.backupfile.ZnodeSequence}. */
    void add(SavedZnode znode) throws IOException {
        String path = znode.path();
        if (ZnodePath.isWithin(path, ZnodePath.UPLOAD)) {
            return;
        }
        if (!ZnodePath.isRoot(path)) {
            if (!ZnodePath.isChild(path, parent)) {
                endGroup();
                parent = ZnodePath.parentOf(path);
            }
            if (znode.isEphemeral()) {
                ephemerals.add(path, znode.length());
                long size = StrictSize.withoutData(path, znode.stat().owner(), TreeRecords.aclOf(znode));
                sizes.add(path, (int) Math.min(Integer.MAX_VALUE, size));
                return;
            }
            children++;
        }
        // The membership of the ensemble that saved the backup must not return.
        Bytes data = path.equals(ZnodePath.CONFIG) ? Bytes.EMPTY : TreeRecords.dataOf(znode);
        store.append(path, TreeRecords.statOf(znode, data), TreeRecords.aclOf(znode), data);
        usage.note(path);
    }

    /** Ends a group of siblings. The caller does so after the last znode. */
    void endGroup() throws IOException {
        parents.add(parent, children);
        children = 0;
    }
}
