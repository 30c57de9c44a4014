package io.paddock.server.storage;

import io.paddock.raft.DurableFiles;
import io.paddock.server.process.SystemErrors;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks at the start whether this process can use a directory. Otherwise a server would fail later if the disk is full
 * or another user owns the files.
 */
public final class DirectoryCheck {

    /** The files that a server must write there, as opposed to others in the same directory. */
    private static final Pattern OWN = Pattern.compile(
            "raft|checkpoints|changes|store-[0-9]+|identity|seen-servers|diverged|damaged|store-is-damaged|recovery-order|store-is-behind|replacement|log-directory|listed-servers|server\\.lock");

    /** About as much as a new server writes before it serves clients. */
    private static final int PROBE_BYTES = 2 << 20;

    private DirectoryCheck() {}

    /**
     * Creates the directory if it is missing.
     *
     * @throws IOException with the system's reason if a file there cannot be written, or if a link leads nowhere
     */
    public static void run(Path directory) throws IOException {
        for (Path part = directory.toAbsolutePath(); part != null; part = part.getParent()) {
            refuseBrokenLink(part);
        }
        List<Path> data = List.of(directory.resolve(DataDirectory.RAFT), directory.resolve("checkpoints"));
        boolean hasData = false;
        for (Path folder : data) {
            refuseBrokenLink(folder);
            hasData |= DurableFiles.exists(folder);
        }
        // After an import, ZooKeeper's files may go.
        if (!hasData) {
            refuseBrokenLink(directory.resolve(DataDirectory.ZOOKEEPER));
        }
        if (!DurableFiles.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
        probe(directory);
        List<Path> own;
        try (Stream<Path> files = Files.list(directory)) {
            own = files.filter(
                            file -> OWN.matcher(file.getFileName().toString()).matches())
                    .toList();
        }
        for (Path file : own) {
            checkTree(file);
        }
    }

    /** The data is probably on a disk that is not mounted, so the server must not start without it. */
    private static void refuseBrokenLink(Path path) throws IOException {
        Optional<String> broken = SystemErrors.brokenLink(path);
        if (broken.isPresent()) {
            throw new IOException(broken.get());
        }
    }

    private static void probe(Path directory) throws IOException {
        Path probe = directory.resolve("write-test." + ProcessHandle.current().pid());
        try {
            Files.write(probe, new byte[PROBE_BYTES]);
        } catch (AccessDeniedException | NoSuchFileException named) {
            throw named;
        } catch (IOException failed) {
            // The message of a failed write does not contain the file name.
            throw new IOException("cannot write in " + directory + ": " + failed.getMessage(), failed);
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    /** A server may still run, and delete files meanwhile. */
    private static void checkTree(Path root) throws IOException {
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                return visitFile(directory, attributes);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!Files.isWritable(file) && DurableFiles.exists(file)) {
                    throw new AccessDeniedException(file.toString());
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
    }
}
