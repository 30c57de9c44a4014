package io.paddock.shell.snapshot;

import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.Index;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;

/** Reads snapshots that {@link SnapshotWriter} wrote. */
public final class SnapshotFile {
    /** The first bytes of ZooKeeper's file. */
    private static final String SNAPSHOT_OF_ZOOKEEPER = "ZKSN";

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int LINE_BYTES_MAX = 1_000;
    private static final int LINES_MAX = 100;

    private final Path path;

    /** A snapshot that may not exist. */
    public SnapshotFile(Path path) {
        this.path = path;
    }

    /** Receives znodes, parents before their children. */
    @FunctionalInterface
    public interface Taker {
        /** Takes one. */
        void take(SavedZnode znode) throws IOException;
    }

    /** The file is damaged. Failures to write its content elsewhere are other exceptions. */
    private static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1;

        private DamagedException(String message) {
            super(message);
        }
    }

    /**
     * Passes all znodes to {@code taker} and verifies the checksum at the end, so a damaged file may fail only after some znodes were taken.
     *
     * @throws ShellFailure if the file cannot be read, is damaged, or is not a snapshot
     * @throws IOException if {@code taker} fails
     */
    public SnapshotInfo read(Taker taker) throws IOException {
        MessageDigest digest = Checksum.create();
        try (InputStream raw = open();
                DigestInputStream digested = new DigestInputStream(decompressed(raw), digest);
                DataInputStream in = new DataInputStream(digested)) {
            SnapshotInfo info = readInfo(in);
            long znodes = 0;
            for (int length = in.readInt(); length != 0; length = in.readInt()) {
                znodes += readPart(in, length, taker);
            }
            byte[] expected = digest.digest();
            digested.on(false);
            boolean isIntact =
                    MessageDigest.isEqual(expected, in.readNBytes(Checksum.BYTES)) && znodes == info.znodes();
            // Reading the end also verifies the checksum of gzip.
            if (in.read() >= 0 || !isIntact) {
                throw new DamagedException("its checksum is wrong");
            }
            return info;
        } catch (EOFException e) {
            throw damaged("it ends too early");
        } catch (ZipException | DamagedException e) {
            throw damaged(e.getMessage());
        }
    }

    private ShellFailure damaged(String reason) {
        return ShellFailure.refused("The snapshot " + path + " is damaged: " + reason);
    }

    private InputStream open() {
        try {
            return Files.newInputStream(path);
        } catch (IOException e) {
            throw ShellFailure.refused("Cannot read " + path + ": " + FileFailures.reason(e));
        }
    }

    private InputStream decompressed(InputStream raw) throws IOException {
        try {
            return new GZIPInputStream(raw, BUFFER_BYTES);
        } catch (ZipException | EOFException e) {
            throw notCompressed();
        }
    }

    private ShellFailure notCompressed() throws IOException {
        String begin;
        try (InputStream in = open()) {
            begin = new String(in.readNBytes(SnapshotWriter.FIRST_LINE.length()), StandardCharsets.ISO_8859_1);
        }
        if (begin.equals(SnapshotWriter.FIRST_LINE)) {
            return ShellFailure.refused(
                    "Cannot read " + path + ": another program has decompressed it; compress it again with gzip");
        }
        if (begin.startsWith(SNAPSHOT_OF_ZOOKEEPER)) {
            return ShellFailure.refused(
                    "Cannot read " + path + ": it is a snapshot of ZooKeeper, which a new server takes"
                            + " over from its dataDir (docs/migrate.md)");
        }
        return foreign();
    }

    private ShellFailure foreign() {
        return ShellFailure.refused("Cannot read " + path + ": it is not a snapshot of Paddock");
    }

    private SnapshotInfo readInfo(DataInputStream in) throws IOException {
        String first = readLine(in);
        if (!first.equals(SnapshotWriter.FIRST_LINE)) {
            throw first.startsWith("paddock-snapshot ")
                    ? ShellFailure.refused(
                            "Cannot read " + path + ": a later release wrote it; use the shell of that release")
                    : foreign();
        }
        Map<String, String> values = new HashMap<>();
        for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
            int at = line.indexOf('=');
            if (at < 0 || values.size() > LINES_MAX) {
                throw new DamagedException("its description is invalid");
            }
            values.put(line.substring(0, at), line.substring(at + 1));
        }
        try {
            return SnapshotInfo.of(values);
        } catch (IllegalArgumentException e) {
            throw new DamagedException("its description is invalid");
        }
    }

    private static String readLine(DataInputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.readByte(); next != '\n'; next = in.readByte()) {
            line.write(next);
            if (line.size() > LINE_BYTES_MAX) {
                throw new DamagedException("its description is invalid");
            }
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    private static long readPart(DataInputStream in, int length, Taker taker) throws IOException {
        // Grows with what is there, so a wrong length does not take more memory than the file has bytes.
        byte[] part = length < 0 ? new byte[0] : in.readNBytes(length);
        if (part.length != length) {
            throw new EOFException();
        }
        ByteArrayInputStream bytes = new ByteArrayInputStream(part);
        BinaryInputArchive archive = new BinaryInputArchive(new DataInputStream(bytes), part.length, 0);
        long znodes = 0;
        while (bytes.available() > 0) {
            taker.take(readZnode(archive));
            znodes++;
        }
        return znodes;
    }

    private static SavedZnode readZnode(BinaryInputArchive archive) throws IOException {
        try {
            String path = archive.readString("path");
            byte[] data = archive.readBuffer("data");
            StatPersisted stat = new StatPersisted();
            stat.deserialize(archive, "stat");
            List<ACL> acl = new ArrayList<>();
            Index index = archive.startVector("acl");
            for (; index != null && !index.done(); index.incr()) {
                ACL entry = new ACL();
                entry.deserialize(archive, "entry");
                acl.add(entry);
            }
            archive.endVector("acl");
            if (path == null || !path.startsWith("/")) {
                throw new DamagedException("it contains a znode without a path");
            }
            return new SavedZnode(path, data, stat, acl);
        } catch (DamagedException e) {
            throw e;
        } catch (IOException e) {
            throw new DamagedException("a znode cannot be decoded");
        }
    }
}
