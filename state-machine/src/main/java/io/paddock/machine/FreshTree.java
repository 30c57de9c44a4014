package io.paddock.machine;

import io.paddock.acl.Acl;
import io.paddock.path.ZnodePath;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeOwner;
import io.paddock.tree.ZnodeStat;

/** The tree of a new ensemble, with the same stats as in ZooKeeper 3.9.5. */
final class FreshTree {

    private FreshTree() {}

    static void create(Overlay overlay) {
        create(overlay, ZnodePath.ROOT, stat(0, 1), Acl.OPEN);
        create(overlay, ZnodePath.ZOOKEEPER, stat(0, 2), Acl.OPEN);
        create(overlay, ZnodePath.QUOTA, stat(0, 0), Acl.OPEN);
        create(overlay, ZnodePath.CONFIG, stat(-1, 0), Acl.READ_ONLY);
    }

    private static void create(Overlay overlay, String path, ZnodeStat stat, Acl acl) {
        overlay.create(overlay.find(path), stat, acl, Bytes.EMPTY);
    }

    private static ZnodeStat stat(int aversion, int numChildren) {
        return new ZnodeStat(0, 0, 0, 0, 0, 0, 0, aversion, ZnodeOwner.PERSISTENT, 0, numChildren);
    }
}
