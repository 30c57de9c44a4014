package io.paddock.server.migration.command;

import io.paddock.raft.DurableFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.PrivateFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A disposable copy of a server's store and log, as a crash would leave them. If the server runs, it may delete a file in
 * between, and the copy is then unusable. Files that never change are only linked.
 */
record DataImage(DataDirectory copy) implements Closeable {
    private static final String NAME = "going-back.copy";
    private static final Pattern IMMUTABLE = Pattern.compile(".*\\.(sst|blob)|log_\\d+-\\d+");

    /** Returns an empty image on the same disks. */
    static DataImage nextTo(DataDirectory data) {
        return new DataImage(
                new DataDirectory(data.root().resolve(NAME), data.logRoot().resolve(NAME)));
    }

    /** Copies the log last, because it must not end before the store. */
    void fill(DataDirectory data) throws IOException {
        close();
        PrivateFiles.claimFolder(copy.root());
        PrivateFiles.claimFolder(copy.logRoot());
        for (Path part :
                List.of(data.root().resolve("skipped-entries"), data.checkpoints(), data.store(data.newestStore()))) {
            if (DurableFiles.exists(part)) {
                copy(part, copy.root().resolve(part.getFileName()));
            }
        }
        copy(data.log(), copy.log());
    }

    private static void copy(Path from, Path to) throws IOException {
        if (DurableFiles.isDirectory(from)) {
            Files.createDirectory(to);
            // Manifests and marks refer to the other files, which must be at least as new.
            copyEntries(from, to, name -> !isPayload(name));
            copyEntries(from, to, DataImage::isPayload);
        } else if (IMMUTABLE.matcher(from.getFileName().toString()).matches()) {
            try {
                Files.createLink(to, from);
            } catch (FileSystemException otherDisk) {
                Files.copy(from, to);
            }
        } else {
            Files.copy(from, to);
        }
    }

    private static boolean isPayload(String name) {
        return name.startsWith("log_") || IMMUTABLE.matcher(name).matches();
    }

    private static void copyEntries(Path from, Path to, Predicate<String> names) throws IOException {
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.filter(
                            path -> names.test(path.getFileName().toString()))
                    .toList()) {
                copy(entry, to.resolve(entry.getFileName()));
            }
        }
    }

    @Override
    public void close() throws IOException {
        DurableFiles.deleteTree(copy.root());
        DurableFiles.deleteTree(copy.logRoot());
    }
}
