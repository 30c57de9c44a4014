package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Znodes of more than a megabyte. The shell runs in processes of its own: the client reads a limit once in its life. */
@Tag("long")
class LargeDataTest {
    private static final ZooKeeperProcess SERVER = new ZooKeeperProcess("-Djute.maxbuffer=6000000");

    private static String servers = "";

    @TempDir
    private Path folder;

    @BeforeAll
    static void startServer() throws Exception {
        servers = SERVER.start(Map.of());
        new ShellUnderTest(Map.of()).run("-s", servers, "--connect-timeout", "60000", "ls", "/");
    }

    @AfterAll
    static void stopServer() {
        SERVER.close();
    }

    @Test
    void theShellWritesDataUpToTheRaisedLimitOfTheServer() throws Exception {
        Path data = Files.writeString(folder.resolve("data"), "x".repeat(3_000_000));
        Path script = Files.write(
                folder.resolve("script"),
                List.of(
                        "create /big @" + data,
                        "cp /big /copy",
                        "grep -l xxx /copy",
                        "export /copy " + folder.resolve("copy.yaml"),
                        "rm /copy",
                        "apply --yes --no-backup --root /copy " + folder.resolve("copy.yaml"),
                        "get /copy"));

        String output = run("-s", servers, "-f", script.toString());

        assertThat(output).contains("Created /big").endsWith("x".repeat(3_000_000) + "\n");
    }

    @Test
    void dataAboveTheLimitIsRefusedAndTheErrorNamesTheLimit(@TempDir Path other) throws Exception {
        Path data = Files.writeString(other.resolve("data"), "x".repeat(1_500_000));
        ZooKeeperProcess usual = new ZooKeeperProcess();
        try {
            String address = usual.start(Map.of());
            String commands = "create /x @" + data + "; put /x @" + data + "; create /x; set /x @" + data
                    + "; txn 'set /x @" + data + "'; ls /";

            String output = run("-s", address, "--connect-timeout", "60000", "--keep-going", "-c", commands);

            assertThat(output.split("too large: 1.5 MB, the limit is 1 MB \\(jute.maxbuffer\\)", -1))
                    .hasSize(5);
            assertThat(output).doesNotContain("lost; reconnecting");
            assertThat(output).endsWith("[x, zookeeper]\n");
        } finally {
            usual.close();
        }
    }

    private static String run(String... words) throws IOException {
        return new String(
                new ProcessBuilder(JavaCommand.ofShell(words))
                        .redirectErrorStream(true)
                        .start()
                        .getInputStream()
                        .readAllBytes(),
                StandardCharsets.UTF_8);
    }
}
