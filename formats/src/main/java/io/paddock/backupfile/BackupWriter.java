package io.paddock.backupfile;

import java.io.DataOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.concurrent.Executor;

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

    private final MessageDigest digest = checksum();
    private final GzipPieces out;

    /**
     * Begins the backup.
     *
     * @param description lines {@code key=value}
     */
    public BackupWriter(OutputStream target, String description) throws IOException {
        this(target, description, Runnable::run);
    }

    /** Begins a backup that other threads compress. They must run every task until {@link #finish} has returned. */
    public BackupWriter(OutputStream target, String description, Executor compressors) throws IOException {
        this.out = new GzipPieces(target, compressors);
        write((FIRST_LINE + "\n" + description + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a new instance of the checksum of backups. */
    public static MessageDigest checksum() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }

    /** Encodes a znode for a part. */
    public static void encode(SavedZnode znode, DataOutput out) throws IOException {
        encodeText(znode.path(), out);
        encodeData(znode.data(), out);
        znode.stat().write(out);
        encodeAcl(znode.acl(), out);
    }

    /** Encodes an ACL as ZooKeeper reads it. */
    public static void encodeAcl(List<SavedAclEntry> acl, DataOutput out) throws IOException {
        out.writeInt(acl.size());
        for (SavedAclEntry entry : acl) {
            out.writeInt(entry.permissions());
            encodeText(entry.scheme(), out);
            encodeText(entry.id(), out);
        }
    }

    /** Encodes a text as ZooKeeper reads it. */
    public static void encodeText(String text, DataOutput out) throws IOException {
        encodeData(text.getBytes(StandardCharsets.UTF_8), out);
    }

    /** Encodes data, which may be null, as ZooKeeper reads it. */
    public static void encodeData(byte[] data, DataOutput out) throws IOException {
        out.writeInt(data == null ? ZnodeDecoder.NULL : data.length);
        if (data != null) {
            out.write(data);
        }
    }

    /** Adds encoded znodes. */
    public void add(byte[] part) throws IOException {
        write(ByteBuffer.allocate(Integer.BYTES + part.length)
                .putInt(part.length)
                .put(part)
                .array());
    }

    private void write(byte[] bytes) throws IOException {
        out.add(bytes);
        digest.update(bytes);
    }

    /** Completes the backup and closes the stream. */
    public void finish() throws IOException {
        add(new byte[0]);
        out.add(digest.digest());
        out.finish();
    }
}
