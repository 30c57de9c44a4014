package io.paddock.server.storage.zookeeper;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.AclScheme;
import io.paddock.acl.Permission;
import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.InputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** Helpers for reading ZooKeeper's files. */
final class Archives {
    /** Allows everybody everything. */
    static final List<ACL> OPEN = List.of(new ACL(Permission.ALL, new Id(AclScheme.WORLD, AclScheme.ANYONE)));

    /** Replaces an ACL that the files lack. ZooKeeper fails all access to such a znode; this admits only the super user. */
    static final Acl LOST = new Acl(List.of(new AclEntry(0, AclScheme.WORLD, AclScheme.ANYONE)));

    /** Twice the highest {@code jute.maxbuffer} of Paddock. A longer record is damaged. */
    private static final int BUFFER_BYTES_MAX = 256 << 20;

    private Archives() {}

    /** Returns an archive that takes every record that a server may have written and that fits into the heap. */
    static InputArchive ofFile(DataInput in) {
        return ofFile(in, BUFFER_BYTES_MAX);
    }

    /** Returns an archive with a further limit for each field. */
    static InputArchive ofFile(DataInput in, int fieldBytesMax) {
        return new BinaryInputArchive(
                in,
                (int) Math.min(
                        Math.min(fieldBytesMax, BUFFER_BYTES_MAX),
                        Runtime.getRuntime().maxMemory() / 2),
                0);
    }

    /**
     * Reads the header of a file, and returns whether it starts with {@code magic}. The version and the database id
     * never differ.
     */
    static boolean begins(InputArchive archive, int magic) throws IOException {
        boolean isRight = archive.readInt("magic") == magic;
        archive.readInt("version");
        archive.readLong("dbid");
        return isRight;
    }

    static InputArchive of(byte[] bytes) {
        return ofFile(new DataInputStream(new ByteArrayInputStream(bytes)));
    }

    static <T extends Record> T fill(T record, InputArchive archive) throws IOException {
        record.deserialize(archive, "record");
        return record;
    }

    /** Returns the shared object for the most frequent ACL. */
    static Acl acl(List<ACL> acl) {
        return acl.equals(OPEN) ? Acl.OPEN : new Acl(entries(acl));
    }

    static List<AclEntry> entries(List<ACL> acl) {
        return acl.stream()
                .map(entry -> new AclEntry(
                        entry.getPerms(),
                        entry.getId().getScheme(),
                        entry.getId().getId()))
                .toList();
    }
}
