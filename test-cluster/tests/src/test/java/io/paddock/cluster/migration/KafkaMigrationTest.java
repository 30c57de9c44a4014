package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.packages.Installation;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of docs/zookeeper/migrate.md on a Kafka that its own scripts have started. No package registry has those
 * scripts, so {@code KAFKA_HOME} must name an archive or a checkout of Kafka 3.9. The jars come from Maven.
 */
@Tag("release")
final class KafkaMigrationTest {
    private static final Path CHECKOUT = Path.of("..", "..").toAbsolutePath();
    private static final String SCRIPTS = System.getenv().getOrDefault("KAFKA_HOME", "");
    private static final String CONFIG = " /opt/kafka/config/zookeeper.properties";
    private static final String STOP = "/opt/kafka/bin/zookeeper-server-stop.sh";
    private static final String LOGIN = "org.apache.zookeeper.server.auth.DigestLoginModule required ";
    private static final String TOOL = "--bootstrap-server localhost:9092 ";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private final List<Process> processes = new ArrayList<>();
    private final int clientPort = FreePorts.next();
    private final int brokerPort = FreePorts.next();

    @BeforeEach
    void install() throws Exception {
        assumeTrue(!SCRIPTS.isEmpty(), "KAFKA_HOME does not name a directory with the scripts of Kafka 3.9");
        Files.createSymbolicLink(
                root.resolve("paddock"), Installation.unpackInto(root).home());
        succeed("mkdir -p /opt/kafka/config && cp -r '" + SCRIPTS + "/bin' /opt/kafka");
        for (String pom :
                List.of("compare/src/test/resources/kafka-pom.xml", "faults/src/test/applications/kafka/pom.xml")) {
            Files.copy(CHECKOUT.resolve("test-cluster/" + pom), root.resolve("pom.xml"));
            succeed("mvn -q -B dependency:copy-dependencies -DoutputDirectory=/opt/kafka/libs && rm pom.xml");
        }
        Path config = root.resolve("kafka/config");
        Files.writeString(
                config.resolve("zookeeper.properties"),
                String.format(Locale.ROOT, """
                dataDir=%s
                clientPort=%d
                clientPortAddress=127.0.0.1
                maxClientCnxns=0
                admin.enableServer=false
                authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
                """, root.resolve("data"), clientPort));
        Files.writeString(
                config.resolve("server.properties"),
                String.format(Locale.ROOT, """
                broker.id=1
                listeners=PLAINTEXT://127.0.0.1:%d
                log.dirs=%s
                log.cleaner.enable=false
                zookeeper.connect=127.0.0.1:%d
                zookeeper.set.acl=true
                """, brokerPort, root.resolve("topics"), clientPort));
        Files.writeString(config.resolve("zookeeper.jaas"), "Server { " + LOGIN + "user_kafka=\"secret\"; };");
        Files.writeString(
                config.resolve("broker.jaas"), "Client { " + LOGIN + "username=\"kafka\" password=\"secret\"; };");
    }

    @AfterEach
    void stopAll() throws Exception {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        if (Files.exists(root.resolve("data/paddock.pid"))) {
            run("/opt/paddock/bin/paddock stop" + CONFIG);
        }
    }

    @Test
    void aKafkaThatRequiresSaslMovesByTheManualWithItsTopicsAndAdmitsNoStranger() throws Exception {
        List<String> commands = commandsOfThePage();
        String variables = commands.get(0) + "; ";
        Process zooKeeper =
                start(variables + "exec /opt/kafka/bin/zookeeper-server-start.sh" + CONFIG, "zookeeper.out");
        try (Stranger stranger = new Stranger(new InetSocketAddress(InetAddress.getLoopbackAddress(), clientPort))) {
            stranger.awaitRejection();
            Process broker = startBroker("first.out");
            succeed("/opt/kafka/bin/kafka-topics.sh " + TOOL + "--create --topic orders --partitions 3");
            succeed("echo order | /opt/kafka/bin/kafka-console-producer.sh " + TOOL + "--topic orders");
            ChildCommand.Result forgetful = run("/opt/paddock/bin/paddock migrate check" + CONFIG);
            assertThat(forgetful.status()).as(forgetful.output()).isOne();

            for (String command : commands.subList(1, commands.size())) {
                if (command.contains(STOP)) {
                    assertThatKafkasStopScriptWouldSparePaddock();
                }
                // Kafka's script would stop the ZooKeepers of other tests too.
                succeed(variables + command.replace(STOP, "'kill " + zooKeeper.pid() + "'"));
                if (!command.contains("paddock stop")) {
                    stranger.awaitRejection();
                }
            }

            assertThat(zooKeeper.isAlive()).isFalse();
            assertThatTheTopicsSurvive(broker);
            assertThatZooKeeperStaysOut(variables);
            assertThat(stranger.admissions()).isZero();
        }
    }

