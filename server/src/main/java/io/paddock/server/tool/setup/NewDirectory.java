package io.paddock.server.tool.setup;

import io.paddock.raft.DurableFiles;
import io.paddock.server.config.ConfigException;
import io.paddock.server.storage.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A private directory that gets its name only when all its files are complete. So an interrupted command leaves nothing
 * that looks usable, and can be repeated. Owned by one thread.
 */
final class NewDirectory implements AutoCloseable {
    private final Path target;
    private final Path draft;

    /** @param remedy the end of the message if the target exists */
    NewDirectory(Path target, String remedy) throws IOException, ConfigException {
        if (!Files.notExists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new ConfigException(target + " exists already, and nothing was changed. " + remedy);
        }
        Path parent = parentOf(target);
        PrivateFiles.createFolders(parent);
        this.target = target;
        this.draft = Files.createTempDirectory(parent, ".incomplete-");
    }

    /** Writes a file that only its owner can read. A reader finds all of the earlier contents, or all of these. */
    static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    static void write(Path file, byte[] content) throws IOException {
        PrivateFiles.createFolders(parentOf(file));
        PrivateFiles.replace(file, content, _ -> {});
    }

    private static Path parentOf(Path path) {
        return Objects.requireNonNull(path.toAbsolutePath().getParent());
    }

    /** Returns the place for the files until {@link #complete}. */
    Path path() {
        return draft;
    }

    /** Gives the directory its name. The system refuses that if another command has filled one of that name meanwhile. */
    void complete() throws IOException {
        DurableFiles.move(draft, target);
    }

    @Override
    public void close() throws IOException {
        if (DurableFiles.exists(draft)) {
            DurableFiles.deleteTree(draft);
        }
    }
}
