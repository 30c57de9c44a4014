package io.paddock.server.storage.backup;

import io.paddock.backupfile.BackupDescription;
import io.paddock.store.FrozenTree;
import io.paddock.store.Position;
import io.paddock.tree.Bytes;

/**
 * Some consecutive znodes of a frozen tree, encoded by {@link TreeRecords}. A snapshot consists of a description and such parts.
 *
 * @param records the encoded znodes; empty after the last znode
 * @param last the path of the last znode in this part, or of the one before if the part is empty
 */
public record TreePart(Bytes records, String last) {

    private static final int PART_BYTES = 256 << 10;

    /**
     * Reads the part that follows a znode.
     *
     * @param after the path of that znode, or empty for the first part
     * @throws io.paddock.store.StoreException if the disk fails, or the tree is closed
     */
    public static TreePart read(FrozenTree tree, String after) {
        TreeRecords records = new TreeRecords();
        String[] last = {after};
        tree.read(after, (path, znode, data) -> {
            records.add(path, znode, data);
            last[0] = path;
            return records.length() < PART_BYTES;
        });
        return new TreePart(records.toBytes(), last[0]);
    }

    /**
     * Returns the description of a snapshot as lines {@code key=value}.
     *
     * @param release the version of this program
     */
    public static String description(Position position, String release) {
        return new BackupDescription(
                        position.zxid(), position.timeMs(), position.znodes(), position.dataBytes(), release)
                .text();
    }
}
