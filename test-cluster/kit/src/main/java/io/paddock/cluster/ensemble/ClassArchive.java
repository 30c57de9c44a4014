package io.paddock.cluster.ensemble;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Java's AOT cache of linked classes, which halves the processor time of a server's start. It is created once for each
 * class path. Its name contains a hash of the JVM version and of the jars' paths, sizes and modification times, so a
 * changed build gets a new archive. While one process creates it, others wait. Without an archive, servers only start
 * more slowly. Guarded by its own lock.
 */
final class ClassArchive {
    private static final System.Logger LOG = System.getLogger(ClassArchive.class.getName());
    private static final int KEY_DIGITS = 16;

    private final Path folder;
    private final String name;
    private final List<Path> classPath;
    private final Recorder recorder;

    @GuardedBy("this")
    private Optional<List<String>> options = Optional.empty();

    /**
     * Manages the archive for processes with this class path. {@code name} is the first part of the archive's file
     * name.
     */
    ClassArchive(Path folder, String name, List<Path> classPath, Recorder recorder) {
        this.folder = folder;
        this.name = name;
        this.classPath = List.copyOf(classPath);
        this.recorder = recorder;
    }

    /**
     * Returns the JVM arguments that use the archive; empty if there is no archive. The first call creates the archive
     * if necessary.
     *
     * <p>The result is empty if the class path contains a folder. It also stays empty in this process if the archive
     * cannot be created. An interrupt is kept for the caller.
     */
    synchronized List<String> options() {
        if (options.isEmpty()) {
            options = Optional.of(find().map(ClassArchive::optionsFor).orElse(List.of()));
        }
        return options.get();
    }

    private static List<String> optionsFor(Path archive) {
        // The JVM checks the archive again and ignores one that does not match. The options suppress its messages about
        // that.
        return List.of("-XX:AOTCache=" + archive, "-Xlog:cds*=off", "-Xlog:aot*=off");
    }

    private Optional<Path> find() {
        if (!classPath.stream().allMatch(Files::isRegularFile)) {
            return Optional.empty();
        }
        try {
            Path archive = folder.toAbsolutePath().resolve(name + "-" + key() + ".aot");
            if (!Files.exists(archive)) {
                makeUnlessMade(archive);
            }
            return Optional.of(archive);
        } catch (IOException | IllegalStateException e) {
            LOG.log(System.Logger.Level.WARNING, "servers start without a class archive", e);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private String key() throws IOException {
        StringBuilder text = new StringBuilder(System.getProperty("java.home") + System.getProperty("java.vm.version"));
        for (Path entry : classPath) {
            text.append('\n').append(entry.toAbsolutePath());
            text.append(' ').append(Files.size(entry));
            text.append(' ').append(Files.getLastModifiedTime(entry).toMillis());
        }
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256").digest(text.toString().getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash).substring(0, KEY_DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("expected every JVM to know SHA-256", e);
        }
    }

    private void makeUnlessMade(Path archive) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        try (FileChannel channel = FileChannel.open(
                        folder.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.lock()) {
            if (lock.isValid() && !Files.exists(archive)) {
                deleteEarlierOnes();
                make(archive);
            }
        }
    }

    /** A process that still uses a deleted archive keeps it until it exits. */
    private void deleteEarlierOnes() throws IOException {
        try (var files = Files.newDirectoryStream(folder, name + "-*.*")) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        }
    }

    private void make(Path archive) throws IOException, InterruptedException {
        Path temporary = archive.resolveSibling(
                archive.getFileName() + "." + ProcessHandle.current().pid());
        try {
            recorder.record(temporary);
            try {
                Files.move(temporary, archive, StandardCopyOption.ATOMIC_MOVE);
            } catch (AtomicMoveNotSupportedException e) {
                throw new IOException("expected a file system with atomic renames", e);
            }
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Runs a JVM that records the classes it loads. */
    @FunctionalInterface
    interface Recorder {
        /**
         * Has a JVM write its loaded classes to this file, and returns when the file is complete.
         *
         * @throws IllegalStateException when that JVM fails
         */
        void record(Path archive) throws IOException, InterruptedException;
    }
}
