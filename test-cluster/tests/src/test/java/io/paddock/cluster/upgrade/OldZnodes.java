package io.paddock.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * Different kinds of znodes that an earlier release has stored.
 *
 * @param lines the path, value, stat and ACL of each, as that release reported them
 */
record OldZnodes(List<String> lines) {
    private static final String ROOT = "/old";
    private static final int SESSION_TIMEOUT_MS = 40_000;

    static OldZnodes createIn(LocalEnsemble ensemble) throws Exception {
        try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), SESSION_TIMEOUT_MS)) {
            ZooKeeper zookeeper = client.zookeeper();
            byte[] large = "large".repeat(20_000).getBytes(StandardCharsets.UTF_8);
            // A client that lacks a permission anywhere could not finalize the upgrade.
            List<ACL> acl =
                    Arrays.asList(new ACL(Perms.READ, Ids.ANYONE_ID_UNSAFE), new ACL(Perms.ALL, Ids.ANYONE_ID_UNSAFE));
            zookeeper.create(ROOT, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            zookeeper.create(ROOT + "/large", large, acl, CreateMode.PERSISTENT);
            zookeeper.create(ROOT + "/größe", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            zookeeper.setData(ROOT + "/größe", new byte[] {0, -1}, 0);
            zookeeper.setACL(ROOT + "/größe", acl, 0);
            zookeeper.create(ROOT + "/queue", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
            for (int i = 0; i < 3; i++) {
                zookeeper.create(
                        ROOT + "/queue/n-", new byte[i], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            }
            zookeeper.delete(ROOT + "/queue/n-0000000001", 0);
            return new OldZnodes(read(zookeeper));
        }
    }

    void assertUnchangedAt(ServerProcess server) throws Exception {
        try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS)) {
            assertThat(read(client.zookeeper())).as("%s", server).containsExactlyInAnyOrderElementsOf(lines);
        }
    }

    private static List<String> read(ZooKeeper zookeeper) throws Exception {
        List<String> found = new ArrayList<>();
        for (String path : ZKUtil.listSubTreeBFS(zookeeper, ROOT)) {
            Stat stat = new Stat();
            int value = Arrays.hashCode(zookeeper.getData(path, false, stat));
            found.add(path + " " + value + " " + stat + " " + zookeeper.getACL(path, new Stat()));
        }
        return found;
    }
}
