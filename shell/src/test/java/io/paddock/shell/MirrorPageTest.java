package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands with which docs/zookeeper/migrate.md mirrors a running ensemble. */
@OnAServer
class MirrorPageTest {
    private static final String PASSWORD = "s3cret";

    @TempDir
    private Path folder;

    private String section = "";
    private String oldServer = "";
    private String newServer = "";

    @Test
    void theDocumentedCommandsMirrorAnEnsembleWithRestrictedZnodes() throws Exception {
        section = Files.readString(Path.of("../docs/zookeeper/migrate.md"));
        section = only("(?ms)^#+ Mirror the running ensemble$(.*?)(?=^#+ |\\z)");
        Files.writeString(folder.resolve("auth"), only("`(digest:[^`]*)`").replace("PASSWORD", PASSWORD) + "\n");
        List<String> commands = all("bin/shell\\.sh ([^`\n]*)");
        assertThat(commands).as("the mirror and the comparison").hasSize(2);
        Map<String, String> config = Map.of(
                "tickTime",
                "2000",
                "DigestAuthenticationProvider.superDigest",
                DigestAuthenticationProvider.generateDigest("super:" + PASSWORD));
        try (ServerSource source = server();
                ServerSource target = server()) {
            oldServer = source.start(config);
            newServer = target.start(config);
            asAnn(oldServer, "create /app 1; create /app/key hunter2 auth::cdrwa; create -s /app/n- 1");
            asAnn(newServer, "create /stray 1");

            mirrorAndCompare(commands.get(0), commands.get(1));

            String copy =
                    asAnn(newServer, "delete " + only("Delete `([^`]*)`") + "; get /app/key; create -s /app/n- 2");
            assertThat(copy).contains("changed", "Created /app/n-0000000002");
            assertThat(asAnn(newServer, "ls /")).contains("[app, zookeeper]");
        }
    }

    /** Returns a server of the kind that this module tests. The shared one has no super user, and its root is in use. */
    private static ServerSource server() {
        return ServiceLoader.load(ServerSource.class).findFirst().orElseGet(ZooKeeperProcess::new);
    }

    private void mirrorAndCompare(String mirrorCommand, String diffCommand) throws Exception {
        ShellUnderTest shell = new ShellUnderTest(Map.of());
        try (ShellUnderTest.Running mirror = shell.start(words(mirrorCommand))) {
            shell.await("! Mirroring ");
            asAnn(oldServer, "set /app/key changed");
            shell.await("! Applied 1 change\n");
            mirror.interrupt();
            assertThat(mirror.join()).isEqualTo(ExitStatus.INTERRUPTED);
        }
        assertThat(shell.run(words(diffCommand))).as(shell.transcript().text()).isEqualTo(ExitStatus.DONE);
    }

    /** Returns the arguments of a command with the documented login and the addresses of this test. */
    private String[] words(String command) {
        List<String> words = new ArrayList<>();
        for (String word : (only("`(--auth [^`]*)`") + " " + command).split(" +", -1)) {
            words.add(word.replace("OLD:2181", oldServer)
                    .replace("NEW:2181", newServer)
                    .replace("FILE", folder.resolve("auth").toString()));
        }
        return words.toArray(String[]::new);
    }

    private static String asAnn(String server, String commands) {
        ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_AUTH", "digest:ann:password"));
        assertThat(shell.run("-s", server, "--connect-timeout", "60000", "-c", commands))
                .as(shell.transcript().text())
                .isEqualTo(ExitStatus.DONE);
        return shell.transcript().text();
    }

    private String only(String pattern) {
        List<String> found = all(pattern);
        assertThat(found).as(pattern).hasSize(1);
        return found.get(0);
    }

    private List<String> all(String pattern) {
        return Pattern.compile(pattern)
                .matcher(section)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