    private static List<String> commandsOfThePage() throws IOException {
        List<String> commands = Files.readAllLines(CHECKOUT.resolve("docs/zookeeper/migrate.md")).stream()
                .dropWhile(line -> !line.equals("## Migrate from Kafka's ZooKeeper"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("       "))
                .map(String::strip)
                .toList();
        assertThat(commands.get(0)).startsWith("export KAFKA_OPTS=").contains("sessionRequireClientSASLAuth=true");
        assertThat(commands).anyMatch(line -> line.contains(STOP)).anyMatch(line -> line.contains("finalize"));
        return commands;
    }

    private void assertThatKafkasStopScriptWouldSparePaddock() throws Exception {
        assertThat(succeed("tr '\\0' ' ' </proc/$(cat data/paddock.pid)/cmdline"))
                .contains("io.paddock")
                .doesNotContainIgnoringCase("QuorumPeerMain");
    }

    /** A broker reads its topics from ZooKeeper only when it starts. */
    private void assertThatTheTopicsSurvive(Process broker) throws Exception {
        succeed("/opt/kafka/bin/kafka-topics.sh " + TOOL + "--create --topic later");
        assertThat(root.resolve("first.out")).content().doesNotContain("Session expired");
        broker.destroy();
        broker.waitFor();
        startBroker("second.out");

        assertThat(succeed("/opt/kafka/bin/kafka-topics.sh " + TOOL + "--describe"))
                .containsPattern("Topic: orders.*PartitionCount: 3")
                .contains("Topic: later");
        assertThat(succeed("/opt/kafka/bin/kafka-get-offsets.sh " + TOOL + "--topic orders"))
                .containsPattern("(?m)^orders:\\d:1$");
    }

    private void assertThatZooKeeperStaysOut(String variables) throws Exception {
        assertThat(NightlyJob.succeedingIn(root.resolve("data"))).isEmpty();
        succeed("/opt/paddock/bin/zookeeper-server-stop.sh");
        Process leftover = start(variables + "exec /opt/kafka/bin/zookeeper-server-start.sh" + CONFIG, "leftover.out");
        Deadline.in(TIMEOUT).await("ZooKeeper exits", () -> !leftover.isAlive());
        assertThat(root.resolve("leftover.out")).content().contains("DirectoryNotEmptyException");
    }

    /** Kafka does not start with Turkish letter case. */
    private Process startBroker(String output) throws Exception {
        Process broker = start(
                "KAFKA_OPTS='-Duser.language=en -Djava.security.auth.login.config=/opt/kafka/config/broker.jaas'"
                        + " exec /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties",
                output);
        Path log = root.resolve(output);
        Deadline.in(TIMEOUT)
                .await(
                        "the broker starts, see " + log,
                        () -> contentOf(log.toFile(), UTF_8).contains("id=1] started") || !broker.isAlive());
        assertThat(broker.isAlive()).as(Files.readString(log)).isTrue();
        return broker;
    }

    private Process start(String script, String output) throws IOException {
        Process process = new ProcessBuilder(bash(script))
                .redirectErrorStream(true)
                .redirectOutput(root.resolve(output).toFile())
                .start();
        processes.add(process);
        return process;
    }

    private String succeed(String script) throws Exception {
        ChildCommand.Result result = run(script);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    private ChildCommand.Result run(String script) throws Exception {
        return ChildCommand.run(bash(script), TIMEOUT);
    }

    private List<String> bash(String script) {
        return List.of(
                "env",
                "--chdir=" + root,
                "--unset=KAFKA_HOME",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "KAFKA_HEAP_OPTS=-Xmx256m",
                "KAFKA_JVM_PERFORMANCE_OPTS=-XX:+UseSerialGC -XX:TieredStopAtLevel=1",
                "bash",
                "-c",
                script.replace("/opt/", root + "/").replace("localhost:9092", "127.0.0.1:" + brokerPort));
    }
}
