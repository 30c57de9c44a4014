package io.paddock.shell;

import io.paddock.provision.tree.AclText;
import java.nio.charset.StandardCharsets;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Reads and writes znodes with the official client, for the oracles of provisioning. */
final class PlainTree {
    private PlainTree() {}

    /** Returns the data and the ACL of all znodes below the client's root, by path. */
    static NavigableMap<String, String> read(ZooKeeper client) throws KeeperException, InterruptedException {
        NavigableMap<String, String> tree = new TreeMap<>();
        for (String path : ZKUtil.listSubTreeBFS(client, "/")) {
            byte[] data = client.getData(path, false, new Stat());
            tree.put(
                    path,
                    (data == null ? "null" : new String(data, StandardCharsets.UTF_8)) + " "
                            + AclText.text(client.getACL(path, new Stat())));
        }
        return tree;
    }

    static void create(ZooKeeper client, String path, String data) throws KeeperException, InterruptedException {
        client.create(path, data.getBytes(StandardCharsets.UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
}
