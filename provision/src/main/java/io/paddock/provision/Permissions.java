package io.paddock.provision;

import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodeKind;
import io.paddock.provision.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * Finds out in advance what the server will allow this session. Used by one thread.
 *
 * <p>Only the server knows the super user, identities by address, SASL or certificate, its ACL schemes and whether it
 * has TTLs. So where an ACL does not settle a question, this class sends a request that fails in any case, and looks
 * at the reason. It asks once for each ACL.
 */
public final class Permissions {
    private static final String PROBE = ".paddock-probe";
    private static final Set<String> LOGINS = Set.of("digest", "sasl", "x509");
    private static final int NO_VERSION = -2;
    /** The length of the ACL entries that one request checks. */
    private static final int ENTRIES_CHARS = 4096;

    private static final List<ACL> OPEN = ZooDefs.Ids.OPEN_ACL_UNSAFE;

    private final Tree tree;
    private final List<Id> identities;
    private final boolean isAssuming;
    private final Map<List<Object>, Code> answers = new HashMap<>();
    private Optional<Boolean> hasAccessRules = Optional.empty();

    private final Set<ACL> validEntries = new HashSet<>();

    /** The znodes that are known to lie within a grant of the access rules. */
    private final Set<String> granted = new HashSet<>();

    /** @param identities the digest identities of the session */
    public Permissions(Tree tree, List<Id> identities) {
        this(tree, identities, false);
    }

    private Permissions(Tree tree, List<Id> identities, boolean isAssuming) {
        this.tree = tree;
        this.identities = List.copyOf(identities);
        this.isAssuming = isAssuming;
    }

    /** Returns the permissions of a user who has all that a plan needs, for a review. Its requests must not be sent. */
    public static Permissions assumed(Tree tree, List<Id> identities) {
        return new Permissions(tree, identities, true);
    }

    static boolean allowsAnyone(List<ACL> acl, int permissions) {
        return grants(acl, permissions, List.of());
    }

    /** An address is no login, and a client with the admin permission can give itself the others. */
    static boolean isReadableWithoutLogin(List<ACL> acl) {
        return acl.stream()
                .filter(entry -> (entry.getPerms() & (Perms.READ | Perms.ADMIN)) != 0)
                .map(entry -> entry.getId().getScheme())
                .anyMatch(scheme -> scheme.equals("world") || scheme.equals("ip"));
    }

    /** Returns whether an identity in the form {@code scheme:id} stands for all clients. */
    static boolean isEverybody(String identity) {
        return identity.equals("world:anyone") || (identity.startsWith("ip:") && identity.endsWith("/0"));
    }

    /** Returns whether all clients may read a znode, or give themselves that permission. */
    public static boolean isReadableByEverybody(List<ACL> acl) {
        return isReadableWithoutLogin(acl.stream()
                .filter(entry -> isEverybody(
                        entry.getId().getScheme() + ":" + entry.getId().getId()))
                .toList());
    }

