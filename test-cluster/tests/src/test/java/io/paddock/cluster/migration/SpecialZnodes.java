package io.paddock.cluster.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.workload.OfficialClient;
import java.util.List;
import java.util.SortedMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.ZooKeeper;

/** A quota, containers, TTL znodes and a sample of other znodes, which must keep their stats and their behaviour. */
final class SpecialZnodes implements Application {
    /** Each check uses up one container and one TTL znode. */
    private static final int CHECKS_MAX = 6;

    private static final String QUOTA = "/zookeeper/quota/limited";

    private final boolean hasHardQuotas;
    private final SortedMap<String, SampleTree.Seen> sample;
    private int checks;

    /** ZooKeeper enforces quotas from 3.7 on. */
    SpecialZnodes(String connectString, boolean hasHardQuotas) throws Exception {
        this.hasHardQuotas = hasHardQuotas;
        try (OfficialClient session = OfficialClient.connect(connectString, Site.SESSION_TIMEOUT_MS)) {
            ZooKeeper client = session.zookeeper();
            SampleTree.fill(client, "/sample");
            SampleTree.change(client, "/sample");
            sample = SampleTree.read(client, "/sample");
            for (int i = 0; i < CHECKS_MAX; i++) {
                client.create("/container-" + i, null, OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
                client.multi(List.of(
                        persistent("/container-" + i + "/child", ""),
                        Op.create("/ttl-" + i, null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, 1),
                        persistent("/ttl-" + i + "/child", "")));
            }
            client.multi(
                    List.of(persistent("/numbered", ""), persistent("/limited", ""), persistent("/limited/only", "")));
            if (hasHardQuotas) {
                StatsTrack limits = new StatsTrack();
                limits.setCountHardLimit(2);
                client.multi(List.of(
                        persistent(QUOTA, ""),
                        persistent(QUOTA + "/zookeeper_limits", limits.toString()),
                        persistent(QUOTA + "/zookeeper_stats", "count=0,bytes=0")));
            }
        }
    }

    private static Op persistent(String path, String data) {
        return Op.create(path, data.getBytes(UTF_8), OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @Override
    public void check(String stage, List<ZooKeeper> servers) throws Exception {
        for (ZooKeeper server : servers) {
            assertThat(SampleTree.read(server, "/sample")).as(stage).isEqualTo(sample);
        }
        ZooKeeper client = servers.get(0);
        // The parent has no children from which the next number could be derived.
        String numbered = client.create("/numbered/", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        assertThat(numbered).as(stage).isEqualTo("/numbered/000000000" + checks);
        client.delete(numbered, 0);
        if (hasHardQuotas) {
            // ZooKeeper's leader checks a quota against its own tree, and a follower may answer before that has
            // changed.
            client.delete("/limited/only", 0);
            for (ZooKeeper server : servers) {
                Applications.awaitDeletion(server, "/limited/only");
            }
            client.create("/limited/only", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            for (ZooKeeper server : servers) {
                Applications.awaitCreation(server, "/limited/only");
            }
            assertThatThrownBy(
                            () -> client.create("/limited/more", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT), stage)
                    .isInstanceOf(KeeperException.QuotaExceededException.class);
        }
        List<String> emptied = List.of("/container-" + checks, "/ttl-" + checks);
        for (String parent : emptied) {
            client.delete(parent + "/child", 0);
        }
        for (String parent : emptied) {
            Applications.awaitDeletion(client, parent);
        }
        checks++;
    }

    @Override
    public void close() {
        // No session stays open between the checks.
    }
}
