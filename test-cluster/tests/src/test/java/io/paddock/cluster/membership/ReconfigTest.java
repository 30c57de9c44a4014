package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.KindsUnderTest;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the answers to reconfig with ZooKeeper's, and checks the rules that only Paddock has. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ReconfigTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int TIMEOUT_MS = 20_000;
    private static final String NOBODY = "server.9=127.0.0.1:1:2:participant;3";

    private final List<LocalEnsemble> ensembles = new ArrayList<>();

    @BeforeAll
    void start() throws Exception {
        for (ServerKind kind : KindsUnderTest.all()) {
            LocalEnsemble ensemble = LocalEnsemble.start(
                    Administrator.admittedTo(EnsembleSettings.of(kind, 3).embedded()));
            ensembles.add(ensemble);
            ensemble.awaitConfiguration();
        }
    }

    @AfterAll
    void stop() {
        ensembles.forEach(LocalEnsemble::close);
    }

    Stream<LocalEnsemble> ensembles() {
        return ensembles.stream();
    }

    /** An invalid request and the expected error code. */
    private record Wrong(String joining, String leaving, String members, long version, int error) {}

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ensembles")
    void anInvalidReconfigGetsZooKeepersErrorsInZooKeepersOrder(LocalEnsemble ensemble) throws Exception {
        String others = "server.7=127.0.0.1:1:2;3,server.8=127.0.0.1:1:2;3,server.9=127.0.0.1:1:2;3";
        String observed = ensemble.line(1, "participant") + "," + ensemble.line(2, "observer");
        List<Wrong> wrongs = List.of(
                new Wrong(NOBODY, null, null, 12345, -103),
                new Wrong("server.9", "x", null, 12345, -103),
                new Wrong(null, "x", null, -1, -5),
                new Wrong("server.9", null, null, -1, -8),
                new Wrong("server.x=127.0.0.1:1:2;3", null, null, -1, -5),
                new Wrong("server.9=127.0.0.1:1:2:participant", null, null, -1, -8),
                new Wrong("server.9=127.0.0.1:1:2:chief;3", null, null, -1, -8),
                new Wrong("server.9=127.0.0.1:1:x;3", null, null, -1, -8),
                new Wrong("server.9=127.0.0.1:1;3", null, null, -1, -8),
                new Wrong("server.9=127.0.0.1:1:1;3", null, null, -1, -8),
                new Wrong(null, "2,3", null, -1, -8),
                new Wrong(null, "1,2,3", null, -1, -8),
                new Wrong(null, null, "", -1, -8),
                new Wrong(null, null, "nonsense=1", -1, -8),
                new Wrong(null, null, "server.1", -1, -8),
                new Wrong(null, null, "server.x=127.0.0.1:1:2;3", -1, -5),
                new Wrong(null, null, others + ",version=x", -1, -5),
                new Wrong(null, null, ensemble.line(1, "participant"), -1, -8),
                new Wrong(null, null, observed, -1, -5),
                new Wrong(null, null, ensemble.line(1, "observer"), -1, -5),
                new Wrong(null, null, others, -1, -13));

        try (Administrator admin = Administrator.connect(ensemble.connectString())) {
            String config = admin.config();
            List<Integer> errors = new ArrayList<>();
            for (Wrong wrong : wrongs) {
                errors.add(error(admin.client(), wrong));
            }

            assertThat(errors).isEqualTo(wrongs.stream().map(Wrong::error).toList());
            assertThat(admin.config()).isEqualTo(config);
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ensembles")
    void permissionsAreCheckedAfterAllOtherErrors(LocalEnsemble ensemble) throws Exception {
        try (Administrator nobody = Administrator.withoutRights(ensemble.connectString())) {
            List<Wrong> wrongs = List.of(
                    new Wrong(ensemble.line(1, "participant"), null, null, 12345, -103),
                    new Wrong(null, "x", null, -1, -5),
                    new Wrong("server.9", null, null, -1, -8),
                    new Wrong(ensemble.line(1, "participant"), null, null, -1, -102));

            for (Wrong wrong : wrongs) {
                assertThat(error(nobody.client(), wrong)).as("%s", wrong).isEqualTo(wrong.error());
            }
        }
    }

    private static int error(ZooKeeperAdmin admin, Wrong wrong) throws InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            try {
                admin.reconfigure(wrong.joining(), wrong.leaving(), wrong.members(), wrong.version(), new Stat());
                return 0;
            } catch (KeeperException.ConnectionLossException again) {
                if (deadline.hasPassed()) {
                    throw new IllegalStateException("no answer to " + wrong, again);
                }
            } catch (KeeperException refused) {
                return refused.code().intValue();
            }
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ensembles")
    void theConfigurationListsTheMembersAndItsVersionIsTheZxidOfTheChange(LocalEnsemble ensemble) throws Exception {
        try (Administrator admin = Administrator.connect(ensemble.connectString())) {
            Stat stat = new Stat();
            String returned = new String(admin.client().reconfigure(null, "9", null, -1, stat), StandardCharsets.UTF_8);

            Stat read = new Stat();
            admin.client().getConfig(false, read);
            assertThat(returned)
                    .startsWith("server.1=127.0.0.1:")
                    .endsWith("version=" + Long.toHexString(stat.getMzxid()));
            assertThat(returned.lines().toList())
                    .hasSize(4)
                    .allMatch(line -> line.startsWith("version=") || line.contains(":participant"));
            assertThat(admin.config()).isEqualTo(returned);
            assertThat(read).isEqualTo(stat);
            assertThat(stat.getVersion()).isEqualTo(-1);
            assertThat(stat.getAversion()).isEqualTo(-1);
            assertThat(stat.getDataLength()).isEqualTo(returned.length());
        }
    }

    /** Truncated to 32 bits, the second and third id would be 2, which is a member. */
    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ensembles")
    void removingAnUnknownServerChangesNoMember(LocalEnsemble ensemble) throws Exception {
        try (Administrator admin = Administrator.connect(ensemble.connectString())) {
            for (String nobody : List.of("9", "4294967298", "-4294967294")) {
                assertThat(error(admin.client(), new Wrong(null, nobody, null, -1, 0)))
                        .isZero();
                assertThat(admin.config().lines()).as("without %s", nobody).hasSize(4);
            }
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ensembles")
    void aServerLosesAndRegainsItsVoteAndWatchersGetEvents(LocalEnsemble ensemble) throws Exception {
        ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
        ServerProcess changing = ensemble.server(leader.id() == 3 ? 2 : 3);
        List<EventType> heard = new CopyOnWriteArrayList<>();

        try (Administrator admin = Administrator.connect(leader.connectString());
                OfficialClient watcher = OfficialClient.connect(leader.connectString(), TIMEOUT_MS)) {
            watcher.zookeeper().getConfig(event -> heard.add(event.getType()), new Stat());
            String observed = admin.add(ensemble.line(changing.id(), "observer"));
            changing.awaitRole("observer", Deadline.in(TIMEOUT));
            String voting = admin.add(ensemble.line(changing.id(), "participant"));
            changing.awaitRole("follower", Deadline.in(TIMEOUT));

            assertThat(observed).contains(ensemble.line(changing.id(), "observer"));
            assertThat(voting).contains(ensemble.line(changing.id(), "participant"));
            Deadline.in(TIMEOUT)
                    .await("the watcher heard once", () -> heard.equals(List.of(EventType.NodeDataChanged)));
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("ensembles")
    void aCuratorClientLearnsOfTheOtherServersAndCanChangeThem(LocalEnsemble ensemble) throws Exception {
        try (Administrator admin = Administrator.connect(ensemble.connectString())) {
            admin.replace(IntStream.rangeClosed(1, 3)
                    .mapToObj(id -> ensemble.line(id, "participant"))
                    .collect(Collectors.joining(",")));
        }
        try (CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(ensemble.server(1).connectString())
                .authorization("digest", Administrator.AUTH.getBytes(StandardCharsets.UTF_8))
                .retryPolicy(new RetryNTimes(20, 500))
                .build()) {
            client.start();
            Deadline.in(TIMEOUT)
                    .await(
                            "it knows three servers",
                            () -> addresses(client)
                                    .equals(Set.copyOf(ensemble.servers().stream()
                                            .map(ServerProcess::connectString)
                                            .toList())));

            Stat stat = new Stat();
            byte[] returned = client.reconfig().leaving("9").storingStatIn(stat).forEnsemble();

            assertThat(client.getConfig().forEnsemble()).isEqualTo(returned);
            Deadline.in(TIMEOUT)
                    .await(
                            "it hears of the change",
                            () -> client.getCurrentConfig().getVersion() == stat.getMzxid());
        }
    }

    private static Set<String> addresses(CuratorFramework client) {
        return Set.of(client.getZookeeperClient().getCurrentConnectionString().split(",", -1));
    }

    /** Raft cannot add a server that does not answer, so Paddock refuses it; ZooKeeper accepts it. */
    @Test
    void anUnreachableServerCannotJoin() throws Exception {
        LocalEnsemble ensemble = paddock();
        long before = warningsOfSilence(ensemble);

        try (Administrator admin = Administrator.connect(ensemble.connectString())) {
            assertThat(error(admin.client(), new Wrong(NOBODY, null, null, -1, 0)))
                    .isEqualTo(-13);
            assertThat(warningsOfSilence(ensemble)).isEqualTo(before + 1);
        }
    }

    private static long warningsOfSilence(LocalEnsemble ensemble) throws IOException {
        long count = 0;
        for (ServerProcess server : ensemble.servers()) {
            count += Files.readAllLines(server.log()).stream()
                    .filter(line -> line.contains("start it first"))
                    .count();
        }
        return count;
    }

    /**
     * Raft needs the ports of every server; a leader that adopted such a text as its configuration could not continue.
     */
    @Test
    void theLeaderRestoresAnOverwrittenConfigurationZnode() throws Exception {
        LocalEnsemble ensemble = paddock();

        try (Administrator admin = Administrator.connect(ensemble.connectString())) {
            List<String> servers = servers(admin);
            for (String wrong : List.of(
                    "server.1=127.0.0.1:0:1:participant;2181\nversion=1",
                    servers.get(0) + "\n" + servers.get(0),
                    "no configuration")) {
                admin.client().setData("/zookeeper/config", wrong.getBytes(StandardCharsets.UTF_8), -1);

                Deadline.in(TIMEOUT).await("the configuration is right again", () -> listsServers(admin, servers));
                assertThat(error(admin.client(), new Wrong(null, "9", null, -1, 0)))
                        .isZero();
            }
            assertThat(ensemble.servers()).allMatch(ServerProcess::isAlive);
        }
    }

    private static boolean listsServers(Administrator admin, List<String> servers) {
        return returned(admin).equals(servers);
    }

    private static List<String> returned(Administrator admin) {
        try {
            return servers(admin);
        } catch (KeeperException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<String> servers(Administrator admin) throws KeeperException, InterruptedException {
        return admin.config().lines().filter(line -> line.startsWith("server.")).toList();
    }

    @Test
    void aMembersAddressIsNotChangedInPlace() throws Exception {
        LocalEnsemble ensemble = paddock();

        try (Administrator admin = Administrator.connect(ensemble.connectString())) {
            String moved = "server.2=127.0.0.1:1:2:participant;3";
            assertThat(error(admin.client(), new Wrong(moved, null, null, -1, 0)))
                    .isEqualTo(-8);
        }
    }

    @Test
    void aWholeListReplacesServersByOthersOneByOne() throws Exception {
        EnsembleSettings settings = Administrator.admittedTo(
                EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded());

        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            for (int id = 4; id <= 6; id++) {
                ensemble.prepareFurther(false).start();
            }
            String lines = IntStream.rangeClosed(4, 6)
                    .mapToObj(id -> ensemble.line(id, "participant"))
                    .collect(Collectors.joining(","));
            try (Administrator admin = Administrator.connect(ensemble.connectString())) {
                String returned = admin.replace(lines);

                assertThat(returned.lines()
                                .filter(line -> line.startsWith("server."))
                                .toList())
                        .containsExactlyElementsOf(List.of(lines.split(",", -1)));
                for (int id = 1; id <= 3; id++) {
                    ServerProcess outside = ensemble.server(id);
                    Deadline.in(TIMEOUT)
                            .await(
                                    outside + " serves nobody",
                                    () -> outside.words().role().isEmpty());
                    assertThat(outside.isAlive()).isTrue();
                }
                assertThat(ensemble.awaitLeader(TIMEOUT).id()).isGreaterThan(3);
            }
        }
    }

    @Test
    void aStandaloneServerRefusesReconfig() throws Exception {
        EnsembleSettings settings = Administrator.admittedTo(
                EnsembleSettings.of(KindsUnderTest.first(), 1).embedded());

        try (LocalEnsemble alone = LocalEnsemble.start(settings);
                Administrator admin = Administrator.connect(alone.connectString())) {
            assertThat(error(admin.client(), new Wrong(NOBODY, null, null, -1, 0)))
                    .isEqualTo(-6);
        }
    }

    private LocalEnsemble paddock() {
        Optional<LocalEnsemble> found = ensembles.stream()
                .filter(ensemble -> ensemble.settings().kind() == ServerKind.PADDOCK)
                .findFirst();
        assumeTrue(found.isPresent(), "a rule of Paddock's, which is not among the kinds asked for");
        return found.orElseThrow();
    }
}
