package io.paddock.server.security.rules;

import io.paddock.acl.Permission;
import io.paddock.past.PastQuery;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaPaths;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The grants of one client in one version of the rules. Every way into the server asks this class.
 *
 * <p>A grant covers all descendants, so a recursive request needs one question, about its root. The methods {@code
 * permits...} record each denial, and return true for it in trial mode. The others record nothing. Thread-safe.
 */
public final class ClientAccess {
    /** That of an operator whom the configuration names, and of every client while the rules are off. */
    public static final ClientAccess UNRESTRICTED = new ClientAccess(List.of(), Optional.empty());

    private static final String RECORD = "/" + PastQuery.MARKER;

    private final List<GrantedPaths> granted;
    private final Optional<Denials.OfClient> denials;

    /** A client mostly stays within one subtree, so most requests need no look-up. */
    private volatile GrantedPaths.Subtree lastUsed = GrantedPaths.Subtree.NONE;

    /** @param denials absent if nothing is denied */
    ClientAccess(List<GrantedPaths> granted, Optional<Denials.OfClient> denials) {
        this.granted = List.copyOf(granted);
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

    /** Returns whether no rule applies to the client. */
    public boolean isStranger() {
        return !isUnrestricted() && granted.isEmpty();
    }

    /** Returns the permissions on a znode and its descendants. The path may be invalid. */
    public int grantedOn(String path) {
        if (isUnrestricted()) {
            return Permission.ALL;
        }
        if (isOfRules(path)) {
            return 0;
        }
        int permissions = byRules(path);
        return path.startsWith(ZnodePath.ZOOKEEPER) && isSystemReadable(path)
                ? permissions | Permission.READ
                : permissions;
    }

    /** Returns whether {@link #grantedOn} has one of these permissions. */
    private boolean has(int anyOf, String path) {
        if (isOfRules(path)) {
            return isUnrestricted();
        }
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

    /** Their ACL does not protect these znodes with {@code skipACL}. */
    private static boolean isOfRules(String path) {
        return ZnodePath.isWithin(path, ZnodePath.RULES);
    }

    private int byRules(String path) {
        int permissions = 0;
        for (int i = 0; i < granted.size(); i++) {
            permissions |= granted.get(i).on(path);
        }
        return permissions;
    }

    /** Libraries follow the configuration. */
    private boolean isSystemReadable(String path) {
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
        return finds(path) || isRecordAbove(path);
    }

    /** Provisioning must know whether a source owns one of the ancestors. */
    public boolean isRecordAbove(String path) {
        return path.endsWith(RECORD) && leadsToGrant(ZnodePath.parentOf(path));
    }

    /** Returns whether a listing shows a znode to the client, which may then list it in turn. */
    public boolean finds(String path) {
        return has(Permission.READ, path) || leadsToGrant(path);
    }

    /** Returns whether the client may read a znode and its descendants. */
    public boolean reads(String path) {
        return has(Permission.READ, path);
    }

    /** Returns a test for the names that a listing of a znode shows, or nothing if it shows all. */
    public Optional<Predicate<String>> filterFor(String parent) {
        return !isEnforced() || reads(parent)
                ? Optional.empty()
                : Optional.of(name -> finds(ZnodePath.child(parent, name)));
    }

    /** Returns the last transaction before the client could read a subtree, or 0. It must not see changes up to that one. */
    public long readsSinceZxid(String path) {
        return granted.stream()
                .flatMap(paths -> paths.rules().stream())
                .filter(rule -> isEnforced() && (rule.permissions() & Permission.READ) != 0 && rule.covers(path))
                .mapToLong(Rule::sinceZxid)
                .min()
                .orElse(0);
    }

    /** Returns whether the other access is certain to permit the same. */
    public boolean grantsTheSameAs(ClientAccess other) {
        return granted.size() == other.granted.size()
                && IntStream.range(0, granted.size())
                        .allMatch(at -> granted.get(at).grantsTheSameAs(other.granted.get(at)))
                && isEnforced() == other.isEnforced()
                && isUnrestricted() == other.isUnrestricted();
    }

    /** Decides a request for the names of a znode's children. */
    public boolean permitsChildrenOf(String path) {
        return finds(path) || (path.equals(ZnodePath.ZOOKEEPER) ? permitsAnything() : deny(Permission.READ, path));
    }

    /**
     * Decides a request for the data of a znode that the client does not {@link #reads read}. Under enforced rules, it
     * gets only empty data.
     *
     * <p>Tools read each znode that they list, and most ancestors of a grant are empty, which their stats show anyway. Trial mode
     * does not know that, and reports all of them but the system's own.
     */
    public boolean permitsDataAbove(String path) {
        boolean isUnreported = isEnforced() || isRecordAbove(path) || path.equals(ZnodePath.ZOOKEEPER);
        return (isUnreported && seesStatOf(path))
                || (path.equals(ZnodePath.ZOOKEEPER) ? permitsAnything() : permits(Permission.READ, path));
    }

    /**
     * Returns whether the client sees an ACL without a grant for it, and therefore without its hashes. A client needs the
     * ACL of its root's parent to know whether it may create that root.
     */
    public boolean seesAclOnlyAsAncestor(String path) {
        return (grantedOn(path) & (Permission.READ | Permission.ADMIN)) == 0 && seesStatOf(path);
    }

    /** Records a request that the rules have admitted, but an ACL has not. */
    public void deniedByAcl(int permission, String path) {
        denials.ifPresent(report -> report.addOfAcl(permission, path));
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
        return effectiveOn(ZnodePath.ROOT) == Permission.ALL;
    }

    /** Decides a request that only operators may send. Whether the client is one is checked later. */
    public boolean permitsOperating() {
        return grantedOn(ZnodePath.ROOT) == Permission.ALL || deny(Permission.ALL, ZnodePath.ROOT);
    }

    /** A report must not suggest a rule for what any rule would permit. */
    private boolean deny(int permissions, String path) {
        boolean needsAnyRule =
                isStranger() && (permissions & (Permission.READ | Denials.STAT)) != 0 && path.equals(ZnodePath.CONFIG);
        return needsAnyRule ? permitsAnything() : denials.orElseThrow().add(permissions, path);
    }
}
