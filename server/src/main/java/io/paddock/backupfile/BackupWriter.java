package io.paddock.backupfile;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.jute.OutputArchive;
import org.apache.zookeeper.data.ACL;

/**
 * Writes a backup to a stream. Without {@link #finish}, the result is one that readers refuse. Not thread-safe.
 *
 * <p>The file is compressed by gzip and contains: the line {@value #FIRST_LINE}, lines {@code key=value}, an empty line,
 * parts, and the SHA-256 checksum of everything before it. A part is its length (4 bytes, big-endian) and {@link #encode
 * encoded} znodes. The length 0 ends the parts.
 */
public final class BackupWriter {

    /** The first line of the decompressed file. */
    public static final String FIRST_LINE = "paddock-snapshot 1";

    private static final int BUFFER_BYTES = 1 << 16;

    private final MessageDigest digest = checksum();
    private final DataOutputStream out;

    /**
     * Begins the backup.
     *
     * @param description lines {@code key=value}
     */
    public BackupWriter(OutputStream target, String description) throws IOException {
        this.out = new DataOutputStream(
                new DigestOutputStream(new GZIPOutputStream(new BufferedOutputStream(target, BUFFER_BYTES)), digest));
        out.write((FIRST_LINE + "\n" + description + "\n").getBytes(StandardCharsets.UTF_8));
    }

    static MessageDigest checksum() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }

    /** Encodes a znode for a part. */
    public static void encode(SavedZnode znode, OutputArchive archive) throws IOException {
        encode(znode.path(), archive);
        archive.writeBuffer(znode.data(), "data");
        znode.stat().serialize(archive, "stat");
        encode(znode.acl(), archive);
    }

    /** Encodes an ACL as ZooKeeper reads it. */
    public static void encode(List<ACL> acl, OutputArchive archive) throws IOException {
        archive.writeInt(acl.size(), "acl");
        for (ACL entry : acl) {
            archive.writeInt(entry.getPerms(), "perms");
            encode(entry.getId().getScheme(), archive);
            encode(entry.getId().getId(), archive);
        }
    }

    /** ZooKeeper's {@code writeString} encodes each half of a surrogate pair alone, which its own reader cannot decode. */
    private static void encode(String text, OutputArchive archive) throws IOException {
        archive.writeBuffer(text.getBytes(StandardCharsets.UTF_8), "text");
    }

    /** Adds encoded znodes. */
    public void add(byte[] part) throws IOException {
        out.writeInt(part.length);
        out.write(part);
    }

    /** Completes the backup and closes the stream. */
    public void finish() throws IOException {
        out.writeInt(0);
        out.flush();
        out.write(digest.digest());
        out.close();
    }
}
