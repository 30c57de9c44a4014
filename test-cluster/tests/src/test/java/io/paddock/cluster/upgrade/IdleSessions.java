package io.paddock.cluster.upgrade;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** A session at each server that has an ephemeral and sends only pings. Its client knows all servers. Owned by one thread. */
final class IdleSessions implements AutoCloseable {
    private static final int TIMEOUT_MS = 15_000;

    /** Two ticks longer, because the leader may grant the sessions of a silent server one more. */
    private static final int ABANDONED_TIMEOUT_MS = TIMEOUT_MS + 4_000;

    private static final String ABANDONED = "/abandoned";

    private final LocalEnsemble ensemble;
    private final List<OfficialClient> clients = new ArrayList<>();

    IdleSessions(LocalEnsemble ensemble) throws IOException, InterruptedException, KeeperException {
        this.ensemble = ensemble;
        for (int position = 0; position < ensemble.servers().size(); position++) {
            OfficialClient client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS, position);
            clients.add(client);
            client.zookeeper().create(path(position), new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        }
    }

    private static String path(int position) {
        return "/idle-" + position;
    }

    /** Opens a longer session that sends no pings. When it has expired, so has every session whose pings do not count. */
    void abandonAnother() throws IOException, InterruptedException {
        try (RawClient client = RawClient.openSession(ensemble.server(1).address(), ABANDONED_TIMEOUT_MS)) {
            assertThat(client.call(Requests.create(1, ABANDONED, "", CreateMode.EPHEMERAL.toFlag()), soon())
                            .error())
                    .isZero();
        }
    }

    /** Waits until the abandoned session has expired, and checks that the idle ones have not. */
    void assertOnlyTheAbandonedOneExpires() throws IOException, InterruptedException, KeeperException {
        try (OfficialClient observer = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS)) {
            ZooKeeper zookeeper = observer.zookeeper();
            soon().await("the abandoned session expires", () -> isGone(zookeeper));
            for (int position = 0; position < clients.size(); position++) {
                assertThat(zookeeper.exists(path(position), false))
                        .as("the ephemeral of the idle session that began at server %d", position + 1)
                        .isNotNull();
            }
        }
        assertThat(clients).noneMatch(OfficialClient::isExpired);
    }

    private static boolean isGone(ZooKeeper zookeeper) throws InterruptedException {
        try {
            return zookeeper.exists(ABANDONED, false) == null;
        } catch (KeeperException unknown) {
            return false;
        }
    }

    @Override
    public void close() {
        clients.forEach(OfficialClient::close);
    }
}
