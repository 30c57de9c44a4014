package io.paddock.server.admin.past;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.past.PastStatus;
import java.util.List;

/**
 * The permissions of an operator in the past. A client that is an operator because the tree is open today must not get
 * the protected znodes of yesterday.
 */
record Viewer(List<Identity> identities, boolean seesEverything) {
    static final Viewer UNRESTRICTED = new Viewer(List.of(), true);

    /** Returns whether it may read the data and the whole ACL. */
    boolean sees(Acl acl) {
        return seesEverything
                || (AccessCheck.allows(acl, Permission.READ, identities)
                        && (!acl.hasHashes() || AccessCheck.allows(acl, Permission.ADMIN, identities)));
    }

    void require(Acl acl) {
        if (!sees(acl)) {
            throw new QueryRejectedException(
                    PastStatus.State.FORBIDDEN,
                    "an ACL has protected a part of this subtree; authenticate as its owner or as the super user");
        }
    }
}
