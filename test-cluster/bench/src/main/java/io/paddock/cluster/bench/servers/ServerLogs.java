package io.paddock.cluster.bench.servers;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory for logs that outlives the servers' data, so that it remains after a run that fails or is interrupted. */
public record ServerLogs(Path directory) {
    /** Creates a temporary directory, and prints its name. */
    public static ServerLogs create(PrintStream progress) throws IOException {
        Path directory = Files.createTempDirectory("paddock-bench-logs-");
        progress.println("Paddock's logs are in " + directory + ", and stay there if the run fails");
        return new ServerLogs(directory);
    }

    Path directoryOf(int server) throws IOException {
        return Files.createDirectories(directory.resolve("server-" + (server + 1)));
    }

    /** Deletes the logs. The servers must have stopped. */
    public void delete() throws IOException {
        DaemonFolder.deleteTree(directory);
    }
}
