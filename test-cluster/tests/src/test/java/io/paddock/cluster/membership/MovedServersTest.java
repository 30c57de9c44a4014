package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers stop, get new addresses, and start again. */
final class MovedServersTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int TIMEOUT_MS = 20_000;
    private static final int SERVERS = 3;

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void movedServersServeAtTheirNewAddressesAndPublishThem(String reconfigEnabled) throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, SERVERS)
                .embedded()
                .withConfig("reconfigEnabled", reconfigEnabled);
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            renumber(ensemble.servers());
            start(ensemble);
            try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS)) {
                client.zookeeper().create("/kept", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            stop(ensemble);
            List<String> addresses = move(ensemble.servers());
            // The data of one server is left behind on its earlier machine.
            empty(ensemble.server(SERVERS));

            start(ensemble);

            try (OfficialClient client = OfficialClient.connect(ensemble.connectString(), TIMEOUT_MS)) {
                assertThat(client.zookeeper().exists("/kept", false)).isNotNull();
                Deadline.in(TIMEOUT)
                        .await(
                                "/zookeeper/config has " + addresses,
                                () -> addresses.stream().allMatch(config(client.zookeeper())::contains));
            }

            assertThatAReplacedServerOutlivesTheLeader(ensemble);
        }
    }

    @Test
    void aNewServerThatListsOnlyTheLeaderJoinsMovedServers() throws Exception {
        EnsembleSettings settings = Administrator.admittedTo(
                EnsembleSettings.of(ServerKind.PADDOCK, SERVERS).embedded());
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            renumber(ensemble.servers());
            start(ensemble);
            stop(ensemble);
            move(ensemble.servers());
            start(ensemble);
            ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
            ServerProcess added = ensemble.prepareFurther(false);
            String ownLine = ensemble.line(added.id(), "participant");
            listOnly(added, lineOf(leader), ownLine);

            added.start();
            try (Administrator admin = Administrator.connect(leader.connectString())) {
                admin.add(ownLine);
            }

            added.awaitServing(Deadline.in(TIMEOUT));
            assertThatTheOthersOutliveTheLeader(ensemble);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void oneServerMovesAgainAndAgainWhileOnlyItsOwnLineChanges(String reconfigEnabled) throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, SERVERS)
                .embedded()
                .withConfig("reconfigEnabled", reconfigEnabled);
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            ServerProcess moving = ensemble.awaitLeader(TIMEOUT);
            for (boolean isWiped : List.of(false, true)) {
                moving.stop();
                String address = freeAddress() + ":participant;" + moving.connectString();
                setLine(moving, moving.id(), address);
                if (isWiped) {
                    moving.wipe();
                }

                moving.start();

                awaitPublished(ensemble, "server." + moving.id() + "=" + address);
            }
            assertThatTheOthersOutliveTheLeader(ensemble);
        }
    }

    @Test
    void aFileFromBeforeAReconfigChangesNothing() throws Exception {
        EnsembleSettings settings = Administrator.admittedTo(
                EnsembleSettings.of(ServerKind.PADDOCK, SERVERS).embedded());
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            List<ServerProcess> staying = List.of(ensemble.server(1), ensemble.server(2));
            List<String> firstFiles = List.of(
                    Files.readString(staying.getFirst().config()),
                    Files.readString(staying.getLast().config()));
            start(ensemble);
            try (Administrator admin = Administrator.connect(staying.getFirst().connectString())) {
                admin.remove(SERVERS);
                ensemble.server(SERVERS).stop();
                ensemble.prepareElsewhere(SERVERS).start();
                admin.add(ensemble.line(SERVERS, "participant"));
            }
            for (boolean isFirstFile : List.of(false, true)) {
                for (ServerProcess server : staying) {
                    server.stop();
                }
                for (ServerProcess server : staying) {
                    if (isFirstFile) {
                        Files.writeString(server.config(), firstFiles.get(server.id() - 1));
                    }
                    server.start();
                }

                awaitPublished(ensemble, ensemble.line(SERVERS, "participant"));
            }
            assertThatTheOthersOutliveTheLeader(ensemble);
        }
    }

    /** The file and the log of the moving server know neither change. */
    @Test
    void aServerMovesWhileAnotherOneIsAddedAndWhileItIsRemoved() throws Exception {
        EnsembleSettings settings = Administrator.admittedTo(
                EnsembleSettings.of(ServerKind.PADDOCK, SERVERS).embedded());
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                Administrator admin = Administrator.connect(ensemble.server(1).connectString());
                ExecutorService operator = Executors.newSingleThreadExecutor()) {
            ServerProcess moving = ensemble.server(SERVERS);
            ServerProcess further = ensemble.prepareFurther(false);
            further.start();
            for (boolean adds : List.of(true, false)) {
                moving.stop();
                String address = freeAddress() + ":participant;" + moving.connectString();
                setLine(moving, SERVERS, address);

                Future<String> change = operator.submit(() ->
                        adds ? admin.add(ensemble.line(further.id(), "participant")) : admin.remove(further.id()));
                moving.start();

                assertThat(change).succeedsWithin(TIMEOUT);
                moving.awaitServing(Deadline.in(TIMEOUT));
                Deadline.in(TIMEOUT)
                        .await(
                                "the new address is published",
                                () -> admin.servers().contains("server." + SERVERS + "=" + address));
                assertThat(admin.servers()).hasSize(adds ? SERVERS + 1 : SERVERS);
            }
            further.stop();
            assertThatTheOthersOutliveTheLeader(ensemble);
        }
    }

    @Test
    void aMovedServerSaysThatItWaitsForTheOtherVoters() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(
                EnsembleSettings.of(ServerKind.PADDOCK, SERVERS).embedded())) {
            ServerProcess moving = ensemble.server(SERVERS);
            ensemble.server(1).stop();
            moving.stop();
            setLine(moving, SERVERS, freeAddress() + ":participant;" + moving.connectString());

            moving.start();

            Deadline.in(TIMEOUT)
                    .await(
                            "the moved server names its wait",
                            () -> waitOf(moving).contains("Server 3 has a new address"));
            ensemble.server(1).start();
            ensemble.awaitServing();
        }
    }

    private static String waitOf(ServerProcess server) {
        try {
            return server.words().answer("wait");
        } catch (IOException notListeningYet) {
            return notListeningYet.toString();
        }
    }

    /** The copy has a line of its own, and one of the other servers has that line too. */
    @Test
    void aCopyOfADataDirectoryDoesNotDisplaceItsRunningOriginal() throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, SERVERS);
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings.embedded());
                LocalEnsemble elsewhere = LocalEnsemble.prepare(settings)) {
            ServerProcess original = ensemble.server(SERVERS);
            ServerProcess copy = elsewhere.server(SERVERS);
            String line = "server." + SERVERS + "=" + addressOf(ensemble, SERVERS);
            original.stop();
            copy.putBack(original.copyData());
            original.start();
            ensemble.awaitServing();
            for (int id = 1; id < SERVERS; id++) {
                setLine(copy, id, addressOf(ensemble, id));
            }
            ensemble.server(1).stop();
            setLine(ensemble.server(1), SERVERS, addressOf(elsewhere, SERVERS));
            ensemble.server(1).start();
            ensemble.awaitServing();

            copy.start();

            Deadline.in(TIMEOUT).await("the copy exits", () -> !copy.isAlive());
            assertThat(copy.log()).content().contains("another server with id " + SERVERS + " runs at");
            ensemble.server(2).stop();
            awaitPublished(ensemble, line);
        }
    }

    /** If it stayed, the others would take it for a service on old data, and yield to it in their next election. */
    @Test
    void anOriginalThatWasReplacedDuringAPauseExits() throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, SERVERS);
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings.embedded());
                LocalEnsemble elsewhere = LocalEnsemble.prepare(settings)) {
            ServerProcess copy = ensemble.server(SERVERS);
            ServerProcess original = elsewhere.server(SERVERS);
            copy.stop();
            original.putBack(copy.copyData());
            for (int id = 1; id < SERVERS; id++) {
                setLine(original, id, addressOf(ensemble, id));
            }
            original.start();
            original.awaitServing(Deadline.in(TIMEOUT));
            original.pause();
            copy.start();
            ensemble.awaitServing();

            original.resume();

            Deadline.in(TIMEOUT).await("the original exits", () -> !original.isAlive());
            assertThat(original.log()).content().contains("another server with id " + SERVERS + " runs at");
            assertThatTheOthersOutliveTheLeader(ensemble);
        }
    }

    /** The log of the previous release keeps the first addresses, and only its servers' own files know of the move. */
    @Test
    @Tag("release")
    void serversThatHaveMovedUnderThePreviousReleaseAreUpgradedOneByOne() throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, SERVERS)
                .embedded()
                .withConfig("reconfigEnabled", "true")
                .withConfig("paddock.finalizeUpgrades", "true");
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            Optional<ReleasedBuild> previous = Optional.of(ReleasedBuild.of(ReleasedBuild.PREVIOUS));
            ensemble.servers().forEach(server -> server.install(previous));
            renumber(ensemble.servers());
            start(ensemble);
            stop(ensemble);
            List<String> addresses = move(ensemble.servers());
            start(ensemble);

            for (ServerProcess server : ensemble.servers()) {
                server.stop();
                server.install(Optional.empty());
                server.start();
                awaitPublished(ensemble, addresses.get(server.id() - 1));
            }

            for (ServerProcess server : ensemble.servers()) {
                Path earlierLines = server.dataFolder().resolve("listed-servers");
                Deadline.in(TIMEOUT)
                        .await(server + " has deleted its earlier lines", () -> !Files.exists(earlierLines));
            }
            assertThatAReplacedServerOutlivesTheLeader(ensemble);
            for (String address : addresses) {
                awaitPublished(ensemble, address);
            }
        }
    }

    private static void awaitPublished(LocalEnsemble ensemble, String line) throws Exception {
        ensemble.awaitServing();
        for (ServerProcess server : ensemble.servers()) {
            if (server.isAlive()) {
                try (OfficialClient client = OfficialClient.connect(server.connectString(), TIMEOUT_MS)) {
                    Deadline.in(TIMEOUT)
                            .await(
                                    server + " publishes " + line,
                                    () -> config(client.zookeeper()).contains(line));
                }
            }
        }
    }

    private static String addressOf(LocalEnsemble ensemble, int id) {
        List<Integer> ports = ensemble.peerPorts(id);
        return "127.0.0.1:" + ports.getFirst() + ":" + ports.getLast();
    }

    private static String freeAddress() throws IOException {
        return "127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next();
    }

    private static void setLine(ServerProcess server, int id, String value) throws IOException {
        String config = Files.readString(server.config());
        Files.writeString(server.config(), config.replaceAll("(?m)^(server\\." + id + "=).*", "$1" + value));
    }

    /** A server without data replays the entries with the earlier addresses. */
    private static void assertThatAReplacedServerOutlivesTheLeader(LocalEnsemble ensemble) throws Exception {
        ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
        ServerProcess replaced = ensemble.server(leader.id() % SERVERS + 1);
        replaced.stop();
        empty(replaced);
        replaced.start();
        ensemble.awaitServing();

        assertThatTheOthersOutliveTheLeader(ensemble);
    }

    private static void assertThatTheOthersOutliveTheLeader(LocalEnsemble ensemble) throws Exception {
        ensemble.awaitLeader(TIMEOUT).stop();

        ensemble.awaitLeader(TIMEOUT);
        for (ServerProcess server : ensemble.servers()) {
            if (server.isAlive()) {
                server.awaitServing(Deadline.in(TIMEOUT));
            }
        }
    }

    private static void start(LocalEnsemble ensemble) throws Exception {
        for (ServerProcess server : ensemble.servers()) {
            server.start();
        }
        ensemble.awaitServing();
    }

    private static void stop(LocalEnsemble ensemble) throws InterruptedException {
        for (ServerProcess server : ensemble.servers()) {
            server.stop();
        }
    }

    private static String lineOf(ServerProcess server) throws IOException {
        return Files.readAllLines(server.config()).stream()
                .filter(line -> line.startsWith("server." + (server.id() - 1) + "="))
                .findFirst()
                .orElseThrow();
    }

    private static void listOnly(ServerProcess server, String... lines) throws IOException {
        List<String> config = new ArrayList<>(Files.readAllLines(server.config()));
        config.removeIf(line -> line.startsWith("server."));
        config.addAll(List.of(lines));
        Files.write(server.config(), config);
    }

    /** Counts from 0, as some ensembles of ZooKeeper do. */
    private static void renumber(List<ServerProcess> servers) throws IOException {
        for (ServerProcess server : servers) {
            String config = Files.readString(server.config());
            for (int i = 0; i < SERVERS; i++) {
                config = config.replace("server." + (i + 1) + "=", "server." + i + "=");
            }
            Files.writeString(server.config(), config);
            writeId(server);
        }
    }

    private static void empty(ServerProcess server) throws IOException {
        server.wipe();
        writeId(server);
    }

    private static void writeId(ServerProcess server) throws IOException {
        Files.writeString(server.dataFolder().resolve("myid"), (server.id() - 1) + "\n");
    }

    private static List<String> move(List<ServerProcess> servers) throws Exception {
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < SERVERS; i++) {
            addresses.add(freeAddress());
        }
        for (ServerProcess server : servers) {
            String config = Files.readString(server.config());
            for (int i = 0; i < SERVERS; i++) {
                config = config.replaceAll("(server\\." + i + "=)127.0.0.1:\\d+:\\d+", "$1" + addresses.get(i));
            }
            Files.writeString(server.config(), config);
        }
        return addresses;
    }

    private static String config(ZooKeeper client) throws InterruptedException {
        try {
            return new String(client.getConfig(false, new Stat()), StandardCharsets.UTF_8);
        } catch (KeeperException.ConnectionLossException again) {
            return "";
        } catch (KeeperException failed) {
            throw new IllegalStateException(failed);
        }
    }
}
