package io.paddock.shell.snapshot;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.zip.GZIPOutputStream;

/**
 * Writes a snapshot to a stream. Without {@link #finish}, the result is one that readers refuse.
 *
 * <p>The file is compressed by gzip and contains: the line {@value #FIRST_LINE}, lines {@code key=value}, an empty line, parts, and the
 * SHA-256 checksum of everything before it. A part is its length (4 bytes, big-endian) and encoded znodes, see {@link SnapshotFile}. The
 * length 0 ends the parts.
 */
public final class SnapshotWriter {
    static final String FIRST_LINE = "paddock-snapshot 1";

    private static final int BUFFER_BYTES = 1 << 16;

    private final MessageDigest digest = Checksum.create();
    private final DataOutputStream out;

    /** Begins the snapshot. */
    public SnapshotWriter(OutputStream target, SnapshotInfo info) throws IOException {
        this.out = new DataOutputStream(
                new DigestOutputStream(new GZIPOutputStream(new BufferedOutputStream(target, BUFFER_BYTES)), digest));
        out.write((FIRST_LINE + "\n" + info.text() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Adds encoded znodes. */
    public void add(byte[] part) throws IOException {
        out.writeInt(part.length);
        out.write(part);
    }

    /** Completes the snapshot and closes the stream. */
    public void finish() throws IOException {
        out.writeInt(0);
        out.flush();
        out.write(digest.digest());
        out.close();
    }
}
