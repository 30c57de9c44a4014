package io.paddock.backupfile;

import java.io.BufferedOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.zip.Adler32;
import java.util.zip.CheckedOutputStream;

/** Writes the snapshot file of a ZooKeeper server. It needs the znodes twice: the ACLs come first. Not thread-safe. */
public final class ZooKeeperSnapshot {
    private static final int MAGIC = 0x5a4b534e;
    private static final int VERSION = 2;
    private static final int DIGEST_VERSION = 2;
    /** ZooKeeper's number of the ACL that allows everybody everything. */
    private static final long OPEN_ACL = -1;

    private static final int ALL_PERMISSIONS = 31;
    /** Marks the end of the znodes and of the checksum. */
    private static final String END = "/";

    private static final String CONFIG = "/zookeeper/config";

    private final Map<List<SavedAclEntry>, Long> acls = new LinkedHashMap<>();
    private OptionalLong zxid = OptionalLong.empty();

    /** Receives znodes. */
    public interface Taker {
        void take(SavedZnode znode) throws IOException;
    }

    /** Passes all znodes on, parents before their children. */
    public interface Znodes {
        void passTo(Taker taker) throws IOException;
    }

    public ZooKeeperSnapshot() {
        acls.put(List.of(new SavedAclEntry(ALL_PERMISSIONS, "world", "anyone")), OPEN_ACL);
    }

    /** Call this for every znode before {@link #write}. Returns whether the ACL is new, and so takes memory. */
    public boolean addAcl(List<SavedAclEntry> acl) {
        return acls.putIfAbsent(acl, (long) acls.size()) == null;
    }

    /** Makes the file end with its zxid. ZooKeeper's command {@code restore} has no file name to take that from. */
    public void addZxid(long last) {
        zxid = OptionalLong.of(last);
    }

    /**
     * Writes the file, and closes the stream.
     *
     * @param timeoutsMs the sessions by id
     */
    public void write(OutputStream file, Map<Long, Integer> timeoutsMs, Znodes znodes) throws IOException {
        try (CheckedOutputStream checked = new CheckedOutputStream(new BufferedOutputStream(file), new Adler32())) {
            DataOutput out = new DataOutputStream(checked);
            out.writeInt(MAGIC);
            out.writeInt(VERSION);
            out.writeLong(-1);
            out.writeInt(timeoutsMs.size());
            for (Map.Entry<Long, Integer> session : timeoutsMs.entrySet()) {
                out.writeLong(session.getKey());
                out.writeInt(session.getValue());
            }
            out.writeInt(acls.size() - 1);
            for (Map.Entry<List<SavedAclEntry>, Long> acl : acls.entrySet()) {
                if (acl.getValue() != OPEN_ACL) {
                    out.writeLong(acl.getValue());
                    BackupWriter.encodeAcl(acl.getKey(), out);
                }
            }
            znodes.passTo(znode -> write(znode, out));
            BackupWriter.encodeText(END, out);
            seal(checked, out);
            if (zxid.isPresent()) {
                // ZooKeeper 3.9.5 expects a digest first, and compares none whose zxid is 0.
                out.writeLong(0);
                out.writeInt(DIGEST_VERSION);
                out.writeLong(0);
                seal(checked, out);
                out.writeLong(zxid.getAsLong());
                seal(checked, out);
            }
        }
    }

    private static void seal(CheckedOutputStream checked, DataOutput out) throws IOException {
        out.writeLong(checked.getChecksum().getValue());
        BackupWriter.encodeText(END, out);
    }

    private void write(SavedZnode znode, DataOutput out) throws IOException {
        // ZooKeeper's root has an empty path.
        BackupWriter.encodeText(znode.path().equals("/") ? "" : znode.path(), out);
        // ZooKeeper writes its own configuration there.
        BackupWriter.encodeData(znode.path().equals(CONFIG) ? new byte[0] : znode.data(), out);
        out.writeLong(acls.get(znode.acl()));
        znode.stat().write(out);
    }
}
