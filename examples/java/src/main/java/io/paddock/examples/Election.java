package io.paddock.examples;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;

/** Elects one leader among all running copies of this program. */
public final class Election {
    private static final String PATH = "/elections/java-scheduler";

    private Election() {}

    /** Takes the connect string, and runs until the process is stopped. */
    public static void main(String[] arguments) throws Exception {
        // The latch steps down when the connection is lost, and is a candidate again after the reconnect.
        try (CuratorFramework client = Sessions.open(arguments[0]);
                LeaderLatch latch = new LeaderLatch(client, PATH)) {
            latch.addListener(new Scheduler());
            latch.start();
            Thread.currentThread().join();
        }
    }

    /** Stands for your service: start and stop its thread here. Curator's threads call this, so do not block. */
    private static final class Scheduler implements LeaderLatchListener {
        @Override
        public void isLeader() {
            System.out.println("leading");
        }

        @Override
        public void notLeader() {
            System.out.println("stepped down");
        }
    }
}
