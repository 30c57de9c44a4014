package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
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
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All servers stop, get new addresses in each zoo.cfg, and start again. */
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

    /** So it is with a new server that is killed when it has the log, before it has compared the addresses. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServerWithOnlyTheEarlierAddressesIsFoundByTheOthers(boolean hasLeader) throws Exception {
        EnsembleSettings settings =
                EnsembleSettings.of(ServerKind.PADDOCK, SERVERS).embedded().withConfig("reconfigEnabled", "true");
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            renumber(ensemble.servers());
            start(ensemble);
            stop(ensemble);
            ServerProcess unaware = ensemble.server(SERVERS);
            // Server 1 misses a term, so it gets no vote from the others.
            ensemble.server(2).start();
            unaware.start();
            unaware.awaitServing(Deadline.in(TIMEOUT));
            unaware.stop();
            ensemble.server(2).stop();
            move(ensemble.servers());
            Files.delete(unaware.dataFolder().resolve("listed-servers"));

            ensemble.server(1).start();
            if (hasLeader) {
                ensemble.server(2).start();
                ensemble.server(1).awaitServing(Deadline.in(TIMEOUT));
            }
            unaware.start();

            unaware.awaitServing(Deadline.in(TIMEOUT));
        }
    }

    /** A server without data has never had the earlier lines, whose addresses it finds in the log. */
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
            addresses.add("127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next());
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
