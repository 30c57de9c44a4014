package io.paddock.server.storage.zookeeper;

import io.paddock.raft.DurableFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that ZooKeeper has left next to a server of Paddock. A backup job that copies them succeeds, although they
 * lack every later write. Only a missing {@code version-2} fails {@code tar}, {@code cp} and {@code rsync} alike: they
 * accept an empty directory, a file and a broken link.
 */
public record StaleFiles(ZooKeeperFolders layout) {

    /** The directory next to {@code version-2} that keeps the retired files. */
    public static final String RETIRED = "zookeeper-retired";

    private static final Logger LOG = LoggerFactory.getLogger(StaleFiles.class);

    private static final String NAMES = "{snapshot,log}.*";

    private List<Path> directories() {
        return Stream.of(layout.snapshots(), layout.logs()).distinct().toList();
    }

    /** Returns whether ZooKeeper's directories exist or were retired. An unreadable directory counts. */
    public boolean hadZooKeeper() {
        try {
            return isPresent(layout.snapshots()) || isPresent(layout.logs()) || new Fence(layout).isFinal();
        } catch (IOException unreadable) {
            LOG.debug("cannot look for ZooKeeper's directories", unreadable);
            return true;
        }
    }

    /** Returns whether a backup job could still find such files. A directory that this user cannot read counts. */
    public boolean exist() {
        try {
            for (Path directory : directories()) {
                if (!dataIn(directory).isEmpty()) {
                    return true;
                }
            }
            return false;
        } catch (IOException unreadable) {
            LOG.debug("cannot look for ZooKeeper's files", unreadable);
            return true;
        }
    }

    /**
     * Renames the directories and their files, and deletes none. ZooKeeper stays behind its {@link Fence} at every step.
     * Repeating it completes an interrupted run.
     *
     * @return the directories that have the files now
     */
    public List<Path> retire() throws IOException {
        for (Path directory : directories()) {
            refuseMountPoint(directory);
        }
        new Fence(layout).makeFinal();
        Set<Path> places = new LinkedHashSet<>();
        for (Path directory : directories()) {
            if (Files.isSymbolicLink(directory) && DurableFiles.isDirectory(directory)) {
                // A job may name the target. The link is the only way to it, so its files go first.
                disguise(directory);
                Path moved = setAside(directory.toRealPath());
                places.add(Objects.requireNonNull(moved.getParent()));
                // The old link leads nowhere now, and a server that switches late still needs the log.
                Files.createSymbolicLink(freePlace(directory), moved);
                Files.delete(directory);
            }
            if (isPresent(directory)) {
                setAside(directory);
            }
            for (Path earlier : entries(directory.resolveSibling(RETIRED), "*")) {
                disguise(earlier);
                places.add(directory.resolveSibling(RETIRED));
            }
            disguise(directory.resolveSibling(ZooKeeperExport.KEPT));
        }
        return List.copyOf(places);
    }

    /** Returns the directories that have ZooKeeper's last files, whether they are retired or not. */
    public ZooKeeperFolders whereabouts() throws IOException {
        return new ZooKeeperFolders(whereabouts(layout.snapshots()), whereabouts(layout.logs()));
    }

    private static Path whereabouts(Path directory) throws IOException {
        Path retired = directory.resolveSibling(RETIRED);
        int last = freeNumber(retired) - 1;
        return last == 0 || !dataIn(directory).isEmpty() ? directory : retired.resolve(Integer.toString(last));
    }

    private static int freeNumber(Path retired) throws IOException {
        int number = 1;
        while (isPresent(retired.resolve(Integer.toString(number)))) {
            number++;
        }
        return number;
    }

    /** Fails if {@link #retire} cannot rename a directory. */
    private static void refuseMountPoint(Path directory) throws IOException {
        if (!DurableFiles.isDirectory(directory)) {
            return;
        }
        Path real = directory.toRealPath();
        if (!Files.getAttribute(real, "unix:dev").equals(Files.getAttribute(real.resolveSibling("."), "unix:dev"))) {
            throw new IOException(real + " is a mount point, which cannot be renamed. Paddock does not use it:"
                    + " unmount it, or remove that volume from the container");
        }
    }

    /** Each run has its own number, so none replaces the files of another. */
    private static Path freePlace(Path directory) throws IOException {
        Path retired = Files.createDirectories(directory.resolveSibling(RETIRED));
        return retired.resolve(Integer.toString(freeNumber(retired)));
    }

    private static Path setAside(Path directory) throws IOException {
        Path place = freePlace(directory);
        DurableFiles.move(directory, place);
        return place;
    }

    private static void disguise(Path directory) throws IOException {
        for (Path file : dataIn(directory)) {
            DurableFiles.move(file, file.resolveSibling(ZooKeeperFolders.RETIRED_PREFIX + file.getFileName()));
        }
    }

    /** A broken link counts too. */
    private static boolean isPresent(Path path) throws IOException {
        return Files.isSymbolicLink(path) || DurableFiles.exists(path);
    }

    private static List<Path> dataIn(Path directory) throws IOException {
        return entries(directory, NAMES);
    }

    private static List<Path> entries(Path directory, String glob) throws IOException {
        List<Path> found = new ArrayList<>();
        if (DurableFiles.isDirectory(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
                files.forEach(found::add);
            }
        }
        return found;
    }

    /**
     * Removes the empty {@code version-2} that each failed start of a leftover ZooKeeper creates after {@link #retire}.
     * A backup job would succeed with it again.
     */
    public void removeEmptyDirectories() {
        for (Path directory : directories()) {
            try {
                // This runs every second, and the second test finds a missing directory by an exception.
                if (directory.toFile().exists()
                        && Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                        && new Fence(layout).isFinal()
                        && entries(directory, "*").isEmpty()) {
                    Files.delete(directory);
                    LOG.debug("removed the empty {}", directory);
                }
            } catch (IOException changedOrClosed) {
                LOG.debug("cannot remove {}", directory, changedOrClosed);
            }
        }
    }
}
