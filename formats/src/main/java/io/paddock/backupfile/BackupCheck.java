package io.paddock.backupfile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Proves that a backup is intact and holds a tree that servers can restore. Needs no server, and little memory for a tree
 * of any size.
 *
 * <p>It accepts every ACL, because a tree that was imported from ZooKeeper may have schemes of its own.
 */
public final class BackupCheck {

    /** Leaves more than half of all zxids to the restored ensemble. */
    private static final long ZXID_MAX = 1_000_000_000L << Integer.SIZE;

    private static final List<String> REQUIRED = List.of("/", "/zookeeper", "/zookeeper/quota");
    /** A tree from ZooKeeper 3.4 does not have it. */
    private static final String CONFIG = "/zookeeper/config";

    private BackupCheck() {}

    /**
     * Reads and checks the whole backup.
     *
     * @param scratch a folder for a temporary file with up to 8 bytes for each znode
     * @param taker receives each znode that has passed
     * @throws InvalidBackupException if the backup cannot be restored
     */
    public static void run(BackupReader backup, Predicate<String> isLegalPath, Path scratch, BackupReader.Taker taker)
            throws IOException {
        long zxid = backup.number("zxid");
        if (zxid > ZXID_MAX) {
            throw InvalidBackupException.impossible("its zxid 0x" + Long.toHexString(zxid) + " is too high");
        }
        ZnodeSequence sequence = new ZnodeSequence(zxid, isLegalPath);
        List<String> missing = new ArrayList<>(REQUIRED);
        long znodes;
        try (ParentCheck parents = new ParentCheck(scratch)) {
            znodes = backup.read(znode -> {
                sequence.take(znode);
                parents.take(znode);
                boolean isSystem = missing.remove(znode.path()) || znode.path().equals(CONFIG);
                if (isSystem && znode.stat().owner() != 0) {
                    throw InvalidBackupException.impossible(znode.path(), "is not persistent");
                }
                taker.take(znode);
            });
        }
        if (!missing.isEmpty()) {
            throw InvalidBackupException.impossible(missing.get(0), "is missing");
        }
        backup.requireCount(znodes);
    }
}
