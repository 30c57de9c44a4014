package io.paddock.shell.command.znode;

import io.paddock.provision.tree.HiddenAcl;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * A change of one identity in any ACL, which leaves the other entries alone. Applying it twice has the effect of once.
 *
 * @param old the identity whose permissions count. A digest user without a hash stands for all its passwords
 * @param keepsOld whether the entries of that identity stay
 * @param added an identity that gets the permissions of the old one, and those in this entry
 */
record AclEdit(Id old, boolean keepsOld, Optional<ACL> added) {
    /** Returns the entries of the old identity, including those that may be, because their hash is hidden. */
    List<ACL> matches(List<ACL> acl) {
        return acl.stream().filter(entry -> isOld(entry) || mayBeOld(entry)).toList();
    }

    private boolean isOld(ACL entry) {
        Id id = entry.getId();
        boolean areDigests = id.getScheme().equals("digest") && old.getScheme().equals("digest");
        return id.equals(old) || (areDigests && id.getId().startsWith(old.getId() + ":"));
    }

    private boolean mayBeOld(ACL entry) {
        return HiddenAcl.hide(List.of(new ACL(entry.getPerms(), old))).contains(entry);
    }

    /** Returns the changed ACL. */
    List<ACL> applyTo(List<ACL> acl) {
        List<ACL> result = new ArrayList<>(acl);
        result.removeIf(entry -> !keepsOld && isOld(entry) && !isAdded(entry));
        if (added.isPresent()) {
            int present = permissions(acl, this::isAdded);
            int wanted = present | added.get().getPerms() | permissions(acl, this::isOld);
            if (wanted != present) {
                result.removeIf(this::isAdded);
                result.add(new ACL(wanted, added.get().getId()));
            }
        }
        return result;
    }

    private boolean isAdded(ACL entry) {
        return added.map(ACL::getId).equals(Optional.of(entry.getId()));
    }

    private static int permissions(List<ACL> acl, Predicate<ACL> isCounted) {
        return acl.stream().filter(isCounted).mapToInt(ACL::getPerms).reduce(0, (one, other) -> one | other);
    }
}
