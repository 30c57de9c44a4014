package io.paddock.server.storage.zookeeper;

import io.paddock.acl.AclEntry;
import io.paddock.backupfile.SavedStat;
import io.paddock.backupfile.SavedZnode;
import io.paddock.backupfile.ZooKeeperSnapshot;
import io.paddock.path.ZnodePath;
import io.paddock.raft.DurableFiles;
import io.paddock.server.storage.PrivateFiles;
import io.paddock.server.storage.backup.TreeRecords;
import io.paddock.session.SessionTable;
import io.paddock.store.FrozenTree;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeOwner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Replaces the files of a ZooKeeper server that is behind its {@link Fence}. Every step can be repeated. */
public record ZooKeeperExport(ZooKeeperFolders folders) {

    /** The folder next to {@code version-2} that keeps the replaced files. */
    public static final String KEPT = "zookeeper-before-paddock";

    /** Deletes the files that an earlier export has replaced. */
    public void forgetKept() throws IOException {
        DurableFiles.deleteTree(folders.snapshots().resolveSibling(KEPT));
        DurableFiles.deleteTree(folders.logs().resolveSibling(KEPT));
    }

    /** Moves ZooKeeper's files away. A leader with its old log would send it to followers as if nothing lay in between. */
    public void setOldFilesAside() throws IOException {
        Fence fence = new Fence(folders);
        for (Path folder : List.of(folders.snapshots(), folders.logs())) {
            Path kept = folder.resolveSibling(KEPT);
            PrivateFiles.createFolders(kept);
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.filter(file -> !fence.includes(file)).toList()) {
                    Files.move(file, kept.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            DurableFiles.forceDirectory(kept);
            DurableFiles.forceDirectory(folder);
        }
    }

    /**
     * Writes the state as a snapshot at {@code zxid}, whose epoch becomes the current one, and reads it back.
     *
     * @param unknown znodes of these kinds become persistent
     */
    public void write(
            FrozenTree tree, SessionTable sessions, long zxid, long acceptedEpoch, Set<ZnodeOwner.Kind> unknown)
            throws IOException {
        Path file = folders.snapshots().resolve("snapshot." + Long.toHexString(zxid));
        writeSnapshot(file, tree, sessions, unknown);
        DurableFiles.force(file);
        SnapshotReader.read(file, new Inventory());
        writeNumber(ZooKeeperFolders.CURRENT_EPOCH, zxid >>> Integer.SIZE);
        writeNumber(ZooKeeperFolders.ACCEPTED_EPOCH, acceptedEpoch);
    }

    /** Writes only the snapshot, to any file and without an fsync. */
    public static void writeSnapshot(Path file, FrozenTree tree, SessionTable sessions, Set<ZnodeOwner.Kind> unknown)
            throws IOException {
        ZooKeeperSnapshot snapshot = new ZooKeeperSnapshot();
        tree.readAcls("", (path, acl) -> {
            snapshot.addAcl(TreeRecords.saved(acl));
            return true;
        });
        Map<Long, Integer> timeoutsMs = new TreeMap<>();
        sessions.forEach(session -> timeoutsMs.put(session.id(), session.isEnding() ? 1 : session.timeoutMs()));
        Files.deleteIfExists(file);
        snapshot.write(
                Channels.newOutputStream(PrivateFiles.create(file)),
                timeoutsMs,
                taker -> pass(
                        tree,
                        znode -> taker.take(
                                unknown.contains(ZnodeOwner.kindOf(znode.stat().owner()))
                                        ? persistent(znode)
                                        : znode)));
    }

    /** Makes every later leader that this server helps to elect begin a higher epoch. */
    public void raiseAcceptedEpoch(long epoch) throws IOException {
        writeNumber(ZooKeeperFolders.ACCEPTED_EPOCH, Math.max(epoch, folders.epochIn(ZooKeeperFolders.ACCEPTED_EPOCH)));
    }

    private static void pass(FrozenTree tree, ZooKeeperSnapshot.Taker taker) throws IOException {
        try {
            tree.read("", (path, znode, data) -> {
                try {
                    if (!ZnodePath.isWithin(path, ZnodePath.UPLOAD)) {
                        taker.take(TreeRecords.saved(path, znode, data));
                    }
                    return true;
                } catch (IOException failed) {
                    throw new UncheckedIOException(failed);
                }
            });
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private static SavedZnode persistent(SavedZnode znode) {
        SavedStat old = znode.stat();
        SavedStat stat = new SavedStat(
                old.czxid(),
                old.mzxid(),
                old.ctimeMs(),
                old.mtimeMs(),
                old.version(),
                old.childCreates(),
                old.aversion(),
                ZnodeOwner.PERSISTENT,
                old.pzxid());
        return new SavedZnode(znode.path(), znode.data(), stat, znode.acl());
    }

    private void writeNumber(String name, long number) throws IOException {
        Path file = folders.snapshots().resolve(name);
        // The usual temporary name is a part of the fence.
        Path draft = file.resolveSibling(name + ".draft");
        Files.writeString(draft, Long.toString(number));
        DurableFiles.force(draft);
        DurableFiles.move(draft, file);
    }

    /**
     * The demands of a tree on the ZooKeeper that loads it.
     *
     * @param bytes the length of all paths and data
     * @param longestBytes the longest field of a znode: its data, its path or an id in its ACL
     * @param ttlPath the path of a TTL znode; empty if there is none
     */
    public record Size(long znodes, long bytes, String longestPath, int longestBytes, String ttlPath) {

        /** Reads the whole tree. */
        public static Size of(FrozenTree tree) {
            AtomicReference<Size> size = new AtomicReference<>(new Size(0, 0, ZnodePath.ROOT, 0, ""));
            tree.read("", (path, znode, data) -> {
                if (!ZnodePath.isWithin(path, ZnodePath.UPLOAD)) {
                    size.set(size.get().with(path, data.length(), znode));
                }
                return true;
            });
            return size.get();
        }

        private Size with(String path, int dataBytes, Znode znode) {
            int pathBytes = path.getBytes(StandardCharsets.UTF_8).length;
            int longest = Math.max(pathBytes, dataBytes);
            for (AclEntry entry : znode.acl().entries()) {
                longest = Math.max(longest, entry.id().getBytes(StandardCharsets.UTF_8).length);
            }
            return new Size(
                    znodes + 1,
                    bytes + pathBytes + dataBytes,
                    longest > longestBytes ? path : longestPath,
                    Math.max(longest, longestBytes),
                    ZnodeOwner.kindOf(znode.stat().owner()) == ZnodeOwner.Kind.TTL ? path : ttlPath);
        }
    }
}
