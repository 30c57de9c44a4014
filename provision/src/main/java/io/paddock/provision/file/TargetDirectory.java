package io.paddock.provision.file;

import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Replaces the files in a directory, but not before the new ones are complete. Names that begin with a dot stay.
 *
 * <p>The directory may be a mount point or a checkout, so it cannot be renamed. The new files are in a hidden
 * subdirectory, whose name shows the phase: they are being written, they are complete while the old ones are deleted,
 * or they are moving into place. The next call finishes an interrupted one.
 */
public final class TargetDirectory {
    private static final String PREFIX = ".export-";
    private static final String WRITING = PREFIX + "writing-";
    private static final String COMPLETE = PREFIX + "complete";
    private static final String MOVING = PREFIX + "moving";

    private TargetDirectory() {}

    /** Returns whether the directory has only a part of the old or the new files. */
    public static boolean isUnfinished(Path directory) {
        String name = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
        return name.startsWith(WRITING)
                || name.equals(MOVING)
                || Files.exists(directory.resolve(COMPLETE))
                || Files.exists(directory.resolve(MOVING));
    }

    /** Returns whether an export to the directory has begun, and has not completed. */
    public static boolean hasBegun(Path directory) throws IOException {
        return !list(directory, name -> name.startsWith(PREFIX)).isEmpty();
    }

    /**
     * Writes the contents. If that fails, the old files remain. Fails while another export writes to the directory.
     *
     * @param index the file by which an earlier export is recognized; without it, the directory must be empty
     */
    public static void write(Path directory, String index, Contents contents) throws IOException {
        if (!Files.isDirectory(directory)) {
            OwnerOnlyFiles.createFolders(directory);
        }
        ExportLock lock = ExportLock.acquire(directory);
        try (lock) {
            replace(directory, index, contents);
        }
    }

    private static void replace(Path directory, String index, Contents contents) throws IOException {
        finish(directory);
        boolean isReplacing = Files.exists(directory.resolve(index));
        if (!isReplacing && !list(directory, name -> !name.startsWith(".")).isEmpty()) {
            throw ShellFailure.refused(directory + " is neither empty nor an earlier export");
        }
        Path unfinished = directory.resolve(WRITING + UUID.randomUUID());
        for (Path abandoned : list(directory, name -> name.startsWith(WRITING))) {
            // Without locks, its writer may still run. The new name makes it fail instead of omitting files.
            remove(Files.move(abandoned, unfinished));
        }
        OwnerOnlyFiles.createDirectory(unfinished);
        try {
            contents.writeTo(unfinished);
            if (isReplacing) {
                force(unfinished);
            }
            Files.move(unfinished, directory.resolve(COMPLETE));
        } finally {
            if (Files.exists(unfinished)) {
                // After a first export, the empty subdirectory shows that the files are missing.
                for (Path failed : isReplacing ? List.of(unfinished) : list(unfinished, name -> true)) {
                    remove(failed);
                }
            }
        }
        finish(directory);
    }

    private static void finish(Path directory) throws IOException {
        Path moving = directory.resolve(MOVING);
        if (Files.isDirectory(directory.resolve(COMPLETE), LinkOption.NOFOLLOW_LINKS)) {
            for (Path old : list(directory, name -> !name.startsWith("."))) {
                remove(old);
            }
            Files.move(directory.resolve(COMPLETE), moving);
        }
        if (Files.isDirectory(moving, LinkOption.NOFOLLOW_LINKS)) {
            for (Path file : list(moving, name -> true)) {
                Files.move(file, directory.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
            }
            Files.delete(moving);
        }
    }

    private static void force(Path top) throws IOException {
        for (Path file : childrenFirst(top)) {
            if (Files.isRegularFile(file)) {
                OwnerOnlyFiles.force(file);
            }
        }
    }

    private static void remove(Path top) throws IOException {
        for (Path file : childrenFirst(top)) {
            Files.delete(file);
        }
    }

    private static List<Path> childrenFirst(Path top) throws IOException {
        try (Stream<Path> files = Files.walk(top)) {
            return files.sorted(Comparator.reverseOrder()).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static List<Path> list(Path directory, Predicate<String> isWanted) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> isWanted.test(file.getFileName().toString()))
                    .toList();
        }
    }

    /** Produces the files. */
    public interface Contents {
        /** Writes all files to an empty directory. */
        void writeTo(Path directory) throws IOException;
    }
}
