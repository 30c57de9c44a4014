package io.paddock.server.security.rules;

import io.paddock.acl.Permission;
import io.paddock.past.PastQuery;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaPaths;
import java.util.List;
import java.util.Optional;

/**
 * The grants of one client in one version of the rules. Every way into the server asks this class.
 *
 * <p>A grant covers all descendants, so a recursive request needs one question, about its root. The methods {@code
 * permits...} record each denial, and return true for it in trial mode. The others record nothing. Thread-safe.
 */
public final class ClientAccess {
    /** That of a super user, and of every client on a server without rules. */
    public static final ClientAccess UNRESTRICTED = new ClientAccess(List.of(), false, Optional.empty());

    private static final String RECORD = "/" + PastQuery.MARKER;

    private final List<GrantedPaths> granted;
    private final boolean isListed;
    private final Optional<Denials.OfClient> denials;

    /** A client mostly stays within one subtree, so most requests need no look-up. */
    private volatile GrantedPaths.Subtree lastUsed = GrantedPaths.Subtree.NONE;

    /**
     * @param isListed whether {@code paddock.operators} lists the client
     * @param denials absent if nothing is denied
     */
    ClientAccess(List<GrantedPaths> granted, boolean isListed, Optional<Denials.OfClient> denials) {
        this.granted = List.copyOf(granted);
        this.isListed = isListed;
        this.denials = denials;
    }

    /** Returns whether no rule needs to be checked. */
    public boolean isUnrestricted() {
        return denials.isEmpty();
    }

    /** Returns whether a request without a grant fails. */
    public boolean isEnforced() {
        return denials.isPresent() && !denials.get().isTrial();
    }

    /** Returns whether no rule applies to the client, and it is no operator that the configuration names. */
    public boolean isStranger() {
        return !isUnrestricted() && granted.isEmpty() && !isListed;
    }

    /** Returns the permissions on a znode and its descendants. The path may be invalid. */
    public int grantedOn(String path) {
        if (isUnrestricted()) {
            return Permission.ALL;
        }
        int permissions = byRules(path);
        return path.startsWith(ZnodePath.ZOOKEEPER) && isSystemReadable(path)
                ? permissions | Permission.READ
                : permissions;
    }

    /** Returns whether {@link #grantedOn} has one of these permissions. */
    private boolean has(int anyOf, String path) {
        if (lastUsed.grants(anyOf, path)) {
            return true;
        }
        for (int i = 0; i < granted.size(); i++) {
            GrantedPaths.Subtree found = granted.get(i).granting(anyOf, path);
            if (found.permissions() != 0) {
                lastUsed = found;
                return true;
            }
        }
        return (grantedOn(path) & anyOf) != 0;
    }

    private int byRules(String path) {
        int permissions = 0;
        for (int i = 0; i < granted.size(); i++) {
            permissions |= granted.get(i).on(path);
        }
        return permissions;
    }

    /** Libraries follow the configuration, and an operator's shell reads the upload of a restore. */
    private boolean isSystemReadable(String path) {
        if (isListed) {
            return ZnodePath.isWithin(path, ZnodePath.ZOOKEEPER);
        }
        if (QuotaPaths.isBelowQuota(path)) {
            return (byRules(path.substring(ZnodePath.QUOTA.length())) & Permission.READ) != 0;
        }
        return !isStranger() && ZnodePath.isWithin(path, ZnodePath.CONFIG);
    }

    /** Like {@link #grantedOn}, but returns all permissions in trial mode. */
    public int effectiveOn(String path) {
        return isEnforced() ? grantedOn(path) : Permission.ALL;
    }

    /** Returns whether a path is the root of one of the client's subtrees, or an ancestor of one. */
    public boolean leadsToGrant(String path) {
        if (path.equals(ZnodePath.ROOT) || path.equals(ZnodePath.ZOOKEEPER) || path.equals(ZnodePath.QUOTA)) {
            return !isStranger();
        }
        String limited = QuotaPaths.isBelowQuota(path) ? path.substring(ZnodePath.QUOTA.length()) : path;
        return granted.stream().anyMatch(paths -> paths.leadsToOne(path) || paths.leadsToOne(limited));
    }

    /** Returns whether the client may learn whether a znode exists, and its stat. */
    public boolean seesStatOf(String path) {
        return has(Permission.READ, path) || leadsToGrant(path) || isRecordAbove(path);
    }

    /** Provisioning must know whether a source owns one of the ancestors. */
    public boolean isRecordAbove(String path) {
        return path.endsWith(RECORD) && leadsToGrant(ZnodePath.parentOf(path));
    }

    /** Returns whether the client may learn the data of one znode, and the names of its children. */
    public boolean seesChildrenOf(String path) {
        return path.equals(ZnodePath.ZOOKEEPER) ? !isStranger() : (grantedOn(path) & Permission.READ) != 0;
    }

    /** Returns whether the other access is certain to permit the same. */
    public boolean grantsTheSameAs(ClientAccess other) {
        return granted.equals(other.granted)
                && isListed == other.isListed
                && isEnforced() == other.isEnforced()
                && isUnrestricted() == other.isUnrestricted();
    }

    /** Decides a request for the data of one znode, or the names of its children. */
    public boolean permitsChildrenOf(String path) {
        return path.equals(ZnodePath.ZOOKEEPER) ? permitsAnything() : permits(Permission.READ, path);
    }

    /** Decides a request that needs one of these permissions on a znode, and perhaps on its descendants. */
    public boolean permits(int anyOf, String path) {
        return has(anyOf, path) || deny(Integer.lowestOneBit(anyOf), path);
    }

    /** Decides a request that shows only whether a znode exists, and its stat. */
    public boolean permitsStatOf(String path) {
        return seesStatOf(path) || (path.equals(ZnodePath.ROOT) ? permitsAnything() : deny(Denials.STAT, path));
    }

    /** Decides a request that every client with a grant may send. */
    public boolean permitsAnything() {
        return !isStranger() || denials.orElseThrow().add(0, "");
    }

    /** Returns whether the rules leave the client in control of the whole tree, as they must for an unlisted operator. */
    public boolean mayBeOperator() {
        return isListed || effectiveOn(ZnodePath.ROOT) == Permission.ALL;
    }

    /** Decides a request that only operators may send. Whether the client is one is checked later. */
    public boolean permitsOperating() {
        return isListed || grantedOn(ZnodePath.ROOT) == Permission.ALL || deny(Permission.ALL, ZnodePath.ROOT);
    }

    /** A report must not suggest a rule for what any rule would permit. */
    private boolean deny(int permissions, String path) {
        boolean needsAnyRule =
                isStranger() && (permissions & (Permission.READ | Denials.STAT)) != 0 && path.equals(ZnodePath.CONFIG);
        return needsAnyRule ? permitsAnything() : denials.orElseThrow().add(permissions, path);
    }
}
