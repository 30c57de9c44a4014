package io.paddock.server.storage.backup;

import io.paddock.backupfile.BackupReader;
import io.paddock.backupfile.InvalidBackupException;
import io.paddock.backupfile.ReadingRules;
import io.paddock.backupfile.SavedZnode;
import io.paddock.backupfile.ZnodeSequence;
import io.paddock.machine.StateBuilder;
import io.paddock.path.ZnodePath;
import io.paddock.store.Position;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.util.List;

/**
 * Restores an upload as earlier releases do for the same log entry, so the resulting state must not change. Beyond the
 * limits in {@link UploadNeeds}, their caches decide whether they find a parent. This keeps that defect, because a server
 * that replays such an entry must not restore what the others have refused. Later formats use {@link PreparedTree}.
 *
 * <p>Not thread-safe.
 */
public final class RestoreOfFormat3 {

    /** The first zxid that format 3 cannot read. */
    static final long ZXID_BOUND = 1_000_000_000_000_000_000L;

    private static final ReadingRules RULES = new ReadingRules(Integer.MAX_VALUE, 64 << 20, false);
    private static final int TERM_SHIFT = 32;
    private static final List<String> REQUIRED =
            List.of(ZnodePath.ROOT, ZnodePath.ZOOKEEPER, ZnodePath.QUOTA, ZnodePath.CONFIG);

    private final StateBuilder state;
    private final CurrentTree current;
    private final long zxid;
    private final QuotaUsage usage;
    private String parent = ZnodePath.ROOT;
    private int children;
    private boolean hasLostChildren;
    private boolean hasEphemerals;

    private RestoreOfFormat3(StateBuilder state, CurrentTree current, long zxid) {
        this.state = state;
        this.current = current;
        this.zxid = zxid;
        this.usage = new QuotaUsage(state);
    }

    /**
     * Writes the uploaded tree into an empty state.
     *
     * @param current the tree that contains the upload
     * @param position the position of {@code current}
     * @param next the empty state, at the same position
     * @throws IOException if the upload is corrupt or missing; then {@code next} is useless
     */
    public static void build(CurrentTree current, Position position, StateBuilder next) throws IOException {
        RestoreOfFormat3 tree;
        try (BackupReader backup = new BackupReader(new UploadedFile(current), RULES)) {
            long saved = backup.number("zxid");
            tree = new RestoreOfFormat3(next, current, zxidAfter(position, saved));
            ZnodeSequence sequence = new ZnodeSequence(saved, ZnodePath::isLegal);
            backup.read(znode -> {
                sequence.take(znode);
                tree.add(znode);
            });
        }
        tree.finish();
        next.finish(tree.zxid, position.timeMs());
    }

    private static long zxidAfter(Position current, long saved) throws InvalidBackupException {
        if (saved >= ZXID_BOUND) {
            throw InvalidBackupException.impossible("its zxid is too high");
        }
        return (saved > current.zxid() ? ((saved >>> TERM_SHIFT) + 1) << TERM_SHIFT : current.zxid()) + 1;
    }

    private void add(SavedZnode znode) throws InvalidBackupException {
        String path = znode.path();
        if (ZnodePath.isWithin(path, ZnodePath.UPLOAD)) {
            return;
        }
        if (!ZnodePath.isRoot(path)) {
            if (!ZnodePath.isChild(path, parent)) {
                endGroup();
                parent = ZnodePath.parentOf(path);
            }
            if (znode.isEphemeral()) {
                hasLostChildren = true;
                hasEphemerals = true;
                return;
            }
            children++;
        }
        if (path.equals(ZnodePath.CONFIG)) {
            Znode config = current.znode(path);
            state.add(path, config.stat(), config.acl(), current.data(path));
            return;
        }
        Bytes data = TreeRecords.dataOf(znode);
        state.add(path, TreeRecords.statOf(znode, data), TreeRecords.aclOf(znode), data);
        usage.note(path);
    }

    private void endGroup() throws InvalidBackupException {
        Znode znode = state.znode(parent);
        if (!znode.exists()) {
            throw InvalidBackupException.impossible(parent, "has children, but is missing");
        }
        if (children > 0 || hasLostChildren) {
            ZnodeStat stat = znode.stat();
            state.replace(parent, stat.withChildren(children, hasLostChildren ? zxid : stat.pzxid()));
        }
        children = 0;
        hasLostChildren = false;
    }

    private void finish() throws IOException {
        endGroup();
        for (String path : REQUIRED) {
            if (!state.znode(path).exists()) {
                throw InvalidBackupException.impossible(path, "is missing");
            }
        }
        if (hasEphemerals && usage.hasQuotas()) {
            try (BackupReader backup = new BackupReader(new UploadedFile(current), RULES)) {
                backup.read(znode -> {
                    if (znode.isEphemeral() && !ZnodePath.isWithin(znode.path(), ZnodePath.UPLOAD)) {
                        usage.subtract(znode.path(), znode.length());
                    }
                });
            }
        }
    }
}