    static boolean grants(List<ACL> acl, int permissions, List<Id> identities) {
        int granted = 0;
        for (ACL entry : acl) {
            if (entry.getId().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE) || identities.contains(entry.getId())) {
                granted |= entry.getPerms();
            }
        }
        return (granted & permissions) == permissions;
    }

    Tree tree() {
        return tree;
    }

    /** Returns whether the ACL alone shows that this session has all these permissions. */
    boolean isGranted(List<ACL> acl, int permissions) {
        return grants(acl, permissions, identities);
    }

    /** Returns whether this session has one permission on an existing znode, whose ACL is empty if it is unreadable. */
    public boolean allows(FetchedZnode znode, int permission) throws KeeperException, InterruptedException {
        if (isAssuming || isGranted(znode.acl(), permission)) {
            return true;
        }
        String path = znode.path();
        if ((permission == Perms.CREATE || permission == Perms.DELETE) && deniesProbeBelow(path)) {
            // Only the write itself shows whether it is allowed.
            return true;
        }
        String child = ZnodePaths.child(path, PROBE);
        boolean isAclKnown = !znode.acl().isEmpty() && !HiddenAcl.isHidden(znode.acl());
        // ZooKeeper 3.9.5 checks the permission before the version, and before it looks for the child.
        Code answer = ask(List.of("allows", isAclKnown ? znode.acl() : path, permission), () -> switch (permission) {
            case Perms.CREATE -> attempt(List.of(creation(child, OPEN)));
            case Perms.DELETE -> attempt(List.of(Op.delete(child, -1)));
            case Perms.WRITE -> attempt(List.of(Op.setData(path, null, NO_VERSION)));
            default -> attemptAcl(znode);
        });
        return answer != Code.NOAUTH;
    }

    /** Returns whether this session could create, and if asked delete, children of a new znode below an existing one. */
    boolean wouldAllow(List<ACL> acl, int permissions, String existing, String wanted)
            throws KeeperException, InterruptedException {
        if (isAssuming || isGranted(acl, permissions)) {
            return true;
        }
        String parent = probeBelow(existing, wanted);
        String child = ZnodePaths.child(parent, PROBE);
        List<Op> ops = List.of(creation(parent, acl), creation(child, OPEN), Op.delete(child, -1));
        return ask(
                        List.of("would allow", acl, permissions),
                        () -> attempt(permissions == Perms.CREATE ? ops.subList(0, 2) : ops))
                == Code.OK;
    }

    /**
     * Lets the server check ACL entries in groups, because thousands of different ACLs would take minutes one by one.
     * {@link #isValid} still asks for the entries of a group that fails, and for the last few.
     */
    void checkInGroups(Set<ACL> entries, String existing, String wanted) throws KeeperException, InterruptedException {
        List<ACL> group = new ArrayList<>();
        int chars = 0;
        for (ACL entry : entries) {
            group.add(entry);
            chars += AclText.text(List.of(entry)).length();
            if (chars >= ENTRIES_CHARS) {
                if (attempt(List.of(creation(probeBelow(existing, wanted), group))) == Code.OK) {
                    validEntries.addAll(group);
                }
                group = new ArrayList<>();
                chars = 0;
            }
        }
    }

    /** Returns whether the server accepts an ACL for a child of this existing znode. */
    boolean isValid(List<ACL> acl, String existing, String wanted) throws KeeperException, InterruptedException {
        return acl.stream()
                        .allMatch(entry -> entry.getId().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE)
                                || identities.contains(entry.getId())
                                || validEntries.contains(entry))
                || ask(List.of("valid", acl), () -> attempt(List.of(creation(probeBelow(existing, wanted), acl))))
                        != Code.INVALIDACL;
    }

    /** Returns whether {@code auth} in an ACL stands for anything. */
    public boolean hasLogin() throws KeeperException, InterruptedException {
        if (isAssuming || !identities.isEmpty()) {
            return true;
        }
        Code answer = ask(List.of("login"), () -> {
            if (deniesProbeBelow("/")) {
                boolean hasUser = tree.whoAmI().stream().anyMatch(known -> LOGINS.contains(known.getAuthScheme()));
                return hasUser ? Code.OK : Code.INVALIDACL;
            }
            return attempt(List.of(creation("/" + PROBE, ZooDefs.Ids.CREATOR_ALL_ACL)));
        });
        return answer != Code.INVALIDACL;
    }

    /** Returns whether the server creates znodes of this kind. */
    boolean supports(ZnodeKind kind) throws KeeperException, InterruptedException {
        if (kind.isPersistent()) {
            return true;
        }
        if (deniesProbeBelow("/")) {
            return !kind.mode().isTTL() || "true".equals(tree.features().get("ttl"));
        }
        Code answer = ask(
                List.of("supports", kind.mode()), () -> attempt(List.of(kind.create("/" + PROBE, Content.NULL, OPEN))));
        return answer != Code.UNIMPLEMENTED && answer != Code.MARSHALLINGERROR;
    }

    private static Op creation(String path, List<ACL> acl) {
        return ZnodeKind.PERSISTENT.create(path, Content.NULL, acl);
    }

    private Code ask(List<Object> question, Attempt attempt) throws KeeperException, InterruptedException {
        if (!answers.containsKey(question)) {
            answers.put(question, attempt.run());
        }
        return answers.get(question);
    }

    /** Returns the first error of these operations in a transaction that ends with two contradictory checks. */
    private Code attempt(List<Op> ops) throws KeeperException, InterruptedException {
        List<Op> failing = new ArrayList<>(ops);
        failing.addAll(List.of(Op.check("/", 0), Op.check("/", 1)));
        try {
            tree.multi(failing);
        } catch (KeeperException.UnimplementedException | KeeperException.MarshallingErrorException e) {
            return e.code();
        } catch (KeeperException e) {
            if (e.getResults() == null) {
                throw e;
            }
            boolean hasFailed = e.getResults().stream()
                    .limit(ops.size())
                    .anyMatch(result -> result instanceof OpResult.ErrorResult error && error.getErr() != 0);
            return hasFailed ? e.code() : Code.OK;
        }
        throw new IllegalStateException("expected the root to have one version, but it has two");
    }

    /** Returns whether the server's access rules deny a probe below a znode, as they do next to a tenant's root. */
    private boolean deniesProbeBelow(String path) throws KeeperException, InterruptedException {
        if (hasAccessRules.isEmpty()) {
            hasAccessRules = Optional.of(tree.hasAccessRules());
        }
        if (!hasAccessRules.get() || ZnodePaths.innermost(granted, path).isPresent()) {
            return false;
        }
        boolean isDenied = tree.liesBeyondGrants(tree.serverPath(path));
        if (!isDenied) {
            granted.add(path);
        }
        return isDenied;
    }

    /** Returns a missing child of {@code existing} that may be probed: if need be, the one on the way to {@code wanted}. */
    private String probeBelow(String existing, String wanted) throws KeeperException, InterruptedException {
        if (existing.equals(wanted) || !deniesProbeBelow(existing)) {
            return ZnodePaths.child(existing, PROBE);
        }
        return wanted.substring(0, (wanted + "/").indexOf('/', existing.length() + 1));
    }

    private Code attemptAcl(FetchedZnode znode) throws KeeperException, InterruptedException {
        try {
            tree.setACL(znode.path(), znode.acl(), NO_VERSION);
            return Code.OK;
        } catch (KeeperException.BadVersionException
                | KeeperException.NoAuthException
                | KeeperException.InvalidACLException e) {
            return e.code();
        }
    }

    private interface Attempt {
        Code run() throws KeeperException, InterruptedException;
    }
}
