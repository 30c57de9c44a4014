package io.paddock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.IdentityFile;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

/**
 * An operator adds a server of a copy of the ensemble. That server has the same cluster ID, and knows a later
 * start of the leader's id.
 */
final class ServerOfACopyTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int SESSION_TIMEOUT_MS = 60_000;
    private static final String REFUSAL = "cannot add server 2: it belongs to another copy of this ensemble";
    private static final String VOTER = "participant";
    private static final EnsembleSettings SETTINGS = EnsembleSettings.of(ServerKind.PADDOCK, 1)
            .withConfig("standaloneEnabled", "false")
            .withConfig("reconfigEnabled", "true")
            .withConfig("DigestAuthenticationProvider.superDigest", MemberChanges.SUPER_DIGEST);

    @Test
    void aReconfigIsRefusedAndFencesNobodyWhetherTheCopyServesOrNot() throws Exception {
        try (LocalEnsemble original = LocalEnsemble.prepare(SETTINGS);
                LocalEnsemble copy = LocalEnsemble.prepare(SETTINGS.withSteadyLeader())) {
            ServerProcess leader = original.server(1);
            startAlone(original);
            original.awaitConfiguration();
            create(leader, "/common");
            leader.pause();
            copy.server(1).putBack(leader.copyData());
            leader.resume();
            ServerProcess stranger = copy.prepareFurther(false);
            String line = copy.line(stranger.id(), VOTER);
            stranger.start();
            startAlone(copy);
            new MemberChanges(copy.server(1).connectString()).add(line);
            copy.awaitServing();
            long startOfCopy = IdentityFile.number(stranger.dataFolder(), "start.1");
            assertThat(startOfCopy).isGreaterThan(IdentityFile.number(leader.dataFolder(), "incarnation"));

            try (OfficialClient ofOriginal = OfficialClient.connect(leader.connectString(), SESSION_TIMEOUT_MS);
                    OfficialClient ofCopy = OfficialClient.connect(stranger.connectString(), SESSION_TIMEOUT_MS)) {
                assertThatThrownBy(() -> addOnce(leader, line)).isInstanceOf(KeeperException.NewConfigNoQuorum.class);

                assertThat(Observations.read(leader.log())).contains(REFUSAL);
                assertUndisturbed(ofOriginal, "original");
                assertUndisturbed(ofCopy, "copy");
                assertThat(ofOriginal.zookeeper().getConfig(false, null))
                        .asString(StandardCharsets.UTF_8)
                        .contains("server.1=")
                        .doesNotContain("server.2=");
            }

            copy.server(1).kill9();
            Deadline.in(TIMEOUT)
                    .await(
                            "the copy has no leader",
                            () -> stranger.words().role().isEmpty());
            assertThatThrownBy(() -> addOnce(leader, line)).isInstanceOf(KeeperException.NewConfigNoQuorum.class);

            assertThat(Observations.read(leader.log()).lines())
                    .filteredOn(logged -> logged.contains(REFUSAL))
                    .hasSize(2);
            assertThat(IdentityFile.number(stranger.dataFolder(), "start.1")).isEqualTo(startOfCopy);
            assertThat(List.of(leader, copy.server(1), stranger))
                    .allSatisfy(server -> assertThat(Observations.read(server.log()))
                            .doesNotContain("this server is out of service"));
        }
    }

    private static void startAlone(LocalEnsemble ensemble) throws Exception {
        Servers.replaceLines(ensemble.server(1), List.of(ensemble.line(1, VOTER)));
        ensemble.server(1).start();
        ensemble.server(1).awaitServing(Deadline.in(TIMEOUT));
    }

    /** {@link MemberChanges} would repeat a refused request. */
    private static void addOnce(ServerProcess server, String line) throws Exception {
        ZooKeeperAdmin admin = new ZooKeeperAdmin(server.connectString(), SESSION_TIMEOUT_MS, _ -> {});
        try {
            admin.addAuthInfo("digest", "super:secret".getBytes(StandardCharsets.UTF_8));
            admin.reconfigure(line, null, null, -1, new Stat());
        } finally {
            admin.close();
        }
    }

    private static void assertUndisturbed(OfficialClient client, String name) throws Exception {
        client.zookeeper().create("/" + name, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        assertThat(client.zookeeper().getChildren("/", false)).containsExactlyInAnyOrder("zookeeper", "common", name);
        assertThat(client.disconnections()).isZero();
    }

    private static void create(ServerProcess server, String path) throws Exception {
        try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS)) {
            client.zookeeper().create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }
}
