package io.paddock.server.admin.operations;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.state.TreeGrants.Grant;
import io.paddock.store.FrozenTree;
import io.paddock.store.Position;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.List;

/**
 * A frozen tree for an operator that the configuration does not name. It gets nothing that ordinary requests would
 * refuse it now. Its grant covers the znodes outside {@code /zookeeper}, and this class checks the others.
 *
 * <p>Not thread-safe.
 */
final class PermittedTree implements FrozenTree {

    private final FrozenTree tree;
    private final List<Identity> identities;
    private final Grant grant;
    private boolean hasHiddenZnode;

    /** @param grant was opened before the tree was frozen, and is closed with it */
    PermittedTree(FrozenTree tree, List<Identity> identities, Grant grant) {
        this.tree = tree;
        this.identities = identities;
        this.grant = grant;
    }

    /** Returns whether the client may still have everything that was read so far. */
    boolean isPermitted() {
        return grant.isCurrent() && !hasHiddenZnode;
    }

    @Override
    public Position position() {
        return tree.position();
    }

    @Override
    public void read(String after, Taker taker) {
        tree.read(after, (path, znode, data) -> {
            // Without the access rules, a restore would open the tree. The request has needed a grant for their hashes.
            if (!ZnodePath.isWithin(path, ZnodePath.ZOOKEEPER)
                    || ZnodePath.isWithin(path, ZnodePath.RULES)
                    || isVisible(znode.acl())) {
                return taker.take(path, znode, data);
            }
            // A restore uses neither of these two.
            hasHiddenZnode |= !path.equals(ZnodePath.CONFIG) && !ZnodePath.isWithin(path, ZnodePath.UPLOAD);
            return taker.take(path, new Znode(znode.stat(), Acl.READ_ONLY, 0), Bytes.EMPTY);
        });
    }

    /** Only a client with the permission a sees the hashes in an ACL. */
    private boolean isVisible(Acl acl) {
        return AccessCheck.allows(acl, Permission.READ, identities)
                && (!acl.hasHashes() || AccessCheck.allows(acl, Permission.ADMIN, identities));
    }

    @Override
    public void close() {
        grant.close();
        tree.close();
    }
}
