package io.paddock.backupfile;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Predicate;

/**
 * Checks that the znodes of a backup have legal paths and zxids, and are in the order of a server's store: by the path of
 * the parent, then by name. So siblings are together, and follow their parent. Not thread-safe.
 */
public final class ZnodeSequence implements BackupReader.Taker {

    private final long zxid;
    private final Predicate<String> isLegalPath;
    private byte[] lastKey = new byte[0];

    /** @param zxid the last transaction in the backup */
    public ZnodeSequence(long zxid, Predicate<String> isLegalPath) {
        this.zxid = zxid;
        this.isLegalPath = isLegalPath;
    }

    @Override
    public void take(SavedZnode znode) throws InvalidBackupException {
        String path = znode.path();
        if (!isLegalPath.test(path)) {
            throw InvalidBackupException.impossible(path, "has an invalid path");
        }
        byte[] key = key(path);
        if (Arrays.compareUnsigned(lastKey, key) >= 0) {
            throw InvalidBackupException.impossible(path, "is out of order");
        }
        lastKey = key;
        SavedStat stat = znode.stat();
        for (long used : new long[] {stat.czxid(), stat.mzxid(), stat.pzxid()}) {
            if (used < 0 || used > zxid) {
                throw InvalidBackupException.impossible(path, "is newer than the backup");
            }
        }
    }

    private static byte[] key(String path) {
        byte[] key = path.getBytes(StandardCharsets.UTF_8);
        int slash = key.length - 1;
        while (key[slash] != '/') {
            slash--;
        }
        key[slash] = 0;
        return key;
    }
}
