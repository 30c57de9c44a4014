package io.paddock.cluster.membership;

import static io.paddock.cluster.fault.Operator.logOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

/** Changes an ensemble without reconfig: through the server.N lines of each zoo.cfg, and restarts. */
final class ListedMembersTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int TIMEOUT_MS = 20_000;
    private static final int NOT_STARTED = 1;

    @Test
    void aStandaloneServerGrowsToAnEnsembleAndShrinksAgain() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            fillAlone(ensemble.server(1));

            for (ServerProcess server : ensemble.servers()) {
                server.start();
            }
            awaitMembers(ensemble.server(3), "1", "2", "3");
            assertThat(dataAt(ensemble.server(3))).isEqualTo("before");

            ensemble.server(3).stop();
            list(ensemble.server(1), "server\\.3=.*");
            ensemble.server(1).stop();
            ensemble.server(1).start();
            list(ensemble.server(2), "server\\.3=.*");
            ServerJvm.restart(ensemble.server(2));
            awaitMembers(ensemble.server(2), "1", "2");

            ServerJvm.kill9(ensemble.server(2));
            ensemble.server(1).stop();
            list(ensemble.server(2), "server\\..*");
            ServerJvm.start(ensemble.server(2));
            assertThat(ensemble.server(2).awaitExit(Deadline.in(TIMEOUT))).isEqualTo(NOT_STARTED);
            assertThat(Files.readString(ensemble.server(2).log()))
                    .contains("Paddock cannot start: the data belongs to the ensemble of servers 1 2");

            ensemble.server(2).startWith(List.of("-Dpaddock.startAlone=true"));
            ensemble.server(2).awaitServing(Deadline.in(TIMEOUT));
            assertThat(dataAt(ensemble.server(2))).isEqualTo("before");
        }
    }

    @Test
    void anEnsembleFoundedWithoutAServerDoesNotReplaceItsData() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            ServerProcess old = ensemble.server(1);
            fillAlone(old);
            ensemble.server(2).start();
            ensemble.server(3).start();
            ensemble.awaitServing();

            ServerJvm.start(old);

            assertThat(old.awaitExit(Deadline.in(TIMEOUT))).isEqualTo(NOT_STARTED);
            assertThat(Files.readString(old.log())).contains("the other servers have formed an ensemble without it");
            list(old, "server\\..*");
            old.start();
            old.awaitServing(Deadline.in(TIMEOUT));
            assertThat(dataAt(old)).isEqualTo("before");
        }
    }

    @Test
    void aSecondStandaloneServerWithTheSameLinesWaitsAndCanGoBack() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            ServerProcess second = ensemble.server(2);
            fillAlone(ensemble.server(1));
            fillAlone(second);
            ensemble.server(1).start();
            ensemble.server(3).start();
            assertThat(dataAt(awaitServing(ensemble.server(3)))).isEqualTo("before");
            ensemble.server(1).stop();

            int logged = logOf(second).length();
            ServerJvm.start(second);

            Deadline.in(TIMEOUT)
                    .await(
                            "server 2 serves, or logs why it does not",
                            () -> logOf(second).substring(logged).matches("(?s).*(cannot elect|is now LEADING).*"));
            assertThat(logOf(second).substring(logged))
                    .contains("server 3 has the data of another ensemble")
                    .doesNotContain("is now LEADING");
            second.stop();
            list(second, "server\\..*");
            second.start();
            assertThat(dataAt(awaitServing(second))).isEqualTo("before");
        }
    }

    /** Without {@code myid}, each of them has been server 1. */
    @Test
    void standaloneServersWithoutATransactionFormAnEnsemble() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            for (ServerProcess server : ensemble.servers()) {
                String all = Files.readString(server.config());
                Path myid = server.dataFolder().resolve("myid");
                list(server, "server\\..*");
                Files.writeString(myid, server.id() == 3 ? "1" : String.valueOf(server.id()));
                server.start();
                awaitServing(server).stop();
                Files.writeString(server.config(), all);
                Files.writeString(myid, String.valueOf(server.id()));
            }

            for (ServerProcess server : ensemble.servers()) {
                server.start();
            }

            for (ServerProcess server : ensemble.servers()) {
                awaitMembers(server, "1", "2", "3");
            }
        }
    }

    @Test
    void standaloneServersWithDataAllWaitAndNameTheCause() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
            for (ServerProcess server : ensemble.servers()) {
                fillAlone(server);
            }

            for (ServerProcess server : ensemble.servers()) {
                server.start();
                Deadline.in(TIMEOUT).await("a branch", () -> logOf(server).contains("continues from the copy of this"));
            }

            String cause = "cannot elect a leader: servers 1, 2 have another cluster ID.";
            ServerProcess last = ensemble.server(3);
            Deadline.in(TIMEOUT).await("the cause in the log", () -> logOf(last).contains(cause));
            assertThat(EmbeddedShell.outputOf(last.connectString(), "health")).contains(cause);
        }
    }

    private static ServerProcess awaitServing(ServerProcess server) throws Exception {
        server.awaitServing(Deadline.in(TIMEOUT));
        return server;
    }

    /** Runs the server alone once to create data, then restores its zoo.cfg. */
    private static void fillAlone(ServerProcess server) throws Exception {
        String all = Files.readString(server.config());
        list(server, "server\\..*");
        server.start();
        server.awaitServing(Deadline.in(TIMEOUT));
        try (OfficialClient client = OfficialClient.connect(server.connectString(), TIMEOUT_MS)) {
            client.zookeeper()
                    .create(
                            "/data",
                            "before".getBytes(StandardCharsets.UTF_8),
                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT);
        }
        server.stop();
        Files.writeString(server.config(), all);
    }

    /** Removes matching lines from the server's zoo.cfg. */
    private static void list(ServerProcess server, String without) throws IOException {
        List<String> lines = Files.readAllLines(server.config());
        Files.write(
                server.config(),
                lines.stream().filter(line -> !line.matches(without)).toList());
    }

    private static void awaitMembers(ServerProcess server, String... ids) throws Exception {
        server.awaitServing(Deadline.in(TIMEOUT));
        try (OfficialClient client = OfficialClient.connect(server.connectString(), TIMEOUT_MS)) {
            Deadline.in(TIMEOUT)
                    .await(
                            "the members are " + String.join(", ", ids),
                            () -> members(client.zookeeper()).equals(List.of(ids)));
        }
    }

    private static List<String> members(ZooKeeper client) throws InterruptedException {
        try {
            return new String(client.getConfig(false, new Stat()), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("server."))
                    .map(line -> line.substring("server.".length(), line.indexOf('=')))
                    .toList();
        } catch (KeeperException.ConnectionLossException again) {
            return List.of();
        } catch (KeeperException failed) {
            throw new IllegalStateException(failed);
        }
    }

    private static String dataAt(ServerProcess server) throws Exception {
        try (OfficialClient client = OfficialClient.connect(server.connectString(), TIMEOUT_MS)) {
            client.zookeeper().sync("/data", (code, path, context) -> {}, null);
            return new String(client.zookeeper().getData("/data", false, null), StandardCharsets.UTF_8);
        }
    }
}
