package io.paddock.server.storage;

import io.paddock.raft.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps other users of the machine away from files with znodes, which would show them what ACLs protect.
 *
 * <p>RocksDB and Ratis create their files by the umask, so the folders around them are closed. {@code dataDir} itself
 * keeps its permissions: it belongs to the operator, and other programs read the logs and the pid file there.
 */
public final class PrivateFiles {

    private static final Logger LOG = LoggerFactory.getLogger(PrivateFiles.class);
    private static final String FILE = "rw-------";
    private static final String FOLDER = "rwx------";

    private PrivateFiles() {}

    /** Creates a folder and its missing parents for the owner only. Existing ones keep their permissions. */
    public static void createFolders(Path folder) throws IOException {
        if (!DurableFiles.isDirectory(folder)) {
            Files.createDirectories(folder, permissions(folder, FOLDER));
        }
    }

    /** Creates a folder that only the server uses, or closes the existing one. Warns if the system refuses the latter. */
    public static void claimFolder(Path folder) throws IOException {
        createFolders(folder);
        if (!hasPermissions(folder)
                || Files.getPosixFilePermissions(folder).equals(PosixFilePermissions.fromString(FOLDER))) {
            return;
        }
        try {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(FOLDER));
        } catch (IOException refused) {
            LOG.warn(
                    "other users may be able to read the data in {}: {}"
                            + "; give the directory to the user that runs the server, or protect the directory above it",
                    folder,
                    refused.getMessage());
        }
    }

    /** Creates a file for the owner only, and opens it for writing. It must not exist. */
    public static FileChannel create(Path file) throws IOException {
        return FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), permissions(file, FILE));
    }

    /** Sets the owner or the permissions of a file before others can see it. */
    public interface Access {

        /** Called only if the file system has such attributes. */
        void grant(PosixFileAttributeView file) throws IOException;
    }

    /** Replaces a file atomically and durably by one with the given access, whatever the umask. Follows no link. */
    public static void replace(Path file, byte[] content, Access access) throws IOException {
        Path fresh = file.resolveSibling("." + file.getFileName() + "." + UUID.randomUUID());
        try (FileChannel channel = create(fresh)) {
            ByteBuffer rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            if (hasPermissions(fresh)) {
                access.grant(
                        Files.getFileAttributeView(fresh, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS));
            }
            channel.force(true);
            DurableFiles.move(fresh, file);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private static FileAttribute<?>[] permissions(Path path, String mode) {
        return hasPermissions(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    private static boolean hasPermissions(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
