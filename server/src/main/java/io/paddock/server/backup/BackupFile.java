package io.paddock.server.backup;

import io.paddock.raft.DurableFiles;
import io.paddock.server.files.PrivateFiles;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.GZIPOutputStream;

/**
 * Writes a snapshot in the format of {@code bin/shell.sh snapshot save}, which {@code docs/operate.md} describes. A file with its final name is
 * complete and on disk; an unfinished one has the suffix {@value #UNFINISHED}.
 */
final class BackupFile implements AutoCloseable {

    static final String UNFINISHED = ".part";
    private static final String FIRST_LINE = "paddock-snapshot 1\n";
    private static final int BUFFER_BYTES = 1 << 16;
    /** One large fsync at the end would delay those of the Raft log. */
    private static final long FSYNC_BYTES = 4 << 20;

    private final Path target;
    private final Path unfinished;
    private final FileChannel file;
    private final MessageDigest digest = sha256();
    private final DataOutputStream out;
    private long syncedBytes;

    /**
     * Begins a file that only its owner can read.
     *
     * @param description lines {@code key=value}
     */
    BackupFile(Path target, String description) throws IOException {
        this.target = target;
        this.unfinished = target.resolveSibling(target.getFileName() + UNFINISHED);
        this.file = PrivateFiles.create(unfinished);
        this.out = new DataOutputStream(new DigestOutputStream(
                new GZIPOutputStream(new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES)), digest));
        out.write((FIRST_LINE + description + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }

    /** Adds encoded znodes. */
    void add(byte[] part) throws IOException {
        out.writeInt(part.length);
        out.write(part);
        if (file.position() - syncedBytes >= FSYNC_BYTES) {
            file.force(false);
            syncedBytes = file.position();
        }
    }

    /** Completes the file, and gives it its name once it is on disk. */
    void finish() throws IOException {
        out.writeInt(0);
        out.flush();
        out.write(digest.digest());
        // Also ends the compressed stream.
        out.close();
        DurableFiles.force(unfinished);
        Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.forceDirectory(target.toAbsolutePath().getParent());
    }

    /** Deletes the file if it is not finished. */
    @Override
    public void close() throws IOException {
        file.close();
        Files.deleteIfExists(unfinished);
    }
}
