package io.paddock.server.storage.zookeeper;

import io.paddock.acl.Acl;
import io.paddock.path.ZnodePath;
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
import java.util.function.LongConsumer;
import java.util.zip.Adler32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import org.apache.jute.Index;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;

/** Reads a {@code snapshot.ZXID} of ZooKeeper 3.4 to 3.9: sessions, ACLs by number, znodes, and a checksum. */
final class SnapshotReader {
    /** ZKSN. */
    private static final int MAGIC = 0x5a4b534e;

    private static final int GZIP_FIRST_BYTE = 0x1f;
    private static final int SNAPPY_FIRST_BYTE = 0x82;
    private static final int ACL_OBJECT_BYTES = 160;
    private static final String END = "/";
    private static final int BUFFER_BYTES = 64 << 10;

    private SnapshotReader() {}

    /** Thrown for a snapshot that is incomplete or damaged. */
    static final class UnusableException extends IOException {
        private static final long serialVersionUID = 1;

        private UnusableException(String reason, Throwable cause) {
            super(reason, cause);
        }
    }

    /**
     * Reads the whole file. The checksum is at its end, so {@code tree} may get wrong data before this throws.
     *
     * @throws UnusableException if it is incomplete or damaged
     */
    static void read(Path file, SnapshotSink tree) throws IOException {
        read(file, tree, Integer.MAX_VALUE, bytes -> {});
    }

    /**
     * Reads a file that nobody vouches for.
     *
     * @param fieldBytesMax the limit for a path, for data and for an id
     * @param heap receives the memory that each part of the ACLs takes, and may throw
     */
    static void read(Path file, SnapshotSink tree, int fieldBytesMax, LongConsumer heap) throws IOException {
        try (InputStream raw = new BufferedInputStream(Files.newInputStream(file))) {
            try {
                if (Files.size(file) == 0) {
                    throw new IOException("it is empty");
                }
                read(decompressed(raw), tree, fieldBytesMax, heap);
            } catch (EOFException end) {
                throw new UnusableException("it ends too early", end);
            } catch (IOException | IllegalArgumentException wrong) {
                throw new UnusableException(wrong.getMessage(), wrong);
            }
        }
    }

    private static InputStream decompressed(InputStream raw) throws IOException {
        raw.mark(1);
        int first = raw.read();
        raw.reset();
        if (first == SNAPPY_FIRST_BYTE) {
            return new SnappyInput(raw);
        }
        return first == GZIP_FIRST_BYTE ? new GZIPInputStream(raw, BUFFER_BYTES) : raw;
    }

    private static void read(InputStream bytes, SnapshotSink tree, int fieldBytesMax, LongConsumer heap)
            throws IOException {
        try (CheckedInputStream in =
                new CheckedInputStream(new BufferedInputStream(bytes, BUFFER_BYTES), new Adler32())) {
            InputArchive archive = Archives.ofFile(new DataInputStream(in), fieldBytesMax);
            if (!Archives.begins(archive, MAGIC)) {
                throw new IOException("it is not a ZooKeeper snapshot");
            }
            for (int sessions = archive.readInt("count"); sessions > 0; sessions--) {
                tree.openSession(archive.readLong("id"), archive.readInt("timeout"));
            }
            readTree(archive, tree, heap);
            long checksum = in.getChecksum().getValue();
            if (archive.readLong("val") != checksum) {
                throw new IOException("its checksum is wrong");
            }
        }
    }

    private static void readTree(InputArchive archive, SnapshotSink tree, LongConsumer heap) throws IOException {
        Map<Long, Acl> acls = new HashMap<>();
        // The number of the ACL that allows everybody everything. Snapshots do not list it.
        acls.put(-1L, Acl.OPEN);
        for (int count = archive.readInt("map"); count > 0; count--) {
            long number = archive.readLong("long");
            heap.accept(ACL_OBJECT_BYTES);
            acls.put(number, Archives.acl(readAcl(archive, heap)));
        }
        String path = archive.readString("path");
        while (!END.equals(path)) {
            if (path == null) {
                throw new IOException("a znode has no path");
            }
            byte[] data = archive.readBuffer("data");
            long number = archive.readLong("acl");
            StatPersisted stat = Archives.fill(new StatPersisted(), archive);
            // ZooKeeper writes the ACLs first. A later one belongs to a change that the log has too.
            Acl acl = acls.getOrDefault(number, Archives.LOST);
            // The root has an empty path in snapshots.
            tree.restore(path.isEmpty() ? ZnodePath.ROOT : path, data, acl, stat);
            if (!acls.containsKey(number)) {
                tree.lacksAcl(path.isEmpty() ? ZnodePath.ROOT : path);
            }
            path = archive.readString("path");
        }
    }

    private static List<ACL> readAcl(InputArchive archive, LongConsumer heap) throws IOException {
        List<ACL> entries = new ArrayList<>();
        Index index = archive.startVector("acls");
        for (; index != null && !index.done(); index.incr()) {
            ACL entry = new ACL();
            entry.deserialize(archive, "acl");
            if (entry.getId().getScheme() == null || entry.getId().getId() == null) {
                throw new IOException("an ACL entry has no scheme or no id");
            }
            heap.accept(ACL_OBJECT_BYTES
                    + bytesOf(entry.getId().getScheme())
                    + bytesOf(entry.getId().getId()));
            entries.add(entry);
        }
        archive.endVector("acls");
        return entries;
    }

    private static long bytesOf(String text) {
        return (long) text.length() * Character.BYTES;
    }
}
