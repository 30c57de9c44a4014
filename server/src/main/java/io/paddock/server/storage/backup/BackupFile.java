package io.paddock.server.storage.backup;

import io.paddock.backupfile.BackupCheck;
import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.BackupWriter;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.backupfile.ReadingRules;
import io.paddock.backupfile.SyncingOutput;
import io.paddock.path.ZnodePath;
import io.paddock.raft.DurableFiles;
import io.paddock.server.storage.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes a backup in the format of {@code bin/shell.sh snapshot save}, which {@code docs/internals/formats.md} describes. A file with its final name is
 * complete, verified and on disk; an unfinished one has the suffix {@value #UNFINISHED}.
 */
final class BackupFile implements AutoCloseable {

    static final String UNFINISHED = ".part";
    private final Path target;
    private final Path unfinished;
    private final FileChannel file;
    private final BackupWriter writer;

    /**
     * Begins a file that only its owner can read.
     *
     * @param description lines {@code key=value}
     */
    BackupFile(Path target, String description) throws IOException {
        this.target = target;
        this.unfinished = target.resolveSibling(target.getFileName() + UNFINISHED);
        this.file = PrivateFiles.create(unfinished);
        this.writer = new BackupWriter(new SyncingOutput(file), description);
    }

    /** Adds encoded znodes. */
    void add(byte[] part) throws IOException {
        writer.add(part);
    }

    /**
     * Completes the file, reads it again, and gives it its name once it is on disk and proved to be restorable.
     *
     * @param pause receives each znode that was read
     */
    void finish(BackupReader.Taker pause) throws IOException {
        writer.finish();
        DurableFiles.force(unfinished);
        try (InputStream in = Files.newInputStream(unfinished);
                BackupReader backup = new BackupReader(in, ReadingRules.ANY_SIZE)) {
            BackupCheck.run(backup, ZnodePath::isLegal, target.toAbsolutePath().getParent(), pause);
        } catch (InvalidBackupException invalid) {
            throw new IOException("the backup failed its verification: " + invalid.getMessage(), invalid);
        }
        DurableFiles.move(unfinished, target);
    }

    /** Deletes the file if it is not finished. */
    @Override
    public void close() throws IOException {
        file.close();
        Files.deleteIfExists(unfinished);
    }
}
