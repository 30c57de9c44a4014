package io.paddock.cluster.faults.clients;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** Sessions whose clients create an ephemeral and disappear. */
public final class AbandonedSessions {
    /** The time-out of these sessions, the shortest with a tick of 2 s. */
    public static final int TIMEOUT_MS = 4_000;

    private static final String ROOT = "/abandoned";
    private static final int EPHEMERAL = 1;
    private static final Duration REPLY = Duration.ofSeconds(30);

    private AbandonedSessions() {}

    /** Creates the parent of the ephemerals. */
    public static void create(ZooKeeper zookeeper) throws KeeperException, InterruptedException {
        zookeeper.create(ROOT, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /**
     * Opens a session on this server, creates an ephemeral and closes the connection without ending the session. Does
     * nothing if the server has no leader at the moment.
     */
    public static void abandon(InetSocketAddress server, String name) throws InterruptedException {
        try (RawClient client = RawClient.openSessionOnce(server, TIMEOUT_MS)) {
            client.call(Requests.create(1, ROOT + "/" + name, "", EPHEMERAL), Deadline.in(REPLY));
        } catch (IOException refused) {
            return;
        }
    }

    /** Returns the names of the ephemerals that still exist. */
    public static List<String> remaining(ZooKeeper zookeeper) throws KeeperException, InterruptedException {
        zookeeper.sync(ROOT);
        return zookeeper.getChildren(ROOT, false);
    }
}
