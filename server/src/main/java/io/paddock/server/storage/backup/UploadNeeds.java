package io.paddock.server.storage.backup;

import io.paddock.acl.Acl;
import io.paddock.backupfile.BackupCheck;
import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.ReadingRules;
import io.paddock.backupfile.SavedZnode;
import io.paddock.machine.CoordinationMachine;
import io.paddock.path.ZnodePath;
import java.io.IOException;
import java.nio.file.Path;

/** The resources for restoring an upload, measured with little memory before a server builds anything. */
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

    private long storedBytes;
    private long tableBytes;
    private long namesBytes;
    private long pathAndAclBytes;
    private String parent = "";
    private boolean hasConfig;
    private String obstacle = "";

    private UploadNeeds() {}

    /**
     * Checks the current upload, and measures it.
     *
     * @param requestBytesMax the value of {@code jute.maxbuffer}
     * @param scratch a folder for a temporary file
     * @throws io.paddock.backupfile.InvalidBackupException if it cannot be restored
     */
    public static UploadNeeds of(CurrentTree current, int requestBytesMax, Path scratch) throws IOException {
        UploadNeeds needs = new UploadNeeds();
        try (BackupReader backup =
                new BackupReader(new UploadedFile(current), ReadingRules.forRequestsOf(requestBytesMax))) {
            BackupCheck.run(backup, ZnodePath::isLegal, scratch, needs::count);
            // The number of the next upload must have 18 digits too.
            if (backup.number("zxid") >= BackupRestore.ZXID_BOUND_OF_FORMAT_3 / 2) {
                needs.obstacle = "such a high zxid";
            }
        }
        if (!needs.hasConfig || !current.znode(ZnodePath.CONFIG).exists()) {
            needs.obstacle = "a tree without " + ZnodePath.CONFIG;
        }
        return needs;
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
            return;
        }
        storedBytes += ZNODE_BYTES + path.length() + acl.heapBytes() + znode.length();
        tableBytes += CoordinationMachine.tableBytes(path, znode.stat().owner());
        countName(path);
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

    /** Returns the size of the tree on disk, without compression. */
    public long storedBytes() {
        return storedBytes;
    }

    /** Returns the heap that its containers, TTL znodes and quotas take while the tree is open. */
    public long tableBytes() {
        return tableBytes;
    }

    /** Returns what {@link BackupRestore.Procedure#OF_FORMAT_3} may restore wrongly, or an empty text. */
    public String obstacleInFormat3() {
        return obstacle;
    }
}
