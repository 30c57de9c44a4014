package io.paddock.cluster.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Creates the znodes of {@link Application}s. */
final class Znodes {
    /** ZooKeeper keeps its last 500 requests on the heap, in addition to the tree. */
    private static final int MULTI_BYTES = 90_000;

    private static final int PART_BYTES = 150;

    private Znodes() {}

    /** Returns data that cannot be compressed. */
    static byte[] value(int bytes) {
        byte[] value = new byte[bytes];
        new SplittableRandom(bytes).nextBytes(value);
        return value;
    }

    static void create(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        create(client, path, value(0), CreateMode.PERSISTENT);
    }

    static String create(ZooKeeper client, String path, byte[] value, CreateMode mode)
            throws KeeperException, InterruptedException {
        return client.create(path, value, ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    static Op creation(String path, byte[] value, CreateMode mode) {
        return Op.create(path, value, ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    /** Creates znodes whose paths are the prefix and a number from 0. */
    static void createMany(ZooKeeper client, String prefix, int count, byte[] value)
            throws KeeperException, InterruptedException {
        int perMulti = Math.max(1, MULTI_BYTES / (value.length + PART_BYTES));
        List<Op> parts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            parts.add(creation(prefix + i, value, CreateMode.PERSISTENT));
            if (parts.size() == perMulti || i == count - 1) {
                client.multi(parts);
                parts.clear();
            }
        }
    }
}
