package io.paddock.shell.session;

import io.paddock.provision.tree.HardQuota;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.ZooKeeper;

/** Reads the hard quotas from the servers. */
final class HardQuotas {
    private HardQuotas() {}

    /**
     * Returns the quotas that a client may read, by its own paths. The nearest one above its chroot has the path "/".
     *
     * @param wanted such paths of the subtrees to look at, with their ancestors
     */
    static Map<String, HardQuota> read(ZooKeeper zooKeeper, Set<String> wanted)
            throws KeeperException, InterruptedException {
        if (!(zooKeeper instanceof SizeCheckingClient client)) {
            return new HashMap<>();
        }
        String chroot = client.serverPath("/").equals("/") ? "" : client.serverPath("/");
        Map<String, HardQuota> quotas = new HashMap<>();
        Deque<String> pending = new ArrayDeque<>(List.of(""));
        boolean hasRules = ServerExtension.hasAccessRules(client);
        while (!pending.isEmpty()) {
            String path = pending.remove();
            boolean isBelow = path.startsWith(chroot + "/");
            String own = isBelow ? path.substring(chroot.length()) : "/";
            if (!wanted.contains(own) || !(isBelow || (chroot + "/").startsWith(path + "/"))) {
                continue;
            }
            if (hasRules && ServerExtension.liesBeyondGrants(client, Quotas.quotaPath(path))) {
                // A tenant may read the quotas of its subtrees, but not list their ancestors.
                pending.addAll(childrenOnTheWay(path, chroot, wanted));
                continue;
            }
            try {
                List<String> names = client.getServerChildren(Quotas.quotaPath(path));
                names.forEach(name -> pending.add(path + "/" + name));
                if (!path.isEmpty() && names.contains(Quotas.limitNode)) {
                    quotas.put(own, of(client, path));
                }
            } catch (KeeperException.NoNodeException | KeeperException.NoAuthException invisible) {
                // Writing does not need access to the quotas.
            }
        }
        return quotas;
    }

    private static List<String> childrenOnTheWay(String path, String chroot, Set<String> wanted) {
        return wanted.stream()
                .map(own -> own.equals("/") ? chroot : chroot + own)
                .filter(full -> full.startsWith(path + "/"))
                .map(full -> full.substring(0, (full + "/").indexOf('/', path.length() + 1)))
                .distinct()
                .toList();
    }

    private static HardQuota of(SizeCheckingClient client, String path) throws KeeperException, InterruptedException {
        return HardQuota.of(
                path, client.getServerData(Quotas.limitPath(path)), client.getServerData(Quotas.statPath(path)));
    }
}
