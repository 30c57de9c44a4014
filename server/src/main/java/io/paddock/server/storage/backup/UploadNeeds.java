package io.paddock.server.storage.backup;

import io.paddock.acl.Acl;
import io.paddock.backupfile.BackupCheck;
import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.backupfile.ReadingRules;
import io.paddock.backupfile.SavedZnode;
import io.paddock.machine.CoordinationMachine;
import io.paddock.path.ZnodePath;
import java.io.IOException;
import java.nio.file.Path;

/** Measures the resources for restoring one upload, and compares them with the limits of a server. Not thread-safe. */
public final class UploadNeeds {

    /** A stored znode without its path, data and ACL. */
    private static final int ZNODE_BYTES = 100;

    /** The store may be compacted while it is written. */
    private static final int TREES = 2;

    private final int requestBytesMax;
    private final long tableBytesMax;
    private final long freeBytes;

    /** The size on disk, without compression. */
    private long storedBytes;

    /** The heap that containers, TTL znodes and quotas take while the tree is open. */
    private long tableBytes;

    /**
     * @param requestBytesMax the value of {@code jute.maxbuffer}
     * @param tableBytesMax the memory budget
     * @param freeBytes the free disk space
     */
    public UploadNeeds(int requestBytesMax, long tableBytesMax, long freeBytes) {
        this.requestBytesMax = requestBytesMax;
        this.tableBytesMax = tableBytesMax;
        this.freeBytes = freeBytes;
    }

    /**
     * Checks the current upload, and returns its zxid.
     *
     * @param scratch a directory for a temporary file
     * @param taker receives the znodes while they fit. The rest is only measured, for the message
     * @throws InvalidBackupException if it cannot be restored
     */
    long check(CurrentTree current, Path scratch, BackupReader.Taker taker) throws IOException {
        long zxid;
        try (BackupReader backup =
                new BackupReader(new UploadedFile(current), ReadingRules.forRequestsOf(requestBytesMax))) {
            BackupCheck.run(backup, ZnodePath::isLegal, scratch, znode -> {
                count(znode);
                if (fitsHeap() && fitsDisk()) {
                    taker.take(znode);
                }
            });
            zxid = backup.number("zxid");
        }
        requireRoom();
        return zxid;
    }

    private void count(SavedZnode znode) {
        String path = znode.path();
        Acl acl = TreeRecords.aclOf(znode);
        if (znode.isEphemeral()) {
            // Its path waits in a temporary file.
            storedBytes += path.length();
            return;
        }
        storedBytes += ZNODE_BYTES + path.length() + acl.heapBytes() + znode.length();
        tableBytes += CoordinationMachine.tableBytes(path, znode.stat().owner());
    }

    private boolean fitsHeap() {
        return tableBytes <= tableBytesMax;
    }

    private boolean fitsDisk() {
        return TREES * storedBytes <= freeBytes;
    }

    private void requireRoom() throws InvalidBackupException {
        if (!fitsHeap()) {
            throw InvalidBackupException.impossible("its containers, TTL znodes and quotas take " + tableBytes
                    + " bytes of heap, and paddock.clientBytesMax allows " + tableBytesMax);
        }
        if (!fitsDisk()) {
            throw InvalidBackupException.impossible(
                    "it takes up to " + TREES * storedBytes + " bytes of disk space, and " + freeBytes + " are free");
        }
    }
}
