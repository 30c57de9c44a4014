package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** ZooKeeper's Java client with credentials, an ephemeral and watches. It uses only requests that ZooKeeper 3.4 knows. */
final class PlainHolder implements Application {
    private static final String EPHEMERAL = "/plain/ephemeral";
    private static final String SECRET = "/plain/secret";
    private static final String WATCHED = "/plain/watched";
    private static final String AWAITED = WATCHED + "/child";

    private final OfficialClient client;
    private final Queue<EventType> events = new ConcurrentLinkedQueue<>();
    private final Watcher watcher = event -> {
        if (event.getType() != EventType.None) {
            events.add(event.getType());
        }
    };
    private final Stat ephemeral;

    PlainHolder(String connectString) throws Exception {
        client = OfficialClient.connect(connectString, Site.SESSION_TIMEOUT_MS);
        ZooKeeper own = client.zookeeper();
        own.addAuthInfo("digest", "holder:secret".getBytes(UTF_8));
        own.create("/plain", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        own.create(WATCHED, null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        own.create(SECRET, new byte[] {1}, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        own.create(EPHEMERAL, null, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        ephemeral = own.exists(EPHEMERAL, false);
        watch();
    }

    private void watch() throws Exception {
        ZooKeeper own = client.zookeeper();
        Application.whenConnected(() -> own.setData("/plain", null, -1));
        Application.whenConnected(() -> own.getData(WATCHED, watcher, null));
        Application.whenConnected(() -> own.getChildren(WATCHED, watcher));
        assertThat(Application.whenConnected(() -> own.exists(AWAITED, watcher)))
                .isNull();
    }

    @Override
    public void check(String stage, List<ZooKeeper> servers) throws Exception {
        ZooKeeper other = servers.get(0);
        assertThat(Application.whenConnected(() -> client.zookeeper().getData(SECRET, false, null)))
                .containsExactly(1);
        for (ZooKeeper server : servers) {
            assertThat(server.exists(EPHEMERAL, false))
                    .as("the ephemeral, %s", stage)
                    .isEqualTo(ephemeral);
            assertThatThrownBy(() -> server.getData(SECRET, false, null))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }
        assertThat(events).as("events without a change, %s", stage).isEmpty();

        other.setData(WATCHED, stage.getBytes(UTF_8), -1);
        other.create(AWAITED, null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

        Deadline.in(TIMEOUT).await("three watches fire, " + stage, () -> events.size() >= 3);
        assertThat(events)
                .containsExactlyInAnyOrder(
                        EventType.NodeDataChanged, EventType.NodeCreated, EventType.NodeChildrenChanged);
        events.clear();
        other.delete(AWAITED, -1);
        watch();
    }

    @Override
    public void close() {
        client.close();
    }
}
