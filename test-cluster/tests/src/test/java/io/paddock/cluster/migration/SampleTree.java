package io.paddock.cluster.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/** Znodes of all kinds, with versions and numbers that a copy must preserve. */
final class SampleTree {
    private static final List<ACL> OPEN = ZooDefs.Ids.OPEN_ACL_UNSAFE;
    /** Not from List.of, because the client calls contains(null), which such lists reject. */
    private static final List<ACL> NARROW = Arrays.asList(
            new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone")),
            new ACL(ZooDefs.Perms.READ, new Id("ip", "127.0.0.1")));

    private SampleTree() {}

    /** A znode as clients see it. */
    record Seen(Optional<String> data, Stat stat, List<ACL> acl) {}

    static void fill(ZooKeeper client, String root) throws Exception {
        client.create(root, "räksmörgås".getBytes(UTF_8), OPEN, CreateMode.PERSISTENT);
        client.create(root + "/empty", new byte[0], NARROW, CreateMode.PERSISTENT);
        client.create(root + "/null", null, OPEN, CreateMode.PERSISTENT);
        client.create(root + "/box", null, OPEN, CreateMode.CONTAINER);
        client.create(root + "/box/child", null, OPEN, CreateMode.PERSISTENT);
        client.create(root + "/timed", null, OPEN, CreateMode.PERSISTENT_WITH_TTL, new Stat(), 3_600_000);
        client.create(root + "/many", null, OPEN, CreateMode.PERSISTENT);
        for (int i = 0; i < 30; i++) {
            client.create(root + "/many/n-", new byte[i], OPEN, CreateMode.PERSISTENT_SEQUENTIAL);
        }
        client.delete(root + "/many/n-0000000007", -1);
        client.multi(List.of(
                Op.create(root + "/multi", new byte[] {1}, OPEN, CreateMode.PERSISTENT),
                Op.setData(root + "/null", new byte[] {2}, 0),
                Op.check(root, 0),
                Op.delete(root + "/many/n-0000000008", -1)));
        assertThatThrownBy(() -> client.multi(
                        List.of(Op.delete(root + "/multi", -1), Op.create(root, null, OPEN, CreateMode.PERSISTENT))))
                .isInstanceOf(KeeperException.NodeExistsException.class);
        String quota = "/zookeeper/quota" + root;
        client.create(quota, null, OPEN, CreateMode.PERSISTENT);
        client.create(quota + "/zookeeper_limits", "count=100,bytes=-1".getBytes(UTF_8), OPEN, CreateMode.PERSISTENT);
        client.create(quota + "/zookeeper_stats", "count=0,bytes=0".getBytes(UTF_8), OPEN, CreateMode.PERSISTENT);
    }

    static void change(ZooKeeper client, String root) throws Exception {
        client.setData(root, "changed".getBytes(UTF_8), -1);
        client.setACL(root + "/null", NARROW, -1);
        client.create(root + "/many/n-", null, OPEN, CreateMode.PERSISTENT_SEQUENTIAL);
        client.delete(root + "/many/n-0000000001", -1);
        client.delete(root + "/empty", -1);
    }

    /** Returns all znodes except for the configuration of the ensemble. */
    static SortedMap<String, Seen> read(ZooKeeper client) throws Exception {
        SortedMap<String, Seen> tree = new TreeMap<>();
        add(client, "/", tree);
        tree.remove("/zookeeper/config");
        // The children of the root include those of the test.
        tree.remove("/");
        return tree;
    }

    /** Returns a znode and its descendants. */
    static SortedMap<String, Seen> read(ZooKeeper client, String root) throws Exception {
        SortedMap<String, Seen> tree = new TreeMap<>();
        add(client, root, tree);
        return tree;
    }

    private static void add(ZooKeeper client, String path, SortedMap<String, Seen> tree) throws Exception {
        Stat stat = new Stat();
        byte[] data = client.getData(path, false, stat);
        Optional<String> text = Optional.ofNullable(data).map(bytes -> new String(bytes, UTF_8));
        tree.put(path, new Seen(text, stat, client.getACL(path, new Stat())));
        for (String child : client.getChildren(path, false)) {
            add(client, path.equals("/") ? "/" + child : path + "/" + child, tree);
        }
    }
}
