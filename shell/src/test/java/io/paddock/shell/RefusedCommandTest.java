package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real ZooKeeper that allows only some four-letter commands, and whose root no other class uses. */
@Tag("long")
class RefusedCommandTest {
    private static final ZooKeeperProcess SERVER = new ZooKeeperProcess();

    private static String server = "";

    @BeforeAll
    static void startServer() throws Exception {
        server = SERVER.start(Map.of("4lw.commands.whitelist", "ruok,srvr"));
    }

    @AfterAll
    static void stopServer() throws Exception {
        SERVER.close();
    }

    @Test
    void aFourLetterCommandOutsideTheWhitelistExitsWithStatusOne() throws Exception {
        ShellUnderTest shell = new ShellUnderTest(Map.of());

        assertThat(shell.run("-s", server, "--connect-timeout", "60000", "ls", "/"))
                .isEqualTo(ExitStatus.DONE);
        assertThat(shell.run("-s", server, "4lw", "mntr")).isEqualTo(ExitStatus.REFUSED);
        assertThat(shell.run("-s", server, "4lw", "srvr")).isEqualTo(ExitStatus.DONE);
        assertThat(shell.run("-s", server, "top")).isEqualTo(ExitStatus.REFUSED);
        assertThat(shell.transcript().text()).contains("not in the whitelist", "needs Paddock");
    }

    /** The shared server gives tests only chroots. */
    @Test
    void aSourceWithoutARootFailsAtFirstAndLaterDeletesOnlyItsOwnZnodes() {
        ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", server));
        String apply = "apply - --source piped --yes --no-backup";
        shell.run("--connect-timeout", "60000", "create", "/kafka");
        for (String options : List.of("", " --adopt")) {
            assertThat(shell.runWithInput("forgotten: 1", "-c", apply + options))
                    .as(options)
                    .isEqualTo(ExitStatus.REFUSED);
        }
        assertThat(shell.transcript().text()).contains("--root is missing: the source would go to /");
        assertThat(shell.runWithInput("{a: {b: 1}, c: 1}", "-c", apply + " --root /"))
                .isEqualTo(ExitStatus.DONE);

        for (String options : List.of(" --prune", " --prune --adopt")) {
            assertThat(shell.runWithInput("a: 1", "-c", apply + options))
                    .as(options)
                    .isEqualTo(ExitStatus.REFUSED);
        }
        assertThat(shell.transcript().text())
                .contains("--root is missing: --prune would remove 1 znodes such as /kafka");
        assertThat(shell.run("-c", "stat /kafka; stat /a/b; stat /c")).isEqualTo(ExitStatus.DONE);

        assertThat(shell.runWithInput("a: 1", "-c", apply + " --prune --protect /kafka"))
                .isEqualTo(ExitStatus.DONE);
        assertThat(shell.run("-c", "ls /; ls /a")).isEqualTo(ExitStatus.DONE);
        assertThat(shell.transcript().text()).endsWith("[.provisioned, a, kafka, zookeeper]\n[]\n");
    }
}
