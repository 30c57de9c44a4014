package io.paddock.shell.session;

import io.paddock.shell.outcome.ShellFailure;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * Waits until the server knows whether a client is an operator. Without a list of operators, it first reads every ACL.
 * In a large tree that outlasts the connection, but the server keeps the result for the next request.
 */
public final class RightsCheck {
    /** Ten minutes with the default session timeout. */
    private static final int ATTEMPTS_MAX = 30;

    private RightsCheck() {}

    /** Precedes a request that must not be repeated. */
    public static void await(ZooKeeper client) throws KeeperException, InterruptedException {
        try {
            read(client, "rights");
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException unsupported) {
            // The request itself gets the same error.
        }
    }

    /** Repeats {@link ServerExtension#readReserved} while the servers answer only ordinary requests. */
    static byte[] read(ZooKeeper client, String request) throws KeeperException, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            try {
                return ServerExtension.readReserved(client, request);
            } catch (KeeperException.ConnectionLossException lost) {
                requireAnswer(client);
            }
        }
        throw ShellFailure.noConnection("The server has not finished checking your permissions on all znodes. It skips"
                + " that check for the super user, and if paddock.operators is set");
    }

    /** The client tries all servers within a session timeout. Each broken connection can fail several requests. */
    private static void requireAnswer(ZooKeeper client) throws KeeperException, InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(client.getSessionTimeout());
        while (true) {
            try {
                ServerExtension.features(client);
                return;
            } catch (KeeperException.ConnectionLossException lost) {
                if (System.nanoTime() - endNanos >= 0) {
                    throw lost;
                }
            }
        }
    }
}
