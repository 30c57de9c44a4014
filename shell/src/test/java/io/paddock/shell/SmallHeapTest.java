package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.provision.tree.AclText;
import io.paddock.shell.outcome.ExitStatus;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that report on a subtree print the same, whether it fits into the shell's heap or not. */
@OnAServer
@Tag("long")
class SmallHeapTest {
    /** Long paths fill a heap with fewer znodes. */
    private static final String LARGE = "/app/b/" + "x".repeat(300);

    private static final String COMMANDS = "ls -R /app; tree -s /app; tree -L 3 /app; grep -l 77 /app; ls -R /missing";

    @Test
    void aSubtreeThatIsLargerThanTheHeapIsListedCompletely(ServerUnderTest.Server server, @TempDir Path directory)
            throws Exception {
        String servers = server.addressOfEmptyTree();
        ZooKeeper client = server.client(servers);
        try {
            plant(client);
            List<String> whole = run(servers, "-Xmx256m", directory);

            List<String> inParts = run(servers, "-Xmx20m", directory);

            assertThat(inParts.stream().filter(line -> line.contains("OutOfMemory")))
                    .isEmpty();
            assertThat(whole).contains("/app/b/closed", "/app/b/~/50/50", "└── c (1)");
            assertThat(inParts).isEqualTo(whole);
        } finally {
            client.close();
            assertThat(new ShellUnderTest(Map.of())
                            .run("-s", servers, "-c", "setAcl /app/b/closed world:anyone:cdrwa; rm -r /app"))
                    .isEqualTo(ExitStatus.DONE);
        }
    }

    /** Creates a wide znode and many small subtrees, between siblings that sort differently as texts. */
    private static void plant(ZooKeeper client) throws Exception {
        List<String> paths = new ArrayList<>(List.of("/app", "/app/a", "/app/b", "/app/b-2", "/app/b-2/a", "/app/c"));
        paths.addAll(List.of(LARGE, LARGE + "/wide", "/app/b/closed", "/app/b/~", "/app/b/~/50", "/app/b/~/50/50"));
        IntStream.range(0, 8_000).forEach(child -> paths.add(LARGE + "/wide/" + child));
        for (int group = 0; group < 300; group++) {
            String parent = LARGE + "/" + group;
            paths.add(parent);
            IntStream.range(0, 100).forEach(child -> paths.add(parent + "/" + child));
        }
        for (List<Op> ops : paths.stream()
                .map(SmallHeapTest::creation)
                .gather(Gatherers.windowFixed(500))
                .toList()) {
            client.multi(ops);
        }
        client.setACL("/app/b/closed", AclText.parse("world:anyone:a"), -1);
    }

    private static Op creation(String path) {
        byte[] name = path.substring(path.lastIndexOf('/') + 1).getBytes(StandardCharsets.UTF_8);
        return Op.create(path, name, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Returns the lines of the output and then those of the errors. */
    private static List<String> run(String servers, String heap, Path directory) throws Exception {
        List<String> command = new ArrayList<>(
                JavaCommand.ofShell("-s", servers, "--connect-timeout", "60000", "--keep-going", "-c", COMMANDS));
        command.add(1, heap);
        Path errors = directory.resolve("errors");
        Process shell =
                new ProcessBuilder(command).redirectError(errors.toFile()).start();
        try (BufferedReader output = shell.inputReader(StandardCharsets.UTF_8)) {
            List<String> lines = new ArrayList<>(
                    output.lines().map(line -> line.replace(LARGE, "LARGE")).toList());
            lines.add("status " + shell.waitFor());
            lines.addAll(Files.readAllLines(errors));
            return lines;
        } finally {
            shell.destroyForcibly();
        }
    }
}
