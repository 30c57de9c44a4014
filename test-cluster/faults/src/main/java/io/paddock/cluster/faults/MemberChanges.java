package io.paddock.cluster.faults;

import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;

/** An operator who changes the members of the ensemble while it runs. Owned by one thread. */
public final class MemberChanges {
    /** The setting that makes this operator the super user. */
    static final String SUPER_DIGEST = "super:lK75jTNcA+U9vtVEw5vB51mj/w4=";

    private static final String AUTH = "super:secret";
    /** More than the servers allow, so the session lives as long as those of the other clients. */
    private static final int TIMEOUT_MS = 600_000;

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final String connectString;

    /** @param connectString the operator uses any of these servers, as soon as one answers */
    public MemberChanges(String connectString) {
        this.connectString = connectString;
    }

    /** Adds a server or changes its role. The line is one of zoo.cfg, with the client port. */
    public void add(String line) throws IOException, KeeperException, InterruptedException {
        change(line, null);
    }

    /** Removes a server, which keeps running. */
    public void remove(int id) throws IOException, KeeperException, InterruptedException {
        change(null, Integer.toString(id));
    }

    /** Repeats the request while other faults prevent the change, or a restore ends the session. Doing it twice is harmless. */
    private void change(String joining, String leaving) throws IOException, KeeperException, InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            ZooKeeperAdmin admin = new ZooKeeperAdmin(connectString, TIMEOUT_MS, event -> {});
            try {
                admin.addAuthInfo("digest", AUTH.getBytes(StandardCharsets.UTF_8));
                admin.reconfigure(joining, leaving, null, -1, new Stat());
                return;
            } catch (KeeperException.ConnectionLossException
                    | KeeperException.SessionExpiredException
                    | KeeperException.ReconfigInProgress
                    | KeeperException.NewConfigNoQuorum prevented) {
                if (deadline.hasPassed()) {
                    throw prevented;
                }
                Deadline.pause();
            } finally {
                admin.close();
            }
        }
    }
}
