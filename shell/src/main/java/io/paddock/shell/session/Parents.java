package io.paddock.shell.session;

import io.paddock.provision.tree.ZnodePaths;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;

/** Makes the znodes above a path that are not there. */
public final class Parents {
    private Parents() {}

    /**
     * From the top down, without data; one that somebody else makes meanwhile is as good. Nothing is tried on those that are
     * there: they may be closed to this session.
     *
     * <p>They get the ACL of the znode itself: who may write above a znode can put another in its place. Where that would
     * keep this session from going on below them its own identities may do all there, and without any they are open to all.
     */
    public static void create(ZooKeeper zooKeeper, String path, List<ACL> acl)
            throws KeeperException, InterruptedException {
        Deque<String> missing = new ArrayDeque<>();
        String above = ZnodePaths.parent(path);
        while (!above.equals("/") && zooKeeper.exists(above, false) == null) {
            missing.push(above);
            above = ZnodePaths.parent(above);
        }
        if (missing.isEmpty()) {
            return;
        }
        List<ACL> aclAbove = aclAbove(zooKeeper, missing.peek(), acl);
        for (String parent : missing) {
            createIfMissing(zooKeeper, parent, aclAbove);
        }
    }

    private static List<ACL> aclAbove(ZooKeeper zooKeeper, String path, List<ACL> acl)
            throws KeeperException, InterruptedException {
        List<ACL> open = ZooDefs.Ids.OPEN_ACL_UNSAFE;
        if (acl.equals(open) || isOpenToUs(zooKeeper, path, acl)) {
            return acl;
        }
        List<ACL> withOurs = Stream.concat(acl.stream(), ZooDefs.Ids.CREATOR_ALL_ACL.stream())
                .toList();
        try {
            return isOpenToUs(zooKeeper, path, withOurs) ? withOurs : open;
        } catch (KeeperException.InvalidACLException withoutIdentity) {
            return open;
        }
    }

    /** Tries it in a transaction that is refused in any case, at its last step if not before: there is no such znode. */
    private static boolean isOpenToUs(ZooKeeper zooKeeper, String path, List<ACL> acl)
            throws KeeperException, InterruptedException {
        String below = ZnodePaths.child(path, "x");
        try {
            zooKeeper.multi(List.of(
                    Op.create(path, null, acl, CreateMode.PERSISTENT),
                    Op.create(below, null, acl, CreateMode.PERSISTENT),
                    Op.check(ZnodePaths.child(below, "x"), -1)));
            throw new IllegalStateException("expected no znode below " + below);
        } catch (KeeperException.NoNodeException | KeeperException.NodeExistsException bothCanBeThere) {
            return true;
        } catch (KeeperException.NoAuthException closed) {
            return false;
        }
    }

    private static void createIfMissing(ZooKeeper zooKeeper, String path, List<ACL> acl)
            throws KeeperException, InterruptedException {
        try {
            zooKeeper.create(path, null, acl, CreateMode.PERSISTENT);
        } catch (KeeperException.NodeExistsException alreadyThere) {
            // As good as made.
        }
    }
}
