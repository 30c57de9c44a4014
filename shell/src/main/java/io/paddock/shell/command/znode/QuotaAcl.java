package io.paddock.shell.command.znode;

import io.paddock.provision.tree.AclText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/** The ACL of a quota's znodes: whoever may create quotas may change them, and everybody may read them. */
final class QuotaAcl {
    private static final int CHANGE = Perms.CREATE | Perms.WRITE | Perms.DELETE;
    private static final String HIDDEN_HASH = ":x";

    private QuotaAcl() {}

    /** Derives it from that of {@code /zookeeper/quota}. */
    static List<ACL> forNewZnodes(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
        List<ACL> acl = new ArrayList<>();
        for (ACL entry : ofAllQuotas(zooKeeper)) {
            boolean mayCreate = (entry.getPerms() & Perms.CREATE) != 0;
            if (!isHidden(entry)) {
                acl.add(new ACL(entry.getPerms() | (mayCreate ? CHANGE : 0), entry.getId()));
            } else if (mayCreate && isAuthenticated(zooKeeper)) {
                acl.add(new ACL(CHANGE | Perms.READ, Ids.AUTH_IDS));
            }
        }
        if (!allowsEverybody(acl, Perms.READ)) {
            acl.addAll(Ids.READ_ACL_UNSAFE);
        }
        return acl.stream().distinct().collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns the other users who may create quotas, but whom {@link #forNewZnodes} cannot name. */
    static List<String> leftOut(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
        List<ACL> acl = ofAllQuotas(zooKeeper);
        List<String> users = acl.stream()
                .filter(entry -> isHidden(entry) && (entry.getPerms() & Perms.CREATE) != 0)
                .map(entry -> entry.getId().getId().replaceFirst(HIDDEN_HASH + "$", ""))
                .collect(Collectors.toCollection(ArrayList::new));
        if (users.isEmpty() || allowsEverybody(acl, Perms.CREATE)) {
            return List.of();
        }
        List<ClientInfo> identities = zooKeeper.whoAmI();
        if (identities == null) {
            return List.of();
        }
        identities.forEach(own -> users.remove(own.getUser()));
        return users.stream()
                .map(user -> AclText.identity(new Id("digest", user)).replaceFirst("^digest:", ""))
                .toList();
    }

    /** Without the permission ADMIN, the hashes are hidden, so only this session's own can be named. */
    private static boolean isHidden(ACL entry) {
        return entry.getId().getScheme().equals("digest")
                && entry.getId().getId().endsWith(HIDDEN_HASH);
    }

    /** Returns whether everybody may change the limits of a subtree, but not create quotas. */
    static boolean isLeftOpen(ZooKeeper zooKeeper, String path) throws KeeperException, InterruptedException {
        return !allowsEverybody(ofAllQuotas(zooKeeper), Perms.CREATE)
                && allowsEverybody(zooKeeper.getACL(Quotas.limitPath(path), new Stat()), Perms.WRITE);
    }

    private static List<ACL> ofAllQuotas(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
        try {
            return zooKeeper.getACL(Quotas.quotaZookeeper, new Stat());
        } catch (KeeperException.NoNodeException belowChroot) {
            return Ids.OPEN_ACL_UNSAFE;
        } catch (KeeperException.NoAuthException unreadable) {
            return isAuthenticated(zooKeeper) ? Ids.CREATOR_ALL_ACL : Ids.OPEN_ACL_UNSAFE;
        }
    }

    /** The server rejects the scheme {@code auth} for other sessions. Before ZooKeeper 3.7, it lists no identities. */
    private static boolean isAuthenticated(ZooKeeper zooKeeper) throws InterruptedException {
        List<ClientInfo> identities = zooKeeper.whoAmI();
        return identities == null
                || identities.stream()
                        .anyMatch(identity -> !identity.getAuthScheme().equals("ip"));
    }

    private static boolean allowsEverybody(List<ACL> acl, int permission) {
        return acl.stream()
                .anyMatch(entry -> entry.getId().equals(Ids.ANYONE_ID_UNSAFE) && (entry.getPerms() & permission) != 0);
    }
}
