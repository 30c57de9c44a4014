package io.paddock.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.cli.SetQuotaCommand;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real releases of ClickHouse, which test-cluster/programs/clickhouse.sh provides. */
@Tag("surface")
@Tag("release")
final class ClickHouseTest {

    private static final Path PROGRAMS = Path.of("target", "clickhouse").toAbsolutePath();
    private static final Path MODULES = PROGRAMS.resolve("chdb/node_modules");
    private static final Path SCRIPT = Path.of("src", "test", "resources", "node", "clickhouse.js");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String END_MARK = "<done>";

    private static LocalEnsemble ensemble;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() throws Exception {
        ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withConfig("paddock.keeperExtensions", "true")
                .withConfig("jute.maxbuffer", "8388608")
                .withConfig("maxSessionTimeout", "60000"));
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @ParameterizedTest(name = "64-bit xids: {0}")
    @ValueSource(booleans = {false, true})
    void aKeeperMapTableTakesLargeInsertsAndSurvivesTheLossOfTheLeader(boolean hasLongXids) throws Exception {
        ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
        List<ServerProcess> others = ensemble.servers().stream()
                .filter(server -> server.id() != leader.id())
                .toList();
        long connectionsBefore = count(others, "connections");
        long longXidsBefore = count(List.of(leader), "long_xid_connections");

        try (ChildDialogue clickHouse = embedded(nodes(leader), hasLongXids)) {
            query(clickHouse, "CREATE DATABASE d ENGINE = Atomic");
            query(
                    clickHouse,
                    "CREATE TABLE d.m (k UInt64, v String) ENGINE = KeeperMap('/m" + hasLongXids + "') PRIMARY KEY k");
            query(clickHouse, "INSERT INTO d.m SELECT number, toString(number) FROM numbers(20000)");
            assertThat(query(clickHouse, "SELECT count(), sum(toUInt64(v)) FROM d.m"))
                    .isEqualTo("20000\t199990000");
            assertThat(query(clickHouse, "SELECT v FROM d.m WHERE k IN (7, 99999)"))
                    .isEqualTo("7");
            assertThat(count(List.of(leader), "multi_read")).isPositive();
            assertThat(count(List.of(leader), "create_if_not_exists")).isPositive();
            assertThat(count(List.of(leader), "long_xid_connections") > longXidsBefore)
                    .isEqualTo(hasLongXids);

            leader.kill9();
            ensemble.awaitLeader(TIMEOUT);

            query(clickHouse, "DELETE FROM d.m WHERE k >= 5000");
            query(clickHouse, "INSERT INTO d.m VALUES (7, 'new')");
            assertThat(query(clickHouse, "SELECT count(), countIf(v = 'new') FROM d.m"))
                    .isEqualTo("5000\t1");
            query(clickHouse, "DROP TABLE d.m SYNC");
            // The library cannot replicate rows, but it deletes the znodes of such a table with opcode 503.
            query(
                    clickHouse,
                    "CREATE TABLE d.r (k UInt64) ENGINE = ReplicatedMergeTree('/r" + hasLongXids
                            + "', 'a') ORDER BY k");
            query(clickHouse, "DROP TABLE d.r SYNC");
            assertThat(count(others, "connections")).isGreaterThan(connectionsBefore);
            assertThat(count(others, "remove_recursive")).isPositive();
        } finally {
            if (!leader.isAlive()) {
                leader.start();
                ensemble.awaitServing();
            }
        }
    }

    @Test
    void aTableBeyondTheCacheIsReadAndOneBeyondTheMemoryIsReported() throws Exception {
        String select = "SELECT count(), sum(length(v)) FROM d.m SETTINGS max_threads = ";
        try (LocalEnsemble single = LocalEnsemble.start(single(true).withJvmArgument("-Xmx256m"));
                ChildDialogue clickHouse = embedded(node(single.server(1)), false)) {
            createTable(clickHouse);
            for (int row = 0; row < 25_000; row += 200) {
                query(clickHouse, "INSERT INTO d.m SELECT number, repeat('v', 4096) FROM numbers(" + row + ", 200)");
            }

            assertThat(query(clickHouse, select + 2)).isEqualTo("25000\t102400000");
            assertThat(attempt(clickHouse, select + 1)).contains("failed: ", "System error");
            assertThat(query(clickHouse, select + "1, max_block_size = 5000")).isEqualTo("25000\t102400000");
            assertThat(count(single.servers(), "connections")).as("sessions").isOne();
        }
    }

