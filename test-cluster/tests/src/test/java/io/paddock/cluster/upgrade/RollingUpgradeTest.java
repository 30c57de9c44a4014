package io.paddock.cluster.upgrade;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.fault.FaultTrial;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.cluster.workload.Workload;
import io.paddock.command.EnsembleFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces the servers of each earlier release one by one by those of this build while clients write, and checks that a
 * server can be downgraded and that no session ends. Each upgraded server has the znodes that its release stored.
 * After the previous release, server 2 is installed from this build's archive; all others are embedded.
 */
final class RollingUpgradeTest {
    private static final String FORMAT = Integer.toString(EnsembleFormat.CURRENT);
    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final int ROUNDS = 5;
    /** The clients write all the time, but leave most of the processors to the servers that start. */
    private static final Duration PAUSE = Duration.ofMillis(1500);

    private static final Optional<ReleasedBuild> EMBEDDED = Optional.empty();

    @TempDir
    private static Path folder;

    private static ReleasedBuild installed;

    private Optional<ReleasedBuild> earlier = Optional.empty();
    private Optional<ReleasedBuild> second = EMBEDDED;

    /**
     * An earlier release.
     *
     * @param format the newest one that it knows
     * @param ownRefusal what its server logs when the upgrade is finalised
     * @param othersRefusal what the other servers log about it
     */
    private record Earlier(String commit, int format, String ownRefusal, String othersRefusal) {}

    @BeforeAll
    static void unpackTheArchive() throws IOException, InterruptedException {
        installed = ReleasedBuild.installedIn(ReleasedBuild.unpack(folder));
    }

    @Test
    void serversOfTheFirstReleaseAreReplacedOneByOneAndOneIsRolledBack() throws Exception {
        upgradeFrom(new Earlier(
                ReleasedBuild.FIRST,
                1,
                "version " + FORMAT + ", this software knows 1",
                "supports only format 1 and this ensemble writes format " + FORMAT));
    }

    @Test
    void serversOfTheSecondReleaseAreReplacedOneByOneAndOneIsRolledBack() throws Exception {
        upgradeFrom(new Earlier(
                ReleasedBuild.SECOND, 3, "the ensemble writes format " + FORMAT, "ensemble writes format " + FORMAT));
    }

    @Test
    void serversOfTheThirdReleaseAreReplacedOneByOneAndOneIsRolledBack() throws Exception {
        upgradeFrom(new Earlier(ReleasedBuild.THIRD, 5, "the ensemble writes format", "ensemble writes format"));
    }

    @Test
    void serversOfTheFourthReleaseAreReplacedOneByOneAndOneIsRolledBack() throws Exception {
        upgradeFrom(new Earlier(ReleasedBuild.FOURTH, 6, "the ensemble writes format", "ensemble writes format"));
    }

    @Test
    void serversOfTheFifthReleaseAreReplacedOneByOneAndOneIsRolledBack() throws Exception {
        upgradeFrom(new Earlier(ReleasedBuild.FIFTH, 7, "the ensemble writes format", "ensemble writes format"));
    }

    @Test
    void serversOfTheSixthReleaseAreReplacedOneByOneAndOneIsRolledBack() throws Exception {
        second = Optional.of(installed);
        upgradeFrom(new Earlier(ReleasedBuild.SIXTH, 7, "the ensemble writes format", "ensemble writes format"));
    }

