package io.paddock.cluster.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays that take minutes. */
@Tag("release")
final class LargeReplayTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(20);

    @TempDir
    private Path directory;

    @Test
    void aMillionTransactionsReplayWithAHeapOf256Megabytes() throws Exception {
        WrittenLog.into(directory, 10_000);

        String output = run(java(
                System.getProperty("java.class.path"),
                CompareMain.class.getName(),
                "replay",
                "--report",
                directory.toString(),
                directory.toString()));

        assertThat(output)
                .contains("1,000,000 transactions", "170,004", "same: 1")
                .doesNotContain("as in the original");
    }

    @Test
    void aKafkaBrokerReplaysFromARecordingAndFromZooKeepersFiles() throws Exception {
        Path pom = Files.copy(Path.of("src", "test", "resources", "kafka-pom.xml"), directory.resolve("pom.xml"));
        run(List.of("mvn", "-q", "-B", "-f", pom.toString(), "dependency:copy-dependencies"));
        Path recording = directory.resolve("recording");
        try (LocalEnsemble origin = LocalEnsemble.start(EnsembleSettings.of(ServerKind.ZOOKEEPER, 1))) {

            CommandRun.recording(origin.server(1), this::runKafka, recording);

            assertThat(recording)
                    .content()
                    .contains(
                            "$/controller ",
                            "$/brokers/topics/orders/partitions/7/state",
                            "$/admin/delete_topics/orders");
            for (Path source : List.of(recording, origin.server(1).dataFolder())) {
                CommandRun.of("replay", "--report", directory, source).expectFaithfulReplay();
            }
        }
    }

    private void runKafka(InetSocketAddress zookeeper) throws Exception {
        String classPath = directory.resolve("target/dependency") + "/*";
        String address = "127.0.0.1:" + FreePorts.next();
        Path config = Files.write(
                directory.resolve("server.properties"),
                List.of(
                        "listeners=PLAINTEXT://" + address,
                        "log.dirs=" + directory.resolve("kafka"),
                        "log.cleaner.enable=false",
                        "zookeeper.connect=" + CommandRun.text(zookeeper)));
        Process broker = start(java(classPath, "kafka.Kafka", config.toString()), directory.resolve("broker.log"));
        try {
            for (String action : List.of("--create --partitions 4", "--alter --partitions 8", "--delete")) {
                String line = "org.apache.kafka.tools.TopicCommand --topic orders --bootstrap-server " + address + " "
                        + action;
                run(java(classPath, line.split(" ", -1)));
            }
            broker.destroy();
            assertThat(broker.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } finally {
            broker.destroyForcibly().waitFor();
        }
    }

    private static List<String> java(String classPath, String... program) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        // Kafka does not start with Turkish letter case.
        return Stream.concat(
                        Stream.of(java, "-Xmx256m", "-XX:+UseSerialGC", "-Duser.language=en", "-cp", classPath),
                        Stream.of(program))
                .toList();
    }

    private String run(List<String> command) throws Exception {
        Path output = directory.resolve("output");
        Process process = start(command, output);
        try {
            boolean hasSucceeded = process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0;
            assertThat(hasSucceeded).as(Files.readString(output)).isTrue();
            return Files.readString(output);
        } finally {
            process.destroy();
        }
    }

    private static Process start(List<String> command, Path output) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }
}
