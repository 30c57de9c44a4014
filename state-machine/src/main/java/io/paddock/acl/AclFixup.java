package io.paddock.acl;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/** Turns the ACL that a client sends into the ACL that is stored, as ZooKeeper 3.9.5 does. */
public final class AclFixup {

    private static final AclEntry OPEN_ENTRY = Acl.OPEN.entries().get(0);

    private AclFixup() {}

    /**
     * Returns the ACL to store. Duplicate entries are dropped, and {@code auth} is replaced by the client's {@code
     * identities}.
     *
     * @return {@link Acl#NONE} if the list is invalid: it is empty, a scheme is unknown, an id does not have its
     *     scheme's format, or {@code auth} matches no identity
     */
    public static Acl fixUp(List<AclEntry> given, List<Identity> identities) {
        if (given.size() == 1 && given.get(0).equals(OPEN_ENTRY)) {
            return Acl.OPEN;
        }
        List<AclEntry> entries = new ArrayList<>(given.size());
        for (AclEntry entry : new LinkedHashSet<>(given)) {
            if (isAuth(entry)) {
                if (!expand(entry.permissions(), identities, entries)) {
                    return Acl.NONE;
                }
            } else if (AclScheme.isLegalId(entry.scheme(), entry.id())) {
                entries.add(entry);
            } else {
                return Acl.NONE;
            }
        }
        return new Acl(entries);
    }

    /**
     * Returns the {@link Acl#heapBytes} of the entries that replace {@code auth} in {@link #fixUp}, without making
     * them.
     */
    public static long expansionBytes(List<AclEntry> given, List<Identity> identities) {
        if (!hasAuth(given)) {
            return 0;
        }
        long each = 0;
        for (Identity identity : identities) {
            each += AclScheme.provesIdentity(identity.scheme()) ? Acl.heapBytes(identity.id()) : 0;
        }
        return each * given.stream().filter(AclFixup::isAuth).distinct().count();
    }

    private static boolean hasAuth(List<AclEntry> given) {
        for (int i = 0; i < given.size(); i++) {
            if (isAuth(given.get(i))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAuth(AclEntry entry) {
        return entry.scheme().equals(AclScheme.AUTH);
    }

    private static boolean expand(int permissions, List<Identity> identities, List<AclEntry> entries) {
        boolean isAnybody = false;
        for (Identity identity : identities) {
            if (AclScheme.provesIdentity(identity.scheme())) {
                entries.add(new AclEntry(permissions, identity.scheme(), identity.id()));
                isAnybody = true;
            }
        }
        return isAnybody;
    }
}
