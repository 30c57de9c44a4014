package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.workload.OfficialClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Three real ZooKeepers under load become Paddock servers, and then ZooKeepers again. */
final class TakeoverTest {
    private static final int SHORT_SESSION_MS = 10_000;
    private static final int EPHEMERAL = 1;

    @Test
    void clientsKeepTheirSessionsLocksWritesAndWatchesInBothDirections() throws Exception {
        Site.run(Site.settings(3), site -> {
            site.separateTransactionLogs();
            site.startZooKeepers(site.machines());
            try (Applications applications = new Applications(site)) {
                applications.addAllKinds();
                switchToPaddock(site, applications);
                try (OfficialClient newcomer = OfficialClient.connect(site.connectString(), Site.SESSION_TIMEOUT_MS)) {
                    goBack(site, applications);
                    Deadline.in(TIMEOUT).await("the session that Paddock created expires", newcomer::isExpired);
                }
                applications.release();
            }
        });
    }

    @Test
    void aMachineGoesBackWithoutItsDataAndASecondTakeoverFollows() throws Exception {
        Site.run(Site.settings(3), site -> {
            List<Machine> machines = site.machines();
            site.startZooKeepers(machines);
            try (Applications applications = new Applications(site)) {
                site.prepare();
                site.switchOver(machines);
                applications.check("switched");

                machines.get(0).paddock().stop();
                Path log = machines.get(0).paddock().dataFolder().resolve("raft");
                Files.move(log, log.resolveSibling("lost"));
                machines.get(0).migrate("back", "--without-data");
                assertThat(log.resolveSibling("version-2")).isEmptyDirectory();
                // The option does not discard usable data.
                machines.get(1).paddock().stop();
                machines.get(1).migrate("back", "--without-data");
                assertThat(machines.get(1).paddock().dataFolder().resolve("version-2"))
                        .isNotEmptyDirectory();
                machines.get(2).goBack();
                site.startZooKeepers(machines.subList(1, 3));
                site.startZooKeepers(machines.subList(0, 1));
                applications.check("back");

                site.prepare();
                site.switchOver(machines);
                applications.check("switched-again");
            }
        });
    }

    @Test
    void groupsAndWeightsDecideTheCutoverAndSurviveTheRollback() throws Exception {
        Site.run(Site.settings(3).withConfig("group.1", "1:2:3").withConfig("weight.1", "10"), site -> {
            List<Machine> machines = site.machines();
            site.startZooKeepers(machines);
            try (Applications applications = new Applications(site)) {
                site.prepare();
                site.switchOver(machines.subList(0, 1));
                site.switchOver(machines.subList(1, 3));
                applications.check("switched");
                assertThat(machines.get(2).paddock().words().answer("conf")).contains("group.1=1:2:3\nweight.1=10\n");

                for (int i = 2; i >= 0; i--) {
                    machines.get(i).goBack();
                }
                site.startZooKeepers(machines.subList(0, 1));
                site.startZooKeepers(machines.subList(1, 3));
                applications.check("back");
            }
        });
    }

    private static void switchToPaddock(Site site, Applications applications) throws Exception {
        Machine first = site.machines().get(0);
        first.migrate("check");
        assertThat(first.paddock().dataFolder().toFile().list()).containsExactlyInAnyOrder("myid", "version-2");
        site.prepare();
        applications.bank().awaitTransfers();
        abandonEphemeral(first, "/abandoned-on-zookeeper");

        site.switchOver(site.machines());

        applications.check("switched");
        for (Machine machine : site.machines()) {
            NightlyJob.awaitFailureIn(machine.paddock().dataFolder());
            machine.assertThatZooKeeperCannotStart();
        }
        awaitDeletion(site, "/abandoned-on-zookeeper");
    }

    /** The first machine misses the last writes, and the machine that served longest starts last. */
    private static void goBack(Site site, Applications applications) throws Exception {
        List<Machine> machines = site.machines();
        machines.get(0).goBack();
        applications.bank().awaitTransfers();
        abandonEphemeral(machines.get(2), "/abandoned-on-paddock");
        machines.get(1).goBack();
        machines.get(2).goBack();

        site.startZooKeepers(machines.subList(0, 2));
        applications.check("back-on-two", machines.subList(0, 2));
        site.startZooKeepers(machines.subList(2, 3));
        applications.check("back");
        awaitDeletion(site, "/abandoned-on-paddock");
    }

    private static void abandonEphemeral(Machine machine, String path) throws Exception {
        try (RawClient client = RawClient.openSession(machine.zooKeeper().address(), SHORT_SESSION_MS)) {
            assertThat(client.call(Requests.create(1, path, "", EPHEMERAL), Deadline.in(TIMEOUT))
                            .error())
                    .isZero();
        }
    }

    private static void awaitDeletion(Site site, String path) throws Exception {
        try (OfficialClient client = OfficialClient.connect(site.connectString(), Site.SESSION_TIMEOUT_MS)) {
            Applications.awaitDeletion(client.zookeeper(), path);
        }
    }
}
