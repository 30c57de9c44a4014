package io.paddock.cluster.ensemble;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Speeds up server starts if {@code -Dcluster.archives} names a folder. The folder contains a class archive for each
 * kind of server, and RocksDB's native library. Without the unpacked library, every server unpacks its own copy,
 * which fails if temporary files are not executable. {@code -Dcluster.libraries} names the libraries of an installation.
 */
final class ServerArchives {
    private static final String PROPERTY = "cluster.archives";
    private static final String UNPACK_PROGRAM = "io.paddock.store.UnpackLibraries";
    private static final Optional<Path> FOLDER =
            Optional.ofNullable(System.getProperty(PROPERTY)).map(Path::of);
    private static final Map<ServerKind, ClassArchive> ARCHIVES =
            FOLDER.map(ServerArchives::in).orElse(Map.of());
    private static final List<String> LIBRARY = Optional.ofNullable(System.getProperty("cluster.libraries"))
            .map(installed -> List.of("-Djava.library.path=" + installed))
            .or(() -> FOLDER.map(ServerArchives::library))
            .orElse(List.of());

    private ServerArchives() {}

    private static Map<ServerKind, ClassArchive> in(Path folder) {
        return Arrays.stream(ServerKind.values())
                .collect(Collectors.toUnmodifiableMap(Function.identity(), kind -> archive(folder, kind)));
    }

    private static ClassArchive archive(Path folder, ServerKind kind) {
        List<Path> entries = kind.entries();
        return new ClassArchive(
                folder, name(kind, entries), entries, file -> ClassRecording.record(kind, Optional.empty(), file));
    }

    /** Modules share the folder. A server with other libraries has another name, so that it does not replace the archive. */
    private static String name(ServerKind kind, List<Path> entries) {
        String libraries = entries.stream().map(Path::toString).collect(Collectors.joining("\n"));
        return kind.name().toLowerCase(Locale.ROOT) + "-" + Integer.toHexString(libraries.hashCode());
    }

    /** Returns the JVM arguments that make this kind of server start faster; empty if there are none. */
    static List<String> options(ServerKind kind) {
        List<String> options = new ArrayList<>(libraryOptions(kind));
        Optional.ofNullable(ARCHIVES.get(kind)).map(ClassArchive::options).ifPresent(options::addAll);
        return options;
    }

    /** Returns the same for a release. */
    static List<String> options(ReleasedBuild release) {
        List<String> options = new ArrayList<>();
        // The library fits only the same version of RocksDB.
        LIBRARY.stream()
                .filter(option -> release.classPath().contains(option.substring(option.lastIndexOf("rocksdbjni-"))))
                .forEach(options::add);
        List<Path> classPath = Arrays.stream(release.classPath().split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
        FOLDER.map(folder -> new ClassArchive(
                        folder,
                        release.name(),
                        classPath,
                        file -> ClassRecording.record(ServerKind.PADDOCK, Optional.of(release), file)))
                .map(ClassArchive::options)
                .ifPresent(options::addAll);
        return options;
    }

    static List<String> libraryOptions(ServerKind kind) {
        return kind == ServerKind.PADDOCK ? LIBRARY : List.of();
    }

    private static List<String> library(Path folder) {
        String version = ServerKind.PADDOCK.entries().stream()
                .map(entry -> entry.getFileName().toString())
                .filter(name -> name.startsWith("rocksdbjni-"))
                .findFirst()
                .orElseThrow();
        Path library = folder.toAbsolutePath().resolve("native-" + version);
        if (!Files.exists(library)) {
            unpack(library);
        }
        return List.of("-Djava.library.path=" + library);
    }

    /**
     * Runs in a separate process with the server's class path, because this module does not use the product's classes.
     */
    private static void unpack(Path library) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        try {
            int status = new ProcessBuilder(
                            java, "-cp", ServerKind.PADDOCK.classPath(), UNPACK_PROGRAM, library.toString())
                    .inheritIO()
                    .start()
                    .waitFor();
            if (status != 0) {
                throw new IllegalStateException(UNPACK_PROGRAM + " exited with status " + status);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + UNPACK_PROGRAM + " ran", e);
        }
    }
}
