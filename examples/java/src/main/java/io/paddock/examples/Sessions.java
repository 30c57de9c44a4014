package io.paddock.examples;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;

/** Opens the session of each example. */
final class Sessions {
    private static final int SESSION_TIMEOUT_MS = 30_000;
    private static final int RETRY_DELAY_MS = 500;

    private Sessions() {}

    /** Waits for a connection. The client reconnects by itself, with a new session if the old one has expired. */
    static CuratorFramework open(String servers) throws Exception {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(servers)
                .sessionTimeoutMs(SESSION_TIMEOUT_MS)
                .retryPolicy(new RetryForever(RETRY_DELAY_MS))
                .build();
        client.start();
        client.blockUntilConnected();
        System.out.println("session 0x" + Long.toHexString(currentId(client)));
        return client;
    }

    static long currentId(CuratorFramework client) throws Exception {
        return client.getZookeeperClient().getZooKeeper().getSessionId();
    }
}
