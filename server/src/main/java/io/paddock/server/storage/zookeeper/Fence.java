package io.paddock.server.storage.zookeeper;

import io.paddock.raft.DurableFiles;
import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps ZooKeeper from starting, without changing any of its files.
 *
 * <p>A log with the highest zxid and a wrong header fails every start while ZooKeeper loads its data. One file appears
 * atomically, whereas a renamed folder would let ZooKeeper start empty. A server that was past that point cannot join a
 * leader, because folders have the names of the files through which it stores an epoch.
 *
 * <p>A server that has served leaves no {@code version-2} for that log. ZooKeeper 3.6 and later delete the file {@code
 * initialize} next to it at each start, and fail if that is a directory with a file.
 *
 * <p>Such a failed start creates an empty {@code version-2}, which the server removes again. Nothing outside {@code
 * version-2} stops ZooKeeper 3.4 and 3.5, so the operator must confirm that they are disabled.
 */
public record Fence(ZooKeeperFolders folders) {

    private static final String TEXT =
            "Paddock has taken over from this ZooKeeper, whose data is out of date. This file keeps"
                    + " ZooKeeper from starting. Do not delete it: run 'paddock migrate back' instead.\n";

    private static final String UID = "unix:uid";
    private static final int ROOT = 0;

    private Path file() {
        return folders.logs().resolve(DataDirectory.ZOOKEEPER_FENCE);
    }

    private List<Path> epochBlockers() {
        return Stream.of(ZooKeeperFolders.ACCEPTED_EPOCH, ZooKeeperFolders.CURRENT_EPOCH)
                .map(name -> folders.snapshots().resolve(name + ".tmp"))
                .toList();
    }

    /** The one in {@code dataDir} stays if the operator moves the Raft log. */
    private List<Path> outerBlockers() {
        return Stream.of(folders.logs(), folders.snapshots())
                .map(folder -> folder.resolveSibling(DataDirectory.ZOOKEEPER_BLOCKER))
                .distinct()
                .toList();
    }

    public boolean isUp() throws IOException {
        return DurableFiles.exists(file()) || isFinal();
    }

    /** Returns whether {@link #makeFinal} has begun. */
    public boolean isFinal() throws IOException {
        for (Path blocker : outerBlockers()) {
            if (DurableFiles.isDirectory(blocker)) {
                return true;
            }
        }
        return false;
    }

    /** Adds the part that works without ZooKeeper's directories. When this returns, it survives a power loss. */
    void makeFinal() throws IOException {
        for (Path blocker : outerBlockers()) {
            if (!DurableFiles.isDirectory(blocker)) {
                Files.deleteIfExists(blocker);
            }
            Files.createDirectories(blocker);
            if (Files.getAttribute(blocker, UID).equals(ROOT)) {
                // The server's user must be able to roll back.
                for (String id : List.of("unix:gid", UID)) {
                    Object ofParent = Files.getAttribute(blocker.resolveSibling("."), id);
                    Files.setAttribute(blocker, id, ofParent, LinkOption.NOFOLLOW_LINKS);
                }
            }
            DurableFiles.replace(blocker.resolve("paddock"), TEXT.getBytes(StandardCharsets.UTF_8));
            DurableFiles.forceDirectory(blocker.resolveSibling("."));
        }
    }

    /** Returns whether a file in ZooKeeper's folders belongs to the fence. */
    boolean includes(Path path) {
        return path.equals(file()) || epochBlockers().contains(path);
    }

    /** When this returns, the fence survives a power loss. */
    public void raise() throws IOException {
        Files.createDirectories(folders.logs());
        Files.createDirectories(folders.snapshots());
        DurableFiles.replace(file(), TEXT.getBytes(StandardCharsets.UTF_8));
        for (Path blocker : epochBlockers()) {
            if (!DurableFiles.isDirectory(blocker)) {
                Files.deleteIfExists(blocker);
            }
            // ZooKeeper deletes an empty folder when it cleans up.
            Files.createDirectories(blocker.resolve("paddock"));
        }
        DurableFiles.forceDirectory(folders.snapshots());
    }

    /** Lets ZooKeeper start again. */
    public void lift() throws IOException {
        if (!isUp()) {
            return;
        }
        if (isFinal()) {
            raise();
            for (Path blocker : outerBlockers()) {
                DurableFiles.deleteTree(blocker);
                DurableFiles.forceDirectory(blocker.resolveSibling("."));
            }
        }
        for (Path blocker : epochBlockers()) {
            DurableFiles.deleteTree(blocker);
        }
        DurableFiles.forceDirectory(folders.snapshots());
        Files.delete(file());
        DurableFiles.forceDirectory(folders.logs());
    }
}
