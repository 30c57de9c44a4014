package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The shell with a server that knows only the requests of ZooKeeper 3.4. */
@OnAServer
class OldServerTest {

    @Test
    void znodesOfZooKeeper34AreCreatedAndExported(ServerUnderTest.Server server) throws Exception {
        String chroot = server.addressOfEmptyTree().substring(server.address().length());
        ShellUnderTest shell = new ShellUnderTest(Map.of());
        try (OldServer old = new OldServer(server.address())) {
            String servers = old.address() + chroot;

            for (String command : new String[] {"create /a 1", "put /a/b 2", "create -s /a/n- 3", "export /a"}) {
                assertThat(shell.run("-s", servers, "-c", command)).as(command).isEqualTo(ExitStatus.DONE);
            }
        }

        assertThat(shell.transcript().text())
                .contains("Created /a\n", "Created /a/b\n", "Created /a/n-0000000001\n", "b: \"2\"");
    }

    @Test
    void statusAsksForTheOtherAddressesOnZooKeeper34(ServerUnderTest.Server server) throws Exception {
        ShellUnderTest shell = new ShellUnderTest(Map.of());
        try (OldServer old = new OldServer(server.address())) {
            assertThat(shell.run("-s", old.address(), "status")).isEqualTo(ExitStatus.DONE);
        }

        assertThat(shell.transcript().text())
                .contains("follower", "does not publish its members", "Name all servers: -s HOST:PORT,HOST:PORT,...")
                .doesNotContain("NoNode");
    }
}
