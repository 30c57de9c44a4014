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

    /**
     * Earlier releases restore correctly as long as all names of children fit into a cache of this size. The next
     * constants overestimate what the names take there.
     */
    private static final long NAMES_BYTES_OF_FORMAT_3 = 1 << 20;

    private static final int PARENT_BYTES = 600;
    private static final int NAME_BYTES = 32;
    private static final int NAME_CHAR_BYTES = 3;
    /** Earlier releases hold a whole part, and the paths and ACLs of a thousand znodes. */
    private static final long HELD_BYTES_OF_FORMAT_3 = 16 << 20;

    /** The store may be compacted while it is written. */
    private static final int TREES = 2;

    private final int requestBytesMax;
    private final long tableBytesMax;
    private final long freeBytes;

    /** The size on disk, without compression. */
    private long storedBytes;

    /** The heap that containers, TTL znodes and quotas take while the tree is open. */
    private long tableBytes;

    private long namesBytes;
    private long pathAndAclBytes;
    private String parent = "";
    private boolean hasConfig;
    private String obstacle = "";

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
        // The number of the next upload must have 18 digits too.
        if (zxid >= RestoreOfFormat3.ZXID_BOUND / 2) {
            obstacle = "such a high zxid";
        }
        if (!hasConfig || !current.znode(ZnodePath.CONFIG).exists()) {
            obstacle = "a tree without " + ZnodePath.CONFIG;
        }
        return zxid;
    }

    private void count(SavedZnode znode) {
        String path = znode.path();
        Acl acl = TreeRecords.aclOf(znode);
        pathAndAclBytes += path.length() + acl.heapBytes();
        hasConfig |= path.equals(ZnodePath.CONFIG);
        if (pathAndAclBytes + znode.length() > HELD_BYTES_OF_FORMAT_3) {
            obstacle = "such long paths, ACLs or data";
        }
        if (znode.isEphemeral()) {
            // Its path waits in a temporary file.
            storedBytes += path.length();
            return;
        }
        storedBytes += ZNODE_BYTES + path.length() + acl.heapBytes() + znode.length();
        tableBytes += CoordinationMachine.tableBytes(path, znode.stat().owner());
        if (obstacle.isEmpty()) {
            countName(path);
            checkCharacters(acl);
        }
    }

    private void checkCharacters(Acl acl) {
        if (acl.entries().stream().anyMatch(entry -> entry.id().codePoints().anyMatch(c -> c > Character.MAX_VALUE))) {
            obstacle = "an ACL with a character beyond U+FFFF";
        }
    }

    private void countName(String path) {
        if (!ZnodePath.isRoot(path) && !ZnodePath.parentOf(path).equals(parent)) {
            parent = ZnodePath.parentOf(path);
            namesBytes += PARENT_BYTES + parent.length();
        }
        String name = ZnodePath.nameOf(path);
        int charBytes = name.chars().allMatch(c -> c <= Byte.MAX_VALUE) ? 1 : NAME_CHAR_BYTES;
        // A set's pages may be half empty.
        namesBytes += NAME_BYTES + 2L * charBytes * name.length();
        if (namesBytes > NAMES_BYTES_OF_FORMAT_3) {
            obstacle = "so many znodes";
        }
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

    /** Returns what {@link RestoreOfFormat3} may restore wrongly, or an empty text. */
    public String obstacleInFormat3() {
        return obstacle;
    }
}
