package io.paddock.server.storage;

import io.paddock.clients.OperatorSecret;
import io.paddock.raft.DurableFiles;
import io.paddock.server.process.SystemErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a file with the {@link OperatorSecret}, which need not survive a crash. Thread-safe. */
public final class SecretFile {

    private static final Logger LOG = LoggerFactory.getLogger(SecretFile.class);

    private final Path file;

    /** Writes nothing yet. */
    public SecretFile(Path file) {
        this.file = file;
    }

    /**
     * Writes a new password. A reader finds the previous one or this one. A failure causes a warning.
     *
     * @param contents always of the same length
     */
    public void replace(String contents) {
        byte[] text = contents.getBytes(StandardCharsets.UTF_8);
        Path fresh = file.resolveSibling(OperatorSecret.NAME + ".tmp");
        try {
            Files.deleteIfExists(fresh);
            try (OutputStream out = Channels.newOutputStream(PrivateFiles.create(fresh))) {
                out.write(text);
            }
            DurableFiles.move(fresh, file);
        } catch (IOException failed) {
            overwrite(text, failed);
        }
    }

    /** This needs no space, and a full disk is when an operator needs the password. */
    private void overwrite(byte[] text, IOException reason) {
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            out.write(text);
        } catch (IOException failed) {
            reason.addSuppressed(failed);
            LOG.warn("cannot write {}: {}", file, SystemErrors.explain(reason));
        }
    }
}
