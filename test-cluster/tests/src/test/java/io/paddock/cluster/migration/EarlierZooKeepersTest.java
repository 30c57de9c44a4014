package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.File;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Migrations from earlier releases of ZooKeeper and back, whose jars zookeeper-releases.sh provides. */
final class EarlierZooKeepersTest {
    /** More than snapCount, so that the sessions and their ephemerals are in a snapshot. */
    private static final int TRANSFERS = Site.SNAP_COUNT + 20;

    @ParameterizedTest
    @CsvSource({"3.7.2, snappy", "3.4.14, ''", "3.5.10, ''", "3.6.4, gz"})
    void clientsOfAStandaloneServerKeepTheirSessionsInBothDirections(String version, String compression)
            throws Exception {
        migrate(version, 1, 0, compression);
    }

    @ParameterizedTest
    @CsvSource({"3.4.14, 0, ''", "3.8.4, 1, snappy"})
    void clientsOfAnEnsembleKeepTheirSessionsInBothDirections(String version, int observers, String compression)
            throws Exception {
        migrate(version, 3, observers, compression);
    }

    private static void migrate(String version, int voters, int observers, String compression) throws Exception {
        ReleasedBuild release = ZooKeeperReleases.of(version);
        EnsembleSettings settings = Site.settings(voters).withObservers(observers);
        if (!compression.isEmpty()) {
            settings = settings.withJvmArgument("-Dzookeeper.snapshot.compression.method=" + compression);
        }
        Site.run(settings, site -> {
            site.machines().forEach(machine -> machine.zooKeeper().install(Optional.of(release)));
            site.startZooKeepers(site.machines());
            if (voters == 1 && version.startsWith("3.4.")) {
                // It has no files yet.
                site.machines().get(0).migrate("check");
            }
            try (Applications applications = new Applications(site)) {
                if (!version.startsWith("3.4.")) {
                    applications.add(new SpecialZnodes(site.connectString(), version.compareTo("3.7") > 0));
                }
                ServerProcess first = site.machines().get(0).zooKeeper();
                assertThat(first.words().answer("srvr")).contains("version: " + version);
                applications.bank().transferAt(first, TRANSFERS);
                awaitSnapshot(first, compression);
                switchAndGoBack(site, applications, version);
            }
        });
    }

    private static void switchAndGoBack(Site site, Applications applications, String version) throws Exception {
        site.prepare();
        for (Machine machine : site.machines()) {
            assertThat(machine.paddock().dataFolder().resolve("migration-report"))
                    .content()
                    .contains(
                            "Proved: ZooKeeper and the copy",
                            version.compareTo("3.6") > 0 ? "has the digest" : "has no digest");
        }
        site.switchOver(site.machines());
        applications.check("switched");
        site.machines().get(site.machines().size() - 1).assertThatZooKeeperCannotStart();
        // Only the first machine has a record of ZooKeeper's version.
        boolean hasContainer = site.machines().size() == 1;
        if (hasContainer) {
            try (OfficialClient client = OfficialClient.connect(site.connectString(), Site.SESSION_TIMEOUT_MS)) {
                client.zookeeper().create("/parent", null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
                client.zookeeper().create("/parent/child", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        }

        Machine first = site.machines().get(0);
        assertThat(first.goBack()).containsPattern(Site.LOAD_PROOF);
        for (Machine machine : site.allExcept(first)) {
            machine.goBack();
        }
        site.resumeZooKeepers();
        applications.check("back");
        if (hasContainer) {
            try (OfficialClient client = OfficialClient.connect(site.connectString(), Site.SESSION_TIMEOUT_MS)) {
                assertThat(client.zookeeper().getChildren("/parent", false)).containsExactly("child");
            }
        }
    }

    private static void awaitSnapshot(ServerProcess server, String compression) throws InterruptedException {
        String name =
                "snapshot\\.(?!(0|100000000)\\b)\\p{XDigit}+" + (compression.isEmpty() ? "" : "\\." + compression);
        File folder = server.dataFolder().resolve("version-2").toFile();
        Deadline.in(TIMEOUT)
                .await(name + " is in " + folder, () -> Stream.of(folder.list()).anyMatch(file -> file.matches(name)));
    }
}
