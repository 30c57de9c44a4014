package io.paddock.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Unpacks the native libraries of RocksDB and others from their jars. Runs once after a build. A server whose {@code
 * java.library.path} contains the directory does not need to unpack them at each start. RocksDB's library has 17 MB,
 * which takes about a tenth of the start.
 */
public final class UnpackLibraries {

    private UnpackLibraries() {}

    /**
     * The first argument is the directory, which is created only when it is complete. The others are resources on the
     * class path that are needed in addition to RocksDB's library.
     */
    public static void main(String[] arguments) throws IOException {
        List<String> all = Arrays.asList(arguments);
        unpack(Path.of(all.get(0)), all.subList(1, all.size()));
    }

    /**
     * Like {@link #main}. Does nothing if the directory exists.
     *
     * @throws IOException if there is no library for this platform, a resource is missing, or the directory cannot be
     *     written
     */
    static void unpack(Path directory, List<String> others) throws IOException {
        if (Files.exists(directory)) {
            return;
        }
        List<String> names = new ArrayList<>(others);
        names.add(Environment.getJniLibraryFileName("rocksdb"));
        Path parent = Files.createDirectories(directory.toAbsolutePath().getParent());
        Path whole = Files.createTempDirectory(parent, "libraries");
        List<Path> files = new ArrayList<>();
        try {
            for (String name : names) {
                Path file = whole.resolve(Path.of(name).getFileName());
                files.add(file);
                copy(name, file);
            }
            Files.move(whole, directory, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException failed) {
            // Somebody else may have been first.
            if (!Files.exists(directory)) {
                throw failed;
            }
        } finally {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(whole);
        }
    }

    private static void copy(String name, Path file) throws IOException {
        try (InputStream packed = RocksDB.class.getClassLoader().getResourceAsStream(name)) {
            if (packed == null) {
                throw new IOException("no jar contains " + name);
            }
            Files.copy(packed, file);
        }
    }
}
