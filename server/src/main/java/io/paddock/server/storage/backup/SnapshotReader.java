package io.paddock.server.storage.backup;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Adler32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import org.apache.jute.Index;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;

/** Reads a {@code snapshot.ZXID} of ZooKeeper 3.9.5: sessions, ACLs by number, znodes, and a checksum. */
final class SnapshotReader {
    /** ZKSN. */
    private static final int MAGIC = 0x5a4b534e;

    private static final String END = "/";

    private SnapshotReader() {}

    /** Thrown for a snapshot that is incomplete or damaged. */
    static final class UnusableException extends IOException {
        private static final long serialVersionUID = 1;

        private UnusableException(String reason, Throwable cause) {
            super(reason, cause);
        }
    }

    /**
     * Reads the whole file.
     *
     * @throws UnusableException if it is incomplete or damaged
     */
    static ZooKeeperTree read(Path file) throws UnusableException {
        try {
            if (Files.size(file) == 0) {
                throw new IOException("it is empty");
            }
            return readAll(file);
        } catch (EOFException end) {
            throw new UnusableException("it ends too early", end);
        } catch (IOException | IllegalArgumentException wrong) {
            throw new UnusableException(wrong.getMessage(), wrong);
        }
    }

    private static ZooKeeperTree readAll(Path file) throws IOException {
        try (InputStream raw = open(file);
                CheckedInputStream in = new CheckedInputStream(new BufferedInputStream(raw), new Adler32())) {
            InputArchive archive = Archives.unbounded(new DataInputStream(in));
            if (!Archives.begins(archive, MAGIC)) {
                throw new IOException("it is not a ZooKeeper snapshot");
            }
            for (int sessions = archive.readInt("count"); sessions > 0; sessions--) {
                archive.readLong("id");
                archive.readInt("timeout");
            }
            ZooKeeperTree tree = readTree(archive);
            long sum = in.getChecksum().getValue();
            if (archive.readLong("val") != sum) {
                throw new IOException("its checksum is wrong");
            }
            return tree;
        }
    }

    private static InputStream open(Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(".snappy")) {
            throw new IOException(
                    "it is compressed with snappy, which the import does not support: have ZooKeeper write a"
                            + " snapshot with -Dzookeeper.snapshot.compression.method=gz");
        }
        InputStream raw = Files.newInputStream(file);
        return name.endsWith(".gz") ? new GZIPInputStream(raw) : raw;
    }

    private static ZooKeeperTree readTree(InputArchive archive) throws IOException {
        Map<Long, List<ACL>> acls = new HashMap<>();
        // The number of the ACL that allows everybody everything. Snapshots do not list it.
        acls.put(-1L, Archives.OPEN);
        for (int count = archive.readInt("map"); count > 0; count--) {
            long number = archive.readLong("long");
            acls.put(number, readAcl(archive));
        }
        ZooKeeperTree tree = new ZooKeeperTree();
        String path = archive.readString("path");
        while (!path.equals(END)) {
            byte[] data = archive.readBuffer("data");
            long number = archive.readLong("acl");
            StatPersisted stat = new StatPersisted();
            stat.deserialize(archive, "statpersisted");
            if (!acls.containsKey(number)) {
                throw new IOException("the ACL of " + path + " is missing");
            }
            // The root has an empty path in snapshots.
            tree.restore(path.isEmpty() ? "/" : path, new TreeNode(data, acls.get(number), stat));
            path = archive.readString("path");
        }
        return tree;
    }

    private static List<ACL> readAcl(InputArchive archive) throws IOException {
        List<ACL> entries = new ArrayList<>();
        Index index = archive.startVector("acls");
        for (; index != null && !index.done(); index.incr()) {
            ACL entry = new ACL();
            entry.deserialize(archive, "acl");
            entries.add(entry);
        }
        archive.endVector("acls");
        return entries;
    }
}
