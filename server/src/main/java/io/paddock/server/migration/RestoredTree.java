package io.paddock.server.migration;

import io.paddock.machine.StateBuilder;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaPaths;
import io.paddock.quota.QuotaTable;
import io.paddock.quota.QuotaText;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeOwner;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.data.StatPersisted;

/**
 * Writes the znodes of a snapshot into an empty state, as if all sessions had ended at the same moment: without
 * ephemerals. Keeps the current configuration of the ensemble. Its memory grows only with the ephemerals and quotas.
 *
 * <p>A snapshot lists the children of a znode together, and after it. When the next group begins, the number of children
 * is known and written to their parent. Not thread-safe.
 */
final class RestoredTree implements SavedSnapshot.Taker {

    private static final List<String> REQUIRED =
            List.of(ZnodePath.ROOT, ZnodePath.ZOOKEEPER, ZnodePath.QUOTA, ZnodePath.CONFIG);

    private final StateBuilder state;
    private final Znode config;
    private final Bytes configData;
    private final long snapshotZxid;
    private final long zxid;
    private final QuotaTable quotas = new QuotaTable();
    private final List<Ephemeral> ephemerals = new ArrayList<>();

    private byte[] lastKey = new byte[0];
    private String parent = ZnodePath.ROOT;
    private int children;
    private boolean hasLostChildren;

    /** An ephemeral of the snapshot, which is not restored. */
    private record Ephemeral(String path, int length) {}

    /**
     * Starts with an empty state.
     *
     * @param config the znode with the configuration of the ensemble
     * @param snapshotZxid the last transaction in the snapshot
     * @param zxid the transaction that restores it
     */
    RestoredTree(StateBuilder state, Znode config, Bytes configData, long snapshotZxid, long zxid) {
        this.state = state;
        this.config = config;
        this.configData = configData;
        this.snapshotZxid = snapshotZxid;
        this.zxid = zxid;
    }

    @Override
    public void take(String path, TreeNode node) throws IOException {
        check(path, node.stat());
        if (ZnodePath.isWithin(path, UploadedFile.ROOT)) {
            return;
        }
        if (!ZnodePath.isRoot(path)) {
            beginGroupOf(path);
            if (ZnodeOwner.kindOf(node.stat().getEphemeralOwner()) == ZnodeOwner.Kind.EPHEMERAL) {
                hasLostChildren = true;
                ephemerals.add(new Ephemeral(path, node.data() == null ? 0 : node.data().length));
                return;
            }
            children++;
        }
        if (path.equals(ZnodePath.CONFIG)) {
            state.add(path, config.stat(), config.acl(), configData);
            return;
        }
        Bytes data = node.data() == null ? Bytes.NULL : Bytes.of(node.data());
        state.add(path, node.statWith(data), Archives.acl(node.acl()), data);
        quotas.note(path);
    }

    private void check(String path, StatPersisted stat) throws IOException {
        if (!ZnodePath.isLegal(path)) {
            throw new IOException("it has a znode with the invalid path '" + path + "'");
        }
        byte[] key = key(path);
        if (Arrays.compareUnsigned(lastKey, key) >= 0) {
            throw new IOException(path + " is not in order");
        }
        lastKey = key;
        for (long used : new long[] {stat.getCzxid(), stat.getMzxid(), stat.getPzxid()}) {
            if (used < 0 || used > snapshotZxid) {
                throw new IOException(path + " is newer than the snapshot");
            }
        }
    }

    /** Returns the key by which the store orders znodes: siblings are together. */
    private static byte[] key(String path) {
        byte[] key = path.getBytes(StandardCharsets.UTF_8);
        int slash = key.length - 1;
        while (key[slash] != '/') {
            slash--;
        }
        key[slash] = 0;
        return key;
    }

    private void beginGroupOf(String path) throws IOException {
        if (!ZnodePath.isChild(path, parent)) {
            endGroup();
            parent = ZnodePath.parentOf(path);
        }
    }

    private void endGroup() throws IOException {
        Znode znode = state.znode(parent);
        if (!znode.exists()) {
            throw new IOException("the parent " + parent + " is missing");
        }
        ZnodeStat stat = znode.stat();
        if (children > 0 || hasLostChildren) {
            state.replace(parent, stat.withChildren(children, hasLostChildren ? zxid : stat.pzxid()));
        }
        children = 0;
        hasLostChildren = false;
    }

    /**
     * Completes the tree.
     *
     * @throws IOException if a znode is missing
     */
    void finish() throws IOException {
        endGroup();
        for (String path : REQUIRED) {
            if (!state.znode(path).exists()) {
                throw new IOException(path + " is missing");
            }
        }
        for (Ephemeral ephemeral : ephemerals) {
            subtractFromQuota(ephemeral);
        }
    }

    /** As when a znode is deleted: only the nearest quota counts it. */
    private void subtractFromQuota(Ephemeral ephemeral) {
        String root = ephemeral.path();
        while (!ZnodePath.isRoot(root) && !quotas.hasLimits(root)) {
            root = ZnodePath.parentOf(root);
        }
        String usage = QuotaPaths.usageOf(root);
        if (ZnodePath.isRoot(root) || !state.znode(usage).exists()) {
            return;
        }
        Bytes data =
                QuotaText.parse(state.data(usage)).plus(-1, -ephemeral.length()).toBytes();
        ZnodeStat stat = state.znode(usage).stat();
        state.replace(usage, stat.withData(data.length(), stat.version(), stat.mzxid(), stat.mtimeMs()), data);
    }
}
