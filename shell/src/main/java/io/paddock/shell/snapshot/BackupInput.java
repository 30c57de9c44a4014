package io.paddock.shell.snapshot;

import io.paddock.backupfile.BackupCheck;
import io.paddock.backupfile.BackupDescription;
import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.BackupWriter;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.backupfile.ReadingRules;
import io.paddock.shell.line.ProgramNames;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;
import org.apache.zookeeper.common.PathUtils;

/**
 * Reads a backup, and explains to the user why it cannot.
 *
 * @param path a file that can be read several times; it may not exist
 * @param name its name in messages
 */
public record BackupInput(Path path, String name) {
    private static final int PROGRESS_ZNODES = 1000;

    /** The first bytes of ZooKeeper's file. */
    private static final String SNAPSHOT_OF_ZOOKEEPER = "ZKSN";

    /** A backup with the name of its file. */
    public BackupInput(Path path) {
        this(path, path.toString());
    }

    private interface Reading {
        void run(BackupReader backup) throws IOException;
    }

    /**
     * Passes all znodes to {@code taker} and verifies the checksum at the end, so a damaged file may fail only after some znodes were taken.
     *
     * @throws ShellFailure if the file cannot be opened, is damaged, or is not a backup
     * @throws IOException if {@code taker} or the disk fails
     */
    public BackupDescription read(BackupReader.Taker taker) throws IOException {
        return read(ReadingRules.ANY_SIZE, backup -> backup.requireCount(backup.read(taker)));
    }

    /**
     * Checks the file by the rules of the servers.
     *
     * @param requestBytesMax their value of {@code jute.maxbuffer}
     * @throws ShellFailure if they would refuse it, or it cannot be read
     */
    public BackupDescription verify(int requestBytesMax) {
        return verify(requestBytesMax, znodes -> {});
    }

    /** Returns whether the file begins like a backup of any release. It may be corrupt later on. */
    public boolean looksLikeBackup() {
        try (InputStream raw = Files.newInputStream(path);
                InputStream in = new GZIPInputStream(raw)) {
            String name = BackupWriter.FIRST_LINE.substring(0, BackupWriter.FIRST_LINE.indexOf(' '));
            return new String(in.readNBytes(name.length()), StandardCharsets.ISO_8859_1).equals(name);
        } catch (IOException otherContents) {
            return false;
        }
    }

    /** Like {@link #verify(int)}. {@code progress} gets the number of verified znodes now and then. */
    public BackupDescription verify(int requestBytesMax, LongConsumer progress) {
        AtomicLong znodes = new AtomicLong();
        Path scratch = Path.of(System.getProperty("java.io.tmpdir"));
        try {
            return read(
                    ReadingRules.forRequestsOf(requestBytesMax),
                    backup -> BackupCheck.run(backup, BackupInput::isLegal, scratch, znode -> {
                        if (znodes.getAndIncrement() % PROGRESS_ZNODES == 0) {
                            progress.accept(znodes.get() - 1);
                        }
                    }));
        } catch (IOException e) {
            throw ShellFailure.refused("Cannot verify " + name + ": " + FileFailures.reason(e));
        }
    }

    private static boolean isLegal(String znodePath) {
        try {
            PathUtils.validatePath(znodePath);
            return true;
        } catch (IllegalArgumentException illegal) {
            return false;
        }
    }

    private BackupDescription read(ReadingRules rules, Reading reading) throws IOException {
        try (InputStream raw = open();
                BackupReader backup = new BackupReader(raw, rules)) {
            BackupDescription info = backup.description();
            reading.run(backup);
            return info;
        } catch (InvalidBackupException e) {
            throw ShellFailure.refused(explain(e));
        }
    }

    private InputStream open() {
        try {
            return Files.newInputStream(path);
        } catch (IOException e) {
            throw ShellFailure.refused(cannotRead(FileFailures.reason(e)));
        }
    }

    private String explain(InvalidBackupException invalid) throws IOException {
        return switch (invalid.kind()) {
            case NOT_COMPRESSED -> cannotRead(whyNotCompressed());
            case OTHER_FORMAT -> cannotRead(invalid.getMessage());
            case LATER_FORMAT -> cannotRead(invalid.getMessage() + "; use the shell of that release");
            case DAMAGED -> "The backup " + name + " is damaged: " + invalid.getMessage();
            case IMPOSSIBLE_TREE -> "The backup " + name + " cannot be restored: " + invalid.getMessage();
        };
    }

    private String cannotRead(String reason) {
        return "Cannot read " + name + ": " + reason;
    }

    private String whyNotCompressed() throws IOException {
        String begin;
        try (InputStream in = open()) {
            begin = new String(in.readNBytes(BackupWriter.FIRST_LINE.length()), StandardCharsets.ISO_8859_1);
        }
        if (begin.equals(BackupWriter.FIRST_LINE)) {
            return "another program has decompressed it; compress it again with gzip";
        }
        return begin.startsWith(SNAPSHOT_OF_ZOOKEEPER)
                ? "it is a ZooKeeper snapshot; import it with " + ProgramNames.importer()
                        + " (docs/zookeeper/migrate.md)"
                : "it is not a Paddock backup";
    }
}
