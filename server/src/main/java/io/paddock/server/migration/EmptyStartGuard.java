package io.paddock.server.migration;

import io.paddock.raft.DurableFiles;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.Printable;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a server with no or other data off the port of a migrated ZooKeeper. The packaged configuration names another data directory,
 * so the migration leaves a note in a place that all users share.
 *
 * @param notes that place. Anybody can write there, so a note only concerns a default directory, and only the
 *     note of a system user or of that directory's owner stops a server that has served before
 */
public record EmptyStartGuard(Path notes) {
    private static final Logger LOG = LoggerFactory.getLogger(EmptyStartGuard.class);
    private static final String PREFIX = "paddock-migration-";
    private static final int SYSTEM_USER_ID_MAX = 999;
    private static final int NOTE_BYTES_MAX = 10_000;

    /** Returns the guard whose notes survive a reboot. The package's tmpfiles.d entry keeps systemd from deleting them. */
    public static EmptyStartGuard ofThisMachine() {
        return new EmptyStartGuard(Path.of("/var/tmp"));
    }

    /** Leaves a note, and removes the outdated ones of this user. */
    public void note(ServerConfig config, Path configFile) throws IOException {
        Path data = config.storage().dataDir().toAbsolutePath().normalize();
        List<Note> earlier = read();
        Path file = notes.resolve(PREFIX + UUID.randomUUID());
        String text = config.clientPort().listen().port() + "\n" + data + "\n" + configFile.toAbsolutePath() + "\n";
        PrivateFiles.replace(
                file,
                text.getBytes(StandardCharsets.UTF_8),
                view -> view.setPermissions(PosixFilePermissions.fromString("rw-r--r--")));
        for (Note note : earlier) {
            if ((note.isOutdated() || note.dataDir().equals(data)) && Files.isWritable(note.file())) {
                Files.deleteIfExists(note.file());
            }
        }
    }

    /** Fails if this server would serve another tree in the place of a migrated one. */
    public void check(ServerConfig config) throws IOException {
        DataDirectory data = DataDirectory.of(config);
        boolean hasFiles = data.ownData().isPresent();
        if ((hasFiles
                        && (!config.ensemble().isStandalone()
                                || DurableFiles.exists(data.root().resolve(TakeoverFiles.DECISION))))
                || DurableFiles.exists(data.takeover())
                || DurableFiles.exists(data.goingBack())) {
            return;
        }
        if (!hasFiles && config.ensemble().isStandalone() && new Fence(ZooKeeperFolders.of(data)).isUp()) {
            throw new IOException(
                    "Paddock has taken over from the ZooKeeper in " + data.logRoot()
                            + ", but its own files are missing. Check dataDir and dataLogDir. To start without data, set other directories");
        }
        Path root = data.root().toAbsolutePath().normalize();
        if (!root.endsWith("var/lib/paddock") && !root.equals(Path.of("data").toAbsolutePath())) {
            return;
        }
        for (Note note : read()) {
            if (note.port() == config.clientPort().listen().port()
                    && !note.isOutdated()
                    && !note.dataDir().equals(root)
                    && (!hasFiles || overrulesFiles(note, root))) {
                throw new IOException(Printable.of("port " + note.port() + " belongs to the migrated data in "
                        + note.dataDir() + ", but this configuration has " + root + ". Use "
                        + note.configFile()
                        + " (docs/zookeeper/migrate.md#run-paddock-as-a-service). To start without that data, delete "
                        + note.file()));
            }
        }
    }

    /** An earlier trial of the service leaves files, and so does a start that has failed at ZooKeeper's port. */
    private static boolean overrulesFiles(Note note, Path root) throws IOException {
        if (Files.notExists(note.dataDir().resolve(TakeoverFiles.DECISION))) {
            return false;
        }
        int author = (Integer) Files.getAttribute(note.file(), "unix:uid", LinkOption.NOFOLLOW_LINKS);
        return !DurableFiles.exists(root.resolve("identity"))
                || Integer.toUnsignedLong(author) <= SYSTEM_USER_ID_MAX
                || Files.getAttribute(root, "unix:uid").equals(author);
    }

    private List<Note> read() throws IOException {
        List<Note> found = new ArrayList<>();
        if (!Files.isReadable(notes)) {
            return found;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(notes, PREFIX + "*")) {
            for (Path file : files) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    read(file).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    private static Optional<Note> read(Path file) {
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            List<String> lines = new String(in.readNBytes(NOTE_BYTES_MAX), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return lines.size() == 3
                    ? Optional.of(new Note(file, Integer.parseInt(lines.get(0)), Path.of(lines.get(1)), lines.get(2)))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException foreignOrGone) {
            LOG.debug("{} is not the note of a migration", file, foreignOrGone);
            return Optional.empty();
        }
    }

    private record Note(Path file, int port, Path dataDir, String configFile) {
        /** A directory that is closed to this user still counts. */
        boolean isOutdated() {
            return Files.notExists(dataDir.resolve(DataDirectory.ZOOKEEPER))
                    && Files.notExists(dataDir.resolve(DataDirectory.ZOOKEEPER_BLOCKER));
        }
    }
}