    private void upgradeFrom(Earlier release) throws Exception {
        earlier = Optional.of(ReleasedBuild.of(release.commit()));
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(FaultTrial.settings().embedded())) {
            try {
                for (ServerProcess server : ensemble.servers()) {
                    server.install(earlier);
                    server.start();
                }
                ensemble.awaitServing();
                if (release.format() > 1) {
                    soon().await(
                                    "the new ensemble writes its newest format",
                                    () -> ensemble.servers().stream()
                                            .allMatch(
                                                    server -> format(server).equals(String.valueOf(release.format()))));
                }
                replaceWhileClientsWrite(ensemble, release);
            } catch (Exception | AssertionError e) {
                ensemble.keepFiles();
                throw e;
            }
        }
    }

    private void replaceWhileClientsWrite(LocalEnsemble ensemble, Earlier release) throws Exception {
        OldZnodes old = OldZnodes.createIn(ensemble);
        try (Workload workload =
                Workload.start(ensemble.connectString(), FaultTrial.CLIENTS, SESSION_TIMEOUT_MS, PAUSE)) {
            workload.awaitRounds(ROUNDS, soon());
            replace(ensemble.server(1), EMBEDDED, workload, old);
            replace(ensemble.server(2), second, workload, old);
            replace(ensemble.server(3), EMBEDDED, workload, old);
            replace(ensemble.server(1), earlier, workload, old);
            replace(ensemble.server(1), EMBEDDED, workload, old);

            soon().await(
                            "every server still writes the old format",
                            () -> ensemble.servers().stream()
                                    .allMatch(server -> format(server).equals(String.valueOf(release.format()))));
            try (IdleSessions idle = new IdleSessions(ensemble)) {
                finalizeUpgrade(ensemble, release);
                idle.abandonAnother();
                rollBackTooLate(ensemble, release);
                deleteTree(ensemble);
                idle.assertOnlyTheAbandonedOneExpires();
            }
            workload.awaitRounds(ROUNDS, soon());

            FaultTrial.assertNothingLost(ensemble, workload);
        }
    }

    /**
     * Finalizes the upgrade: from now on the ensemble writes entries that the first release cannot read, such as the
     * deletion of a subtree.
     */
    private static void finalizeUpgrade(LocalEnsemble ensemble, Earlier release) throws Exception {
        try (OfficialClient operator = OfficialClient.connect(ensemble.connectString(), SESSION_TIMEOUT_MS)) {
            ZooKeeper zookeeper = operator.zookeeper();
            zookeeper.create("/tree", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            zookeeper.create("/tree/leaf", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            if (release.format() == 1) {
                assertThatThrownBy(() -> zookeeper.delete("/zookeeper/paddock/tree/tree", -1))
                        .isInstanceOf(KeeperException.UnimplementedException.class);
            }

            zookeeper.setData("/zookeeper/paddock/format", FORMAT.getBytes(StandardCharsets.US_ASCII), -1);
            soon().await(
                            "every server writes format " + FORMAT,
                            () -> ensemble.servers().stream()
                                    .allMatch(server -> format(server).equals(FORMAT)));
        }
    }

    /** A server of the earlier release exits, and both sides log the versions. Its data stays usable. */
    private void rollBackTooLate(LocalEnsemble ensemble, Earlier release) throws Exception {
        ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);
        ServerProcess follower = ensemble.server(leader.id() % 3 + 1);
        follower.stop();
        follower.install(earlier);
        follower.start();

        assertThat(follower.awaitExit(soon())).isNotZero();
        assertThat(logOf(follower))
                .withFailMessage("expected '%s' in a log that ends with:%n%s", release.ownRefusal(), follower.logTail())
                .contains(release.ownRefusal());
        soon().await(
                        "a server logs " + release.othersRefusal(),
                        () -> ensemble.servers().stream()
                                .anyMatch(server -> logOf(server).contains(release.othersRefusal())));

        follower.install(EMBEDDED);
        follower.start();
        follower.awaitServing(soon());
    }

    private static void deleteTree(LocalEnsemble ensemble) throws Exception {
        try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), SESSION_TIMEOUT_MS)) {
            client.zookeeper().delete("/zookeeper/paddock/tree/tree", -1);

            assertThat(client.zookeeper().exists("/tree", false)).isNull();
        }
    }

    private static String logOf(ServerProcess server) {
        try {
            return Files.readString(server.log(), StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static String format(ServerProcess server) {
        try {
            return server.words().monitor().getOrDefault("zk_format", "");
        } catch (IOException notServing) {
            return "";
        }
    }

    private static void replace(ServerProcess server, Optional<ReleasedBuild> release, Workload workload, OldZnodes old)
            throws Exception {
        server.stop();
        server.install(release);
        server.start();
        server.awaitServing(soon());
        old.assertUnchangedAt(server);
        workload.awaitRounds(ROUNDS, soon());
    }
}
