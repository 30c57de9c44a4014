package io.paddock.cluster.faults.applications;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.applications.StoreClient.Command;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A Kafka broker that logs in with SASL and creates its chroot shares an ensemble with a shop. Neither sets ACLs. */
@Tag("release")
final class KafkaTenantTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int SESSION_MS = 40_000;
    private static final String SHOP_LOGIN = "shop:secret";
    private static final String LOGIN_MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule required ";

    @TempDir
    private Path directory;

    private LocalEnsemble ensemble;

    @RegisterExtension
    final AfterTestExecutionCallback keepsLogs =
            test -> test.getExecutionException().ifPresent(failure -> ensemble.keepFiles());

    @BeforeEach
    void startEnsemble() throws Exception {
        ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withConfig(
                        "paddock.accessRules",
                        writeRulesWith("sasl:former /former cdrwa").toString())
                .withConfig("authProvider.sasl", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                .withJvmArgument(jaasOption("Server", "user_kafka=\"secret\"")));
    }

    @AfterEach
    void close() {
        ensemble.close();
    }

    @Test
    void kafkaWorksAsATenantThroughALeaderKillAndAReloadAndSharesNoZnodes() throws Exception {
        List<String> login = List.of(jaasOption("Client", "username=\"kafka\" password=\"secret\""));
        try (ApplicationCluster kafka = new ApplicationCluster(Application.KAFKA, ensemble, "/kafka", login)) {
            try (OfficialClient shop = shop()) {
                shop.zookeeper().create("/shop", "prices".getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            start(kafka);
            int records = fillNewTopic(kafka, 0);
            String registration = registration(kafka);

            killLeaderAndTheBrokersServer();
            records = fillNewTopic(kafka, records);
            reload();
            fillNewTopic(kafka, records);

            assertThat(registration(kafka)).isEqualTo(registration);
            assertThatNeitherReadsTheOthersZnodes(kafka);
        }
    }

    private void start(ApplicationCluster kafka) throws Exception {
        kafka.install();
        kafka.startNode();
        Deadline.in(TIMEOUT).await("the broker registers", () -> {
            kafka.expectNodesAlive();
            // The broker's own znode and that of the controller.
            return answer(ensemble.server(1), "mntr").matches("(?s).*zk_ephemerals_count\\t[2-9]\\n.*");
        });
        kafka.startClient();
        Deadline.in(TIMEOUT)
                .await("the broker coordinates", () -> kafka.ports().contains(kafka.ask(Command.COORDINATOR)));
    }

    /** The controller learns of a new topic through a watch. Returns how many records all topics have delivered. */
    private int fillNewTopic(ApplicationCluster kafka, int earlierRecords) throws Exception {
        int produced = kafka.ask(Command.FILL_NEW_TABLE);
        assertThat(produced).isPositive();
        assertThat(kafka.ask(Command.VERIFY)).isEqualTo(earlierRecords + produced);
        assertThatNothingWasDenied();
        return earlierRecords + produced;
    }

    private void assertThatNothingWasDenied() throws Exception {
        for (ServerProcess server : ensemble.servers()) {
            assertThat(server.metrics()).as("%s", server).containsEntry("zk_access_rule_denials", "0");
        }
    }

    /** Returns the session that owns the broker's ephemeral. */
    private String registration(ApplicationCluster kafka) throws Exception {
        String stat = asKafka(
                kafka, "stat", "/kafka/brokers/ids/" + kafka.ports().iterator().next());
        assertThat(stat).contains("ephemeralOwner = 0x");
        return stat.replaceFirst("(?s).*ephemeralOwner = (\\w+).*", "$1");
    }

    /** The broker chooses its server at random, and must restore its watches at least once. */
    private void killLeaderAndTheBrokersServer() throws Exception {
        ServerProcess brokers = ensemble.servers().stream()
                .filter(server -> answer(server, "wchs").matches("(?s).*Total watches:[1-9].*"))
                .findFirst()
                .orElseThrow();
        ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
        killAndRestart(leader);
        if (brokers.id() != leader.id()) {
            killAndRestart(brokers);
        }
    }

    private void killAndRestart(ServerProcess server) throws Exception {
        assertThatNothingWasDenied();
        server.kill9();
        ensemble.awaitLeader(TIMEOUT);
        server.start();
        ensemble.awaitServing();
    }

    private void reload() throws Exception {
        writeRulesWith("sasl:later /later cdrwa\nsasl:later /more r");
        for (ServerProcess server : ensemble.servers()) {
            Deadline.in(TIMEOUT)
                    .await(
                            server + " loads the rules",
                            () -> contentOf(server.log().toFile(), ISO_8859_1).contains("loaded 4 access rules"));
        }
    }

    private void assertThatNeitherReadsTheOthersZnodes(ApplicationCluster kafka) throws Exception {
        assertThat(asKafka(kafka, "get", "/shop"))
                .contains("Insufficient permission : /shop")
                .doesNotContain("prices");
        try (OfficialClient client = shop()) {
            ZooKeeper shop = client.zookeeper();
            assertThat(shop.getData("/shop", false, null)).asString(UTF_8).isEqualTo("prices");
            for (String path : List.of("/kafka", "/kafka/controller", "/kafka/brokers/topics")) {
                assertThatThrownBy(() -> shop.getData(path, false, null)).isInstanceOf(NoAuthException.class);
                assertThatThrownBy(() -> shop.getChildren(path, false)).isInstanceOf(NoAuthException.class);
            }
        }
    }

    /** Runs ZooKeeper's shell with the broker's credentials, and without its chroot. */
    private String asKafka(ApplicationCluster kafka, String command, String path) throws Exception {
        return kafka.outputOf(
                List.of("org.apache.zookeeper.ZooKeeperMain", "-server", ensemble.connectString(), command, path));
    }

    private OfficialClient shop() throws IOException, InterruptedException {
        OfficialClient client = OfficialClient.connect(ensemble.connectString(), SESSION_MS);
        client.zookeeper().addAuthInfo("digest", SHOP_LOGIN.getBytes(UTF_8));
        return client;
    }

    private Path writeRulesWith(String others) throws Exception {
        String shop = "digest:" + DigestAuthenticationProvider.generateDigest(SHOP_LOGIN) + " /shop cdrwa";
        Path next = Files.write(directory.resolve("next.rules"), List.of(others, "sasl:kafka /kafka cdrwa", shop));
        return Files.move(next, directory.resolve("access.rules"), StandardCopyOption.ATOMIC_MOVE);
    }

    private String jaasOption(String section, String options) throws IOException {
        Path file = directory.resolve(section + ".jaas");
        Files.writeString(file, section + " { " + LOGIN_MODULE + options + "; };");
        return "-Djava.security.auth.login.config=" + file;
    }

    private static String answer(ServerProcess server, String word) {
        try {
            return server.words().answer(word);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
