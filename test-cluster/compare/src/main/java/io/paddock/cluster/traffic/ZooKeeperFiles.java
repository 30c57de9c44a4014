package io.paddock.cluster.traffic;

import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import io.paddock.server.storage.zookeeper.ZooKeeperHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** A snapshot of ZooKeeper and its transaction logs, as the writes that make the same tree. Immutable. */
public final class ZooKeeperFiles implements Traffic {
    private static final String SUBDIRECTORY = "version-2";

    private final ZooKeeperHistory history;
    private final StandIns standIns = new StandIns();

    private ZooKeeperFiles(ZooKeeperHistory history) {
        this.history = history;
    }

    /**
     * Verifies the files, and fails with the name of an unusable one.
     *
     * @param source a snapshot, its directory, or the {@code dataDir}
     * @param logs the directory of the logs, or the {@code dataLogDir}, if they are not with the snapshots
     */
    public static ZooKeeperFiles open(Path source, Optional<Path> logs) throws IOException {
        if (logs.isPresent() && !Files.isDirectory(logs.get())) {
            throw new IOException(logs.get() + " is not a directory");
        }
        boolean isDirectory = Files.isDirectory(source);
        Path snapshots =
                isDirectory ? innermost(source) : source.toAbsolutePath().getParent();
        ZooKeeperFolders folders = new ZooKeeperFolders(
                snapshots, logs.map(ZooKeeperFiles::innermost).orElse(snapshots));
        return new ZooKeeperFiles(
                isDirectory ? ZooKeeperHistory.longest(folders) : ZooKeeperHistory.from(folders, source));
    }

    private static Path innermost(Path directory) {
        return Files.isDirectory(directory.resolve(SUBDIRECTORY)) ? directory.resolve(SUBDIRECTORY) : directory;
    }

    @Override
    public String description() {
        return String.format(Locale.ROOT, "%s and %,d transactions", history.snapshot(), history.transactions())
                + (history.transactions() == 0 ? " (name a separate dataLogDir with --logs)" : "");
    }

    @Override
    public void forEach(Sink sink) throws IOException, InterruptedException {
        Pipelines pipelines = new Pipelines(sink);
        try {
            history.readInto(new LoggedWrites(pipelines, standIns));
        } catch (UncheckedIOException ofTheSink) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw ofTheSink.getCause();
        }
        pipelines.flush();
    }
}