    @ParameterizedTest(name = "extensions: {0}")
    @ValueSource(booleans = {false, true})
    void anInsertBeyondAQuotaIsReported(boolean hasExtensions) throws Exception {
        try (LocalEnsemble single = LocalEnsemble.start(single(hasExtensions).withConfig("enforceQuota", "true"));
                ChildDialogue clickHouse = embedded(node(single.server(1)), false);
                OfficialClient operator = OfficialClient.connect(
                        "127.0.0.1:" + single.server(1).address().getPort(), 60_000)) {
            createTable(clickHouse);
            StatsTrack quota = new StatsTrack();
            quota.setByteHardLimit(10_000);
            SetQuotaCommand.createQuota(operator.zookeeper(), "/maps", quota);

            assertThat(attempt(clickHouse, "INSERT INTO d.m VALUES (1, repeat('v', 20000))"))
                    .contains("failed: ", "System error");
            query(clickHouse, "INSERT INTO d.m VALUES (2, 'v')");
            assertThat(query(clickHouse, "SELECT k FROM d.m")).isEqualTo("2");
        }
    }

    private static EnsembleSettings single(boolean hasExtensions) {
        return EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .withConfig("paddock.keeperExtensions", Boolean.toString(hasExtensions))
                .withConfig("jute.maxbuffer", "8388608")
                .withConfig("maxSessionTimeout", "60000");
    }

    private static void createTable(ChildDialogue clickHouse) throws IOException, InterruptedException {
        query(clickHouse, "CREATE DATABASE d ENGINE = Atomic");
        query(clickHouse, "CREATE TABLE d.m (k UInt64, v String) ENGINE = KeeperMap('/m') PRIMARY KEY k");
    }

    /** Starts ClickHouse 26 as a library. It connects to the first of the nodes that runs. */
    private ChildDialogue embedded(String nodes, boolean hasLongXids) throws IOException, InterruptedException {
        Clients.require("chdb (npm)", List.of("node", "-e", "require('" + MODULES.resolve("chdb") + "')"));
        Path configuration = Files.writeString(folder.resolve("config.xml"), """
                <clickhouse>
                  <zookeeper>
                    %s
                    <zookeeper_load_balancing>in_order</zookeeper_load_balancing>
                    <session_timeout_ms>60000</session_timeout_ms>
                    <operation_timeout_ms>60000</operation_timeout_ms>
                    <use_xid_64>%s</use_xid_64>
                    <use_compression>true</use_compression>
                  </zookeeper>
                  <keeper_map_path_prefix>/maps</keeper_map_path_prefix>
                </clickhouse>
                """.formatted(nodes, hasLongXids));
        return ChildDialogue.with(List.of(
                "node",
                SCRIPT.toString(),
                MODULES.toString(),
                folder.resolve("data").toString(),
                configuration.toString()));
    }

    private static String nodes(ServerProcess first) {
        StringBuilder nodes = new StringBuilder();
        Stream.concat(Stream.of(first), ensemble.servers().stream())
                .distinct()
                .forEach(server -> nodes.append(node(server)));
        return nodes.toString();
    }

    private static String node(ServerProcess server) {
        return "<node><host>127.0.0.1</host><port>" + server.address().getPort() + "</port></node>";
    }

    private static String query(ChildDialogue clickHouse, String query) throws IOException, InterruptedException {
        String result = attempt(clickHouse, query);
        assertThat(result).as(query).doesNotContain("failed: ");
        return result;
    }

    private static String attempt(ChildDialogue clickHouse, String query) throws IOException, InterruptedException {
        clickHouse.send(query);
        clickHouse.hear(END_MARK + "\n");
        return clickHouse.unread().replace(END_MARK, "").strip();
    }

    private static long count(List<ServerProcess> servers, String name) throws IOException, InterruptedException {
        long sum = 0;
        for (ServerProcess server : servers) {
            sum += Long.parseLong(server.metrics().get("zk_keeper_" + name));
        }
        return sum;
    }

    @Test
    void debiansServerReplicatesATableBetweenTwoReplicas() throws Exception {
        Path home = PROGRAMS.resolve("debian");
        Clients.require("clickhouse-server (Debian)", List.of("test", "-e", home + "/complete"));
        String create = "CREATE TABLE t (k UInt64) ENGINE = ReplicatedMergeTree('/replicated', '%s') ORDER BY k";

        try (ClickHouseServer one = new ClickHouseServer(home, folder.resolve("one"), nodes(ensemble.server(1)));
                ClickHouseServer two = new ClickHouseServer(home, folder.resolve("two"), nodes(ensemble.server(2)))) {
            one.awaitResult("SELECT 1", "1");
            two.awaitResult("SELECT 1", "1");
            one.query(create.formatted("one"));
            two.query(create.formatted("two"));

            one.query("INSERT INTO t SELECT number FROM numbers(1000)");
            two.awaitResult("SELECT count() FROM t", "1000");
            two.query("INSERT INTO t SELECT number + 1000 FROM numbers(1000)");

            one.awaitResult("SELECT count(), sum(k) FROM t", "2000\t1999000");
        }
    }
}
