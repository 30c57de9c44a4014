package io.paddock.server.storage.backup;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.backupfile.BackupWriter;
import io.paddock.backupfile.SavedAclEntry;
import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Encodes znodes for backups, and converts the saved ones back. */
public final class TreeRecords {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(bytes);

    /** Returns the length in bytes so far. */
    public int length() {
        return bytes.size();
    }

    /** Returns the encoded znodes. */
    public Bytes toBytes() {
        return Bytes.of(bytes.toByteArray());
    }

    /** Adds a znode. */
    public void add(String path, Znode znode, Bytes data) {
        try {
            BackupWriter.encode(saved(path, znode, data), out);
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory cannot fail", impossible);
        }
    }

    /** Returns a znode as files contain it. */
    public static SavedZnode saved(String path, Znode znode, Bytes data) {
        return new SavedZnode(path, data.isNull() ? null : data.array(), saved(znode.stat()), saved(znode.acl()));
    }

    /** Returns an ACL as files contain it. */
    public static List<SavedAclEntry> saved(Acl acl) {
        return acl.entries().stream()
                .map(entry -> new SavedAclEntry(entry.permissions(), entry.scheme(), entry.id()))
                .toList();
    }

    private static SavedStat saved(ZnodeStat stat) {
        return new SavedStat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctimeMs(),
                stat.mtimeMs(),
                stat.version(),
                stat.childCreates(),
                stat.aversion(),
                stat.owner(),
                stat.pzxid());
    }

    /** Returns the stat of a saved znode that has these data and no children yet. */
    static ZnodeStat statOf(SavedZnode znode, Bytes data) {
        SavedStat stat = znode.stat();
        return new ZnodeStat(
                stat.czxid(),
                stat.mzxid(),
                stat.pzxid(),
                stat.ctimeMs(),
                stat.mtimeMs(),
                stat.version(),
                stat.childCreates(),
                stat.aversion(),
                stat.owner(),
                data.length(),
                0);
    }

    /** Returns the ACL of a saved znode, and the shared object for the most frequent one. */
    static Acl aclOf(SavedZnode znode) {
        List<AclEntry> entries = znode.acl().stream()
                .map(entry -> new AclEntry(entry.permissions(), entry.scheme(), entry.id()))
                .toList();
        return entries.equals(Acl.OPEN.entries()) ? Acl.OPEN : new Acl(entries);
    }
}
