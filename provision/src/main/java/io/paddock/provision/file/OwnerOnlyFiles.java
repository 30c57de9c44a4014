package io.paddock.provision.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Creates files and folders that only their owner can read, from the first moment. They hold data that ACLs protect. */
public final class OwnerOnlyFiles {
    private static final String FILE = "rw-------";
    private static final String FOLDER = "rwx------";

    private OwnerOnlyFiles() {}

    /** Creates a folder and its missing parents. Existing ones keep their permissions. */
    public static void createFolders(Path folder) throws IOException {
        Files.createDirectories(folder, permissions(folder, FOLDER));
    }

    /** Creates a directory, whose parent must exist. */
    public static void createDirectory(Path directory) throws IOException {
        Files.createDirectory(directory, permissions(directory, FOLDER));
    }

    /** Waits until a file is on disk. */
    public static void force(Path file) throws IOException {
        try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
            written.force(true);
        }
    }

    /** Creates a file, which must not exist. */
    public static OutputStream create(Path file) throws IOException {
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        return Channels.newOutputStream(Files.newByteChannel(file, options, permissions(file, FILE)));
    }

    /** Creates a file with these contents. It must not exist. */
    public static void create(Path file, byte[] contents) throws IOException {
        try (OutputStream out = create(file)) {
            out.write(contents);
        }
    }

    /** Takes an existing file away from other users. Leaves a pipe or a device as it is. */
    public static void restrict(Path file) throws IOException {
        if (hasPermissions(file) && Files.isRegularFile(file)) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(FILE));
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
