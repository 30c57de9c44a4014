package io.paddock.examples;

import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionStateListener;
import org.apache.zookeeper.data.Stat;

/** Runs a job under a lock, and aborts it when the connection is lost. */
public final class Lock {
    private static final String PATH = "/locks/java-job";

    private Lock() {}

    /** Takes the connect string and the job's duration in seconds. Exits with status 1 if the job is aborted. */
    public static void main(String[] arguments) throws Exception {
        long seconds = Long.parseLong(arguments[1]);
        boolean isDone;
        try (CuratorFramework client = Sessions.open(arguments[0])) {
            isDone = runLocked(client, seconds);
        }
        System.exit(isDone ? 0 : 1);
    }

    private static boolean runLocked(CuratorFramework client, long seconds) throws Exception {
        CountDownLatch lost = new CountDownLatch(1);
        ConnectionStateListener listener = (source, state) -> {
            if (!state.isConnected()) {
                lost.countDown();
            }
        };
        FencedMutex mutex = new FencedMutex(client);
        mutex.acquire();
        try {
            // Listen first and read the token second, so that no session expiry goes unnoticed.
            client.getConnectionStateListenable().addListener(listener);
            OptionalLong token = mutex.token();
            boolean isDone = token.isPresent() && work(token.getAsLong(), seconds, lost);
            System.out.println(isDone ? "done" : "aborted");
            return isDone;
        } finally {
            client.getConnectionStateListenable().removeListener(listener);
            mutex.release();
        }
    }

    /** Stands for your job: send the token with each write, and check {@code lost} between steps. */
    private static boolean work(long token, long seconds, CountDownLatch lost) throws InterruptedException {
        System.out.println("working with token " + token);
        return !lost.await(seconds, TimeUnit.SECONDS);
    }

    /** Adds a fencing token to Curator's lock, which shows its znode only to subclasses. */
    private static final class FencedMutex extends InterProcessMutex {
        private final CuratorFramework client;

        FencedMutex(CuratorFramework client) {
            super(client, PATH);
            this.client = client;
        }

        /** Returns the zxid that created the lock's znode, or nothing if the current session does not own it. */
        OptionalLong token() throws Exception {
            Stat stat = client.checkExists().forPath(getLockPath());
            boolean isOwned = stat != null && stat.getEphemeralOwner() == Sessions.currentId(client);
            return isOwned ? OptionalLong.of(stat.getCzxid()) : OptionalLong.empty();
        }
    }
}
