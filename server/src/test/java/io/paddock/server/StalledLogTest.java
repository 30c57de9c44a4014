package io.paddock.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.admin.FourLetterClient;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.raft.Wait;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output of these server processes is a pipe that nobody reads. Their first message, with the user's name, fills it. */
@Tag("long")
class StalledLogTest {
    private static final int TIMEOUT_S = 60;

    /** More than a pipe takes, and so much that the log's queue has room only for errors and announcements. */
    private static final int NAME_CHARS = 7 << 19;

    private final int port = FreePorts.next();
    private final List<Process> processes = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void kill() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void aServerWhoseLogAndStatusFileAreStalledServesCountsDroppedMessagesAndStops() throws Exception {
        stallStatusFile();
        Process server = start(server("clientPort=" + port + "\n", "x".repeat(NAME_CHARS)));
        FourLetterClient words = new FourLetterClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        Wait.until("the server serves", () -> words.role().isPresent());

        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 30_000, event -> {});
        try {
            client.setData("/", new byte[1], -1);
        } finally {
            client.close();
        }

        assertThat(words.monitor().get("zk_log_messages_dropped")).asLong().isPositive();
        // Unlike Process.destroy, this leaves the pipe open.
        server.toHandle().destroy();
        assertThat(exitStatus(server)).isZero();
    }

    @Test
    void aFailedStartEndsTheProcessAndReachesTheOutputsThatWork() throws Exception {
        Path errors = directory.resolve("errors");

        Process server = start(server("clientPort=none\n", "x".repeat(NAME_CHARS))
                .redirectErrorStream(false)
                .redirectError(errors.toFile()));

        assertThat(exitStatus(server)).isEqualTo(2);
        assertThat(errors).content().contains("clientPort");
        assertThat(directory.resolve("status")).content().startsWith("failed: ").contains("clientPort");
    }

    @Test
    void aFailedStartEndsTheProcessAndReachesTheLogIfTheStatusFileIsStalled() throws Exception {
        stallStatusFile();
        File log = directory.resolve("log").toFile();

        Process server = start(server("clientPort=none\n", "ann").redirectOutput(log));

        assertThat(exitStatus(server)).isEqualTo(2);
        assertThat(log).content().contains("this server cannot start: ");
    }

    /** A named pipe takes the place of a frozen disk: opening it waits for a reader. */
    private void stallStatusFile() throws IOException, InterruptedException {
        String draft = directory.resolve("status.draft").toString();
        assertThat(new ProcessBuilder("mkfifo", draft).start().waitFor()).isZero();
    }

    private ProcessBuilder server(String settings, String user) throws IOException {
        Path config = Files.writeString(
                directory.resolve("zoo.cfg"),
                settings + "dataDir=" + directory.resolve("data")
                        + "\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n4lw.commands.whitelist=*\n");
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@" + Files.writeString(directory.resolve("options"), "-Duser.name=" + user),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Djava.io.tmpdir=" + directory,
                        "-Dlog4j2.configurationFile=../conf/log4j2.properties",
                        "-Dpaddock.statusFile=" + directory.resolve("status"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        config.toString())
                .redirectErrorStream(true);
    }

    private Process start(ProcessBuilder server) throws IOException {
        Process process = server.start();
        processes.add(process);
        return process;
    }

    private static int exitStatus(Process server) throws InterruptedException {
        assertThat(server.waitFor(TIMEOUT_S, TimeUnit.SECONDS)).as("it ends").isTrue();
        return server.exitValue();
    }
}
