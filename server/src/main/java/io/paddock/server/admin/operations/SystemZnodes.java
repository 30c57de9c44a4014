package io.paddock.server.admin.operations;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.Identity;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.store.FrozenTree;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The znodes from {@code /zookeeper} down that a restore replaces, such as quotas. Thread-safe; may wait for the disk. */
public record SystemZnodes(PublishedState state) {

    /** Returns whether a client has all permissions on them. */
    public boolean areOpenTo(List<Identity> identities) {
        AtomicBoolean isOpen = new AtomicBoolean(
                permits(ZnodePath.ZOOKEEPER, state.znode(ZnodePath.ZOOKEEPER).acl(), identities));
        try (FrozenTree tree = state.read(store -> store.freeze())) {
            // The store orders znodes by the path of their parent.
            tree.readAcls(ZnodePath.ZOOKEEPER + "/", (path, acl) -> {
                isOpen.compareAndSet(true, permits(path, acl, identities));
                return isOpen.get() && path.startsWith(ZnodePath.ZOOKEEPER);
            });
        }
        return isOpen.get();
    }

    private static boolean permits(String path, Acl acl, List<Identity> identities) {
        boolean isReplaced = ZnodePath.isWithin(path, ZnodePath.ZOOKEEPER)
                && !path.equals(ZnodePath.CONFIG)
                && !ZnodePath.isWithin(path, ZnodePath.RULES)
                && !ZnodePath.isWithin(path, ZnodePath.UPLOAD);
        // RestoreCoordinator decides about the client limits.
        boolean isOfLimits =
                (path.equals(OperatorPaths.ROOT) || path.equals(ZnodePath.CLIENT_LIMITS)) && acl.equals(Acl.READ_ONLY);
        return !isReplaced || isOfLimits || AccessCheck.allowsEverything(acl, identities);
    }
}
