package io.paddock.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates directories from checkpoints. Each is created under a temporary name, fsynced and then renamed, so a
 * directory with its final name is complete.
 *
 * <p>A checkpoint and a live directory share the files that RocksDB never changes, by hard links. All others are
 * copied.
 */
final class CheckpointFiles {

    private static final String UNFINISHED = ".unfinished";
    private static final String TABLE = ".sst";
    private static final String LOCK = "LOCK";

    private CheckpointFiles() {}

    /** Returns the temporary name of {@code target}. */
    static Path unfinished(Path target) {
        Path absolute = target.toAbsolutePath();
        return absolute.resolveSibling(absolute.getFileName() + UNFINISHED);
    }

    static void checkTarget(Path target) throws IOException {
        if (Files.exists(target)) {
            throw new IOException("the directory " + target + " already exists");
        }
        Files.createDirectories(target.toAbsolutePath().getParent());
    }

    /** Fsyncs the contents of {@code made} and renames it to {@code target}. */
    static void finish(Path made, Path target) throws IOException {
        for (Path file : files(made)) {
            // RocksDB has fsynced its tables.
            if (!isTable(file)) {
                force(file);
            }
        }
        force(made);
        Files.move(made, target, StandardCopyOption.ATOMIC_MOVE);
        force(target.toAbsolutePath().getParent());
    }

    /** Creates {@code live}, which must not exist, from a checkpoint, which does not change. */
    static void restore(Path checkpoint, Path live) throws IOException {
        checkTarget(live);
        Path made = unfinished(live);
        deleteTree(made);
        createPrivate(made);
        for (Path file : files(checkpoint)) {
            Path copy = made.resolve(file.getFileName());
            if (isTable(file)) {
                linkOrCopy(file, copy);
            } else if (!file.endsWith(LOCK)) {
                Files.copy(file, copy);
            }
        }
        finish(made, live);
    }

    /** Other users of the machine must not read what ACLs protect. */
    private static void createPrivate(Path directory) throws IOException {
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectory(directory);
        }
    }

    private static void linkOrCopy(Path file, Path copy) throws IOException {
        try {
            Files.createLink(copy, file);
        } catch (UnsupportedOperationException | FileSystemException e) {
            // The file system is another one, or has no hard links.
            Files.copy(file, copy);
            force(copy);
        }
    }

    private static boolean isTable(Path file) {
        return file.toString().endsWith(TABLE);
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    static void deleteTree(Path root) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> entries = Files.walk(root)) {
            entries.sorted(Comparator.reverseOrder()).forEach(found::add);
        } catch (NoSuchFileException e) {
            return;
        }
        for (Path path : found) {
            Files.delete(path);
        }
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
