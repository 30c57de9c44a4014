package io.paddock.server.admin.past;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import io.paddock.past.Moment;
import io.paddock.past.PastStatus;
import java.util.List;

/**
 * The permissions of an operator in the past. A client that is an operator because the tree is open today must not get
 * the protected znodes of yesterday.
 *
 * @param horizonMs it sees no change before this time, and no state that had ended by then
 */
record Viewer(List<Identity> identities, boolean seesEverything, long horizonMs) {
    static final Viewer UNRESTRICTED = new Viewer(List.of(), true, Long.MIN_VALUE);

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

    String reach() {
        return "the past of this server reaches back only to " + Moment.ofTime(horizonMs) + " (paddock.pastHours)";
    }

    /** Fails unless a state that has lasted until this time may be shown. */
    void requireReach(long timeMs) {
        if (timeMs < horizonMs) {
            throw new QueryRejectedException(PastStatus.State.OUT_OF_REACH, reach() + "; use a backup");
        }
    }
}
