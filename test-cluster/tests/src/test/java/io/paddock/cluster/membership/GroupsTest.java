package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ensembles with {@code group.G} and {@code weight.N}, on ZooKeeper too where it has the same operations. */
final class GroupsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** Kubernetes starts each pod of Altinity's manifest when the previous one is ready. */
    @Test
    void aHeavyServerServesAloneAndAReconfigMovesItsWeight() throws Exception {
        moveTheWeight(ServerKind.PADDOCK);
    }

    @Test
    void nineServersServeWithTwoInEachOfTwoGroups() throws Exception {
        serveWithFourOfNine(ServerKind.PADDOCK);
    }

    /** Starts no Paddock. It shows that the expectations of the two tests above are ZooKeeper's behaviour. */
    @Test
    @Tag("release")
    void zooKeeperTreatsWeightsAndGroupsInTheSameWay() throws Exception {
        moveTheWeight(ServerKind.ZOOKEEPER);
        serveWithFourOfNine(ServerKind.ZOOKEEPER);
    }

    private static void moveTheWeight(ServerKind kind) throws Exception {
        run(Administrator.admittedTo(heavyFirst(kind)), ensemble -> {
            start(ensemble, 1);
            create(ensemble.server(1), "/alone");
            ServerJvm.start(ensemble.server(2));
            start(ensemble, 3);
            ensemble.awaitServing();
            ensemble.awaitConfiguration();
            try (Administrator admin = Administrator.connect(ensemble.server(3).connectString())) {
                String lines = "\ngroup.1=1:2:3\nweight.1=10\nweight.2=1\nweight.3=1\nversion=";
                assertThat(admin.config()).contains(lines);
                assertThat(ensemble.server(3).words().answer("conf")).contains(lines);
                String servers = lines(ensemble, 1, 2, 3);
                assertThatThrownBy(() -> admin.remove(3)).isInstanceOf(KeeperException.BadArgumentsException.class);
                for (String wrong : List.of("group.1=1:2", "group.1=1:2,group.2=2:3", "weight.1=2")) {
                    assertThatThrownBy(() -> admin.replace(servers + wrong))
                            .isInstanceOf(KeeperException.BadArgumentsException.class);
                }
                assertThatThrownBy(() -> admin.replace(servers + "group.1=1:2:x"))
                        .isInstanceOf(KeeperException.MarshallingErrorException.class);

                assertThat(admin.replace(servers + "group.1=1:2,group.2=3,weight.2=5,weight.3=0"))
                        .contains("\ngroup.1=1:2\ngroup.2=3\nweight.1=1\nweight.2=5\nweight.3=0\nversion=");
            }
            create(ensemble.server(2), "/alone/moved");
            ServerJvm.kill9(ensemble.server(2));
            awaitOutage(ensemble, 1, 3);
            stop(ensemble, 1, 3);
            start(ensemble, 2);
            create(ensemble.server(2), "/alone/moved/again");
        });
    }

    private static void serveWithFourOfNine(ServerKind kind) throws Exception {
        run(
                EnsembleSettings.of(kind, 9)
                        .embedded()
                        .withConfig("group.1", "1:2:3")
                        .withConfig("group.2", "4:5:6")
                        .withConfig("group.3", "7:8:9"),
                ensemble -> {
                    start(ensemble, 1, 2, 4, 5);
                    create(ensemble.server(1), "/four");
                    start(ensemble, 3, 6, 7, 8, 9);
                    stop(ensemble, 1, 2, 3, 4, 9);
                    for (int id : List.of(5, 6, 7, 8)) {
                        create(ensemble.server(id), "/four/" + id);
                    }
                    stop(ensemble, 8);
                    awaitOutage(ensemble, 5, 6, 7);
                });
    }

    @Test
    void aLeaderWithoutWeightYieldsAndOneReconfigReplacesMostVoters() throws Exception {
        run(Administrator.admittedTo(heavyFirst(ServerKind.PADDOCK)), ensemble -> {
            start(ensemble, 1);
            start(ensemble, 2, 3);
            try (Administrator admin = Administrator.connect(ensemble.server(3).connectString())) {
                admin.replace(lines(ensemble, 1, 2, 3) + "group.1=1:2:3,weight.1=0,weight.3=0");
                ensemble.server(2).awaitRole("leader", soon());
                for (int id = 4; id <= 5; id++) {
                    ServerProcess added = ensemble.prepareFurther(false);
                    // A new server's own file gives it no weight in an ensemble that exists.
                    String group = read(added.config())
                            .lines()
                            .filter(line -> line.matches("server\\.\\d=.*"))
                            .map(line -> line.replaceAll("server\\.|=.*", ""))
                            .collect(Collectors.joining(":"));
                    Files.writeString(
                            added.config(),
                            read(added.config())
                                    .replace("group.1=1:2:3", "group.1=" + group + "\nweight." + id + "=99"));
                    added.start();
                }

                admin.replace(lines(ensemble, 3, 4, 5) + "group.1=3,group.2=4,group.3=5");

                stop(ensemble, 1, 2);
                awaitOutput(ensemble.server(3), "It can lose all of group 1, 2 or 3 instead.", "health", "-p");
                soon().await(
                                "the file has the groups",
                                () -> read(ensemble.server(3).config()).contains("group.3=5"));
                assertThat(admin.replace(lines(ensemble, 3, 4, 5))).doesNotContain("group");
                soon().await(
                                "the file has no groups",
                                () -> !read(ensemble.server(3).config()).contains("weight."));
            }
        });
    }

    @Test
    void aRestoredBackupLeavesTheWeightsAndAWipedQuorumOfOneNeedsConsent() throws Exception {
        run(heavyFirst(ServerKind.PADDOCK), ensemble -> {
            ServerProcess heavy = ensemble.server(1);
            ServerJvm.start(heavy);
            heavy.awaitServing(soon());
            start(ensemble, 2, 3);
            create(heavy, "/saved");
            String backup = ensemble.folder().resolve("backup").toString();
            shell(heavy, "snapshot", "save", backup);
            create(heavy, "/saved/later");
            for (ServerProcess server : ensemble.servers()) {
                Files.writeString(server.config(), read(server.config()).replace("weight.1=10", "weight.1=7"));
            }
            awaitOutput(heavy, "weight.1=7", "config");
            shell(heavy, "snapshot", "restore", "--yes", backup);
            create(ensemble.server(2), "/saved/later");
            assertThat(shell(heavy, "config")).contains("weight.1=7");

            ServerJvm.kill9(heavy);
            heavy.wipe();
            heavy.start();
            soon().await("it names the cause", () -> read(heavy.log()).contains("only this server may have had"));
            awaitOutage(ensemble, 1, 2, 3);
            heavy.stop();
            Files.writeString(heavy.config(), "paddock.allowWipedServer=true\n", StandardOpenOption.APPEND);
            start(ensemble, 1);
            create(heavy, "/saved/later/recovered");
        });
    }

    /** With one pod, Altinity's manifest still has a group and a weight. */
    @Test
    void aStandaloneServerWithAGroupGrowsAndLaterLosesItsWeight() throws Exception {
        run(heavyFirst(ServerKind.PADDOCK).withConfig("standaloneEnabled", "true"), ensemble -> {
            ServerProcess first = ensemble.server(1);
            String whole = read(first.config());
            Files.writeString(
                    first.config(), whole.replaceAll("server\\.[23]=.*", "").replace("=1:2:3", "=1"));
            start(ensemble, 1);
            create(first, "/standalone");
            first.stop();
            Files.writeString(first.config(), whole);
            start(ensemble, 1);
            start(ensemble, 2, 3);
            awaitOutput(ensemble.server(3), "but not server 1.", "health", "-p");

            for (ServerProcess server : ensemble.servers()) {
                Files.writeString(server.config(), read(server.config()).replaceAll("(group|weight)\\.1=.*", ""));
            }
            awaitOutput(ensemble.server(3), "can lose 1 ", "health", "-p");
            first.stop();
            first.wipe();
            Files.writeString(first.config(), whole);
            start(ensemble, 1);
            create(first, "/standalone/grown");
            stop(ensemble, 2, 3);
            awaitOutage(ensemble, 1);
        });
    }

    private static EnsembleSettings heavyFirst(ServerKind kind) {
        return EnsembleSettings.of(kind, 3)
                .embedded()
                .withConfig("standaloneEnabled", "false")
                .withConfig("group.1", "1:2:3")
                .withConfig("weight.1", "10");
    }

    private static void run(EnsembleSettings settings, Steps steps) throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            try {
                steps.run(ensemble);
            } catch (Exception | AssertionError failure) {
                ensemble.keepFiles();
                throw failure;
            }
        }
    }

    private static String lines(LocalEnsemble ensemble, int... ids) {
        return IntStream.of(ids)
                .mapToObj(id -> ensemble.line(id, "participant") + ",")
                .collect(Collectors.joining());
    }

    private static void start(LocalEnsemble ensemble, int... ids) throws IOException, InterruptedException {
        for (int id : ids) {
            ensemble.server(id).start();
        }
        for (int id : ids) {
            ensemble.server(id).awaitServing(soon());
        }
    }

    private static void stop(LocalEnsemble ensemble, int... ids) throws InterruptedException {
        for (int id : ids) {
            ensemble.server(id).stop();
        }
    }

    private static void awaitOutage(LocalEnsemble ensemble, int... ids) throws InterruptedException {
        soon().await(
                        "no server serves",
                        () -> IntStream.of(ids)
                                .allMatch(
                                        id -> ensemble.server(id).words().role().isEmpty()));
    }

    private static void create(ServerProcess server, String path) throws Exception {
        try (OfficialClient client = OfficialClient.connect(server.connectString(), 40_000)) {
            client.zookeeper().create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    private static void awaitOutput(ServerProcess server, String expected, String... words)
            throws InterruptedException {
        soon().await("the shell prints " + expected, () -> shell(server, words).contains(expected));
    }

    private static String shell(ServerProcess server, String... words) {
        return EmbeddedShell.outputOf(server.connectString(), words);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Deadline soon() {
        return Deadline.in(TIMEOUT);
    }

    private interface Steps {
        void run(LocalEnsemble ensemble) throws Exception;
    }
}
