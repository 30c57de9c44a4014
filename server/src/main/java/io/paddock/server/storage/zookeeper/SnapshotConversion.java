package io.paddock.server.storage.zookeeper;

import io.paddock.acl.Acl;
import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.BackupWriter;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.backupfile.ReadingRules;
import io.paddock.backupfile.ZooKeeperSnapshot;
import io.paddock.machine.StateBuilder;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaPaths;
import io.paddock.server.process.Printable;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.NoRoomException;
import io.paddock.server.storage.ScratchDirectory;
import io.paddock.server.storage.backup.TreePart;
import io.paddock.server.storage.backup.TreeRecords;
import io.paddock.store.FrozenTree;
import io.paddock.store.StateStore;
import io.paddock.store.StoreSettings;
import io.paddock.store.WriteBehindStore;
import io.paddock.tree.ZnodeOwner;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.data.StatPersisted;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts one file between Paddock's backup format and ZooKeeper's snapshot format, inside a running server. Sessions and
 * ephemerals are left out, because a restore ends all sessions. Only distinct ACLs and quotas stay on the heap. Owned by
 * one thread.
 */
public final class SnapshotConversion {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotConversion.class);
    private static final int OBJECT_BYTES = 160;
    private static final long CACHE_BYTES = 2 << 20;
    private static final int OPEN_FILES_MAX = 32;

    private final ScratchDirectory scratch;
    private final long heapBytesMax;
    private long heapBytes;

    /** @param heapBytesMax the limit for ACLs and quotas, beyond which a {@link NoRoomException} ends the conversion */
    public SnapshotConversion(ScratchDirectory scratch, long heapBytesMax) {
        this.scratch = scratch;
        this.heapBytesMax = heapBytesMax;
    }

    /** Verifies a backup, and returns a new file with ZooKeeper's snapshot of its tree. */
    public Path toSnapshot(Path backup) throws IOException {
        ZooKeeperSnapshot snapshot = new ZooKeeperSnapshot();
        try {
            snapshot.addZxid(readLasting(backup, znode -> {
                if (snapshot.addAcl(znode.acl())) {
                    hold(OBJECT_BYTES + TreeRecords.aclOf(znode).heapBytes());
                }
            }));
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
        Path target = scratch.resolve("converted");
        snapshot.write(scratch.create(target), Map.of(), taker -> readLasting(backup, taker::take));
        return target;
    }

    /** Returns the zxid of the backup. */
    private static long readLasting(Path backup, BackupReader.Taker taker) throws IOException {
        try (InputStream in = Files.newInputStream(backup);
                BackupReader reader = new BackupReader(in, ReadingRules.ANY_SIZE)) {
            reader.requireCount(reader.read(znode -> {
                if (!znode.isEphemeral() && !ZnodePath.isWithin(znode.path(), ZnodePath.UPLOAD)) {
                    taker.take(znode);
                }
            }));
            return reader.number("zxid");
        }
    }

    private void hold(long bytes) {
        heapBytes += bytes;
        if (heapBytes > heapBytesMax) {
            throw new UncheckedIOException(new NoRoomException(
                    "its distinct ACLs and its quotas take more than " + heapBytesMax + " bytes; raise the heap"));
        }
    }

    /**
     * Returns a backup with the tree of a snapshot, or the file itself if it is a backup. The same file always gives the
     * same bytes.
     *
     * @param fieldBytesMax the limit for the path and for the data of a znode
     * @throws InvalidBackupException if the snapshot is corrupt or incomplete
     */
    public Path toBackup(Path file, int fieldBytesMax) throws IOException {
        if (isBackup(file)) {
            return file;
        }
        // ZooKeeper lists siblings in any order, and the store sorts them.
        Path sorted = scratch.resolve("store");
        Path target = scratch.resolve("converted");
        StoreSettings settings = StoreSettings.forHeap(heapBytesMax)
                .withCaches(CACHE_BYTES, CACHE_BYTES)
                .withOpenFiles(OPEN_FILES_MAX);
        try (StateStore store =
                WriteBehindStore.open(sorted, settings, cause -> LOG.debug("cannot sort a snapshot", cause))) {
            LastingZnodes znodes = new LastingZnodes(new StateBuilder(store, 1, 1));
            SnapshotReader.read(file, znodes, fieldBytesMax, this::hold);
            znodes.finish();
            save(store, target);
        } catch (SnapshotReader.UnusableException unusable) {
            String reason = String.valueOf(unusable.getMessage());
            throw InvalidBackupException.impossible(
                    reason.startsWith(BinaryInputArchive.UNREASONBLE_LENGTH)
                            ? "it is corrupt, or has a value above jute.maxbuffer=" + fieldBytesMax + " (" + reason
                                    + ")"
                            : reason);
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
        DataDirectory.delete(sorted);
        return target;
    }

    private static boolean isBackup(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            new BackupReader(in, ReadingRules.ANY_SIZE).close();
            return true;
        } catch (InvalidBackupException other) {
            return false;
        }
    }

    private void save(StateStore store, Path target) throws IOException {
        try (FrozenTree tree = store.freeze();
                OutputStream out = scratch.create(target)) {
            BackupWriter writer = new BackupWriter(out, TreePart.description(tree.position(), "ZooKeeper"));
            for (TreePart part = TreePart.read(tree, "");
                    part.records().length() > 0;
                    part = TreePart.read(tree, part.last())) {
                writer.add(part.records().array());
            }
            writer.finish();
        }
    }

    /** Checks the znodes of a snapshot, and stores those that outlast their sessions. */
    private final class LastingZnodes implements SnapshotSink {
        private final StateBuilder state;
        private final StoredTree tree;
        private long zxid;
        private long timeMs;
        private long withoutAcl;
        private String lastWithoutAcl = "";

        LastingZnodes(StateBuilder state) {
            this.state = state;
            this.tree = new StoredTree(state);
        }

        @Override
        public void openSession(long id, int timeoutMs) {}

        @Override
        public void restore(String path, byte[] data, Acl acl, StatPersisted stat) {
            if (!ZnodePath.isLegal(path) || state.znode(path).exists()) {
                throw new IllegalArgumentException("it has an invalid or repeated path");
            }
            try {
                scratch.count(OBJECT_BYTES + acl.heapBytes() + path.length() + (data == null ? 0 : data.length));
            } catch (IOException full) {
                throw new UncheckedIOException(full);
            }
            if (QuotaPaths.isBelowQuota(path)) {
                hold(OBJECT_BYTES + (long) path.length() * Character.BYTES);
            }
            // ZooKeeper writes while the tree changes, so znodes may be newer than the zxid that it states.
            zxid = Math.max(Math.max(zxid, stat.getCzxid()), Math.max(stat.getMzxid(), stat.getPzxid()));
            timeMs = Math.max(timeMs, stat.getMtime());
            if (ZnodeOwner.kindOf(stat.getEphemeralOwner()) != ZnodeOwner.Kind.EPHEMERAL) {
                tree.restore(path, data, acl, stat);
            }
        }

        @Override
        public void lacksAcl(String path) {
            withoutAcl++;
            lastWithoutAcl = path;
        }

        void finish() throws InvalidBackupException {
            if (!state.znode(ZnodePath.QUOTA).exists()) {
                throw InvalidBackupException.impossible(ZnodePath.QUOTA, "is missing");
            }
            if (withoutAcl > 0) {
                LOG.warn(
                        "the uploaded snapshot lacks the ACL of {} znodes, such as {}"
                                + ". Only the super user has access to them. Set their ACLs, or restore another snapshot",
                        withoutAcl,
                        Printable.of(lastWithoutAcl));
            }
            tree.endSnapshot();
            tree.complete();
            state.finish(zxid, timeMs);
        }
    }
}
