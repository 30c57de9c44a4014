package io.paddock.server.storage.backup;

import io.paddock.tree.ZnodeOwner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;

/**
 * The tree of a ZooKeeper 3.9.5 server, on the heap, while its files are read.
 *
 * <p>ZooKeeper writes a snapshot while the tree changes, so the snapshot may already contain some effects of the
 * transactions that follow. Each method therefore applies only what is missing, and never reverts later changes. Not
 * thread-safe.
 */
final class ZooKeeperTree {
    private static final String ROOT = "/";

    /** Parents come before their children. */
    private final SortedMap<String, TreeNode> nodes = new TreeMap<>();

    private final Map<Long, Set<String>> ephemerals = new HashMap<>();

    /** Returns the tree of a server without any transaction. */
    static ZooKeeperTree ofNewServer() {
        ZooKeeperTree tree = new ZooKeeperTree();
        for (String path : List.of(ROOT, "/zookeeper", "/zookeeper/quota")) {
            tree.restore(path, new TreeNode(new byte[0], Archives.OPEN, new StatPersisted(0, 0, 0, 0, 0, 0, 0, 0, 0)));
        }
        return tree;
    }

    SortedMap<String, TreeNode> nodes() {
        return nodes;
    }

    /** Adds a znode of a snapshot. Its parent must exist, unless it is the root. */
    void restore(String path, TreeNode node) {
        nodes.put(path, node);
        if (!path.equals(ROOT)) {
            TreeNode parent = nodes.get(parentOf(path));
            if (parent == null) {
                throw new IllegalArgumentException("the snapshot has " + path + " before its parent");
            }
            parent.addChildren(1);
        }
        if (isEphemeral(node)) {
            ephemerals
                    .computeIfAbsent(node.stat().getEphemeralOwner(), owner -> new HashSet<>())
                    .add(path);
        }
    }

    /**
     * Replays a create.
     *
     * @param owner the ephemeralOwner of the stat
     * @param parentCversion the number of children ever created in the parent, or -1 if the file does not contain it
     */
    void create(String path, byte[] data, List<ACL> acl, long owner, int parentCversion, long zxid, long timeMs) {
        TreeNode parent = nodes.get(parentOf(path));
        if (parent == null) {
            return;
        }
        StatPersisted parentStat = parent.stat();
        TreeNode existing = nodes.get(path);
        int cversion = parentCversion == -1 && existing == null ? parentStat.getCversion() + 1 : parentCversion;
        if (cversion > parentStat.getCversion()) {
            parentStat.setCversion(cversion);
            parentStat.setPzxid(zxid);
        }
        if (existing != null) {
            existing.setAcl(acl);
            return;
        }
        restore(path, new TreeNode(data, acl, new StatPersisted(zxid, zxid, timeMs, timeMs, 0, 0, 0, owner, zxid)));
    }

    /** Replays a delete. */
    void delete(String path, long zxid) {
        TreeNode parent = nodes.get(parentOf(path));
        if (parent == null) {
            return;
        }
        parent.stat().setPzxid(Math.max(zxid, parent.stat().getPzxid()));
        TreeNode gone = nodes.remove(path);
        if (gone == null) {
            return;
        }
        parent.addChildren(-1);
        if (isEphemeral(gone)) {
            ephemerals
                    .getOrDefault(gone.stat().getEphemeralOwner(), new HashSet<>())
                    .remove(path);
        }
    }

    /** Replays a setData. */
    void setData(String path, byte[] data, int version, long zxid, long timeMs) {
        TreeNode node = nodes.get(path);
        if (node != null) {
            node.setData(data);
            node.stat().setVersion(version);
            node.stat().setMzxid(zxid);
            node.stat().setMtime(timeMs);
        }
    }

    /** Replays a setACL. */
    void setAcl(String path, List<ACL> acl, int version) {
        TreeNode node = nodes.get(path);
        if (node != null) {
            node.setAcl(acl);
            node.stat().setAversion(version);
        }
    }

    /** Closes a session and deletes its ephemerals. */
    void endSession(long session, long zxid) {
        Set<String> paths = ephemerals.remove(session);
        if (paths != null) {
            List.copyOf(paths).forEach(path -> delete(path, zxid));
        }
    }

    /** Closes all sessions. Returns the number of deleted ephemerals. */
    int endSessions(long zxid) {
        int before = nodes.size();
        new ArrayList<>(ephemerals.keySet()).forEach(session -> endSession(session, zxid));
        return before - nodes.size();
    }

    private static boolean isEphemeral(TreeNode node) {
        return ZnodeOwner.kindOf(node.stat().getEphemeralOwner()) == ZnodeOwner.Kind.EPHEMERAL;
    }

    static String parentOf(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? ROOT : path.substring(0, slash);
    }
}
