package io.paddock.cluster.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The folder of one server, with its configuration, data and log. Immutable. */
final class ServerFiles {
    private static final int LOG_TAIL_LINES = 30;

    private final Path folder;
    private final Host host;
    private final String logName;

    ServerFiles(Path folder, Host host) {
        this(folder, host, Host.LOG_NAME);
    }

    private ServerFiles(Path folder, Host host, String logName) {
        this.folder = folder;
        this.host = host;
        this.logName = logName;
    }

    /** Returns the same configuration and data with another log. */
    ServerFiles withLog(String name) {
        return new ServerFiles(folder, host, name);
    }

    Host host() {
        return host;
    }

    /** Returns the server's folder, which {@link #write} creates. */
    Path folder() {
        return folder;
    }

    Path config() {
        return folder.resolve("zoo.cfg");
    }

    Path data() {
        return host.disk().resolve("data");
    }

    Path log() {
        return folder.resolve(logName);
    }

    /** Writes the configuration and the server's id, and creates the data folder if necessary. */
    void write(int id, List<String> configLines) throws IOException {
        Files.createDirectories(data());
        Files.writeString(data().resolve("myid"), id + "\n");
        Files.write(config(), configLines);
    }

    /** Deletes the data folder and its content. */
    void wipe() throws IOException {
        deleteTree(data());
    }

    /** Returns the last lines of the log, for failure messages. */
    String logTail() throws IOException {
        List<String> lines =
                Files.exists(log()) ? Files.readAllLines(log(), StandardCharsets.ISO_8859_1) : List.of("(no log)");
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size()));
    }

    /** Deletes a folder and its content. Does nothing if the folder does not exist. */
    static void deleteTree(Path root) throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        try (Stream<Path> paths = Files.walk(root)) {
            paths.sorted(Comparator.reverseOrder()).forEach(ServerFiles::delete);
        }
    }

    private static void delete(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
