package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;

import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Clients that keep their sessions during a whole migration. Owned by the thread of the test. */
interface Application {
    /**
     * Checks that the clients have lost nothing and can work.
     *
     * @param stage a word that no earlier check has used
     * @param servers new sessions, one at each running server
     */
    void check(String stage, List<ZooKeeper> servers) throws Exception;

    /** Gives up locks and the like, and checks that the waiting clients get them. */
    default void release() throws Exception {}

    /** Ends the clients, also after a failure. */
    void close() throws IOException;

    /** Sends a request that is safe to repeat, until the client has reconnected. */
    static <T> T whenConnected(Callable<T> request) throws Exception {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            try {
                return request.call();
            } catch (KeeperException.ConnectionLossException disconnected) {
                if (deadline.hasPassed()) {
                    throw disconnected;
                }
                Deadline.pause();
            }
        }
    }
}
