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

    private static final List<SavedAclEntry> OPEN = List.copyOf(saved(Acl.OPEN));

    private final ByteArrayOutputStream bytes = new UnlockedBytes();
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
        List<SavedAclEntry> acl = znode.acl().isOpen() ? OPEN : saved(znode.acl());
        return new SavedZnode(path, data.isNull() ? null : data.array(), saved(znode.stat()), acl);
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
    public static ZnodeStat statOf(SavedZnode znode, Bytes data) {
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
    public static Acl aclOf(SavedZnode znode) {
        if (znode.acl().size() == 1 && znode.acl().get(0).equals(OPEN.get(0))) {
            return Acl.OPEN;
        }
        return new Acl(znode.acl().stream()
                .map(entry -> new AclEntry(entry.permissions(), entry.scheme(), entry.id()))
                .toList());
    }

    /** Returns the data of a saved znode. */
    public static Bytes dataOf(SavedZnode znode) {
        return znode.data() == null ? Bytes.NULL : Bytes.of(znode.data());
    }

    /** Saves the lock that its superclass takes for each field, and for each byte of an {@code int}. */
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // for one thread
    private static final class UnlockedBytes extends ByteArrayOutputStream {
        @Override
        public void write(int next) {
            if (count < buf.length) {
                buf[count++] = (byte) next;
            } else {
                super.write(next);
            }
        }

        @Override
        public void write(byte[] more, int offset, int length) {
            if (length <= buf.length - count) {
                System.arraycopy(more, offset, buf, count, length);
                count += length;
            } else {
                super.write(more, offset, length);
            }
        }
    }
}
