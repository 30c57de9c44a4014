package io.paddock.server.storage.backup;

import io.paddock.backupfile.BackupWriter;
import io.paddock.backupfile.SavedZnode;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.StatPersisted;

/**
 * Encodes znodes for snapshots that operators save, with ZooKeeper's own encoding of each field: path, data, stat, ACL. The stat is the one
 * that ZooKeeper stores, in which {@code cversion} counts the children ever created.
 */
public final class TreeRecords {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final BinaryOutputArchive archive = BinaryOutputArchive.getArchive(bytes);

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
        List<ACL> acl = znode.acl().entries().stream()
                .map(entry -> new ACL(entry.permissions(), new Id(entry.scheme(), entry.id())))
                .toList();
        try {
            BackupWriter.encode(
                    new SavedZnode(path, data.isNull() ? null : data.array(), persisted(znode.stat()), acl), archive);
        } catch (IOException impossible) {
            throw new UncheckedIOException("an array cannot be written", impossible);
        }
    }

    private static StatPersisted persisted(ZnodeStat stat) {
        return new StatPersisted(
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
}
