package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A mirror that goes on: each change is copied until Ctrl-C, also after the network was gone. */
@OnAServer
class MirrorTest {
    private String servers = "";
    private ZooKeeper client;

    @BeforeEach
    void takeAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
        client = server.client(servers);
        create("/from", "1");
        create("/from/old", "1");
    }

    @AfterEach
    void closeClient() throws Exception {
        client.close();
    }

    @Test
    void eachChangeIsCopiedUntilCtrlC() throws Exception {
        ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", servers));
        try (ShellUnderTest.Running mirror =
                shell.start("mirror", "/from", "/to", "--continuous", "--prune", "--adopt", "--yes", "--no-backup")) {
            shell.await("! Mirroring /from to /to");
            assertThat(data("/to/old")).isEqualTo("1");

            create("/from/new", "2");
            client.delete("/from/old", -1);
            ShellUnderTest.await(
                    () -> data("/to/new").equals("2") && data("/to/old").isEmpty(), "a copy: ", shell.transcript());
            client.setData("/from/new", "3".getBytes(StandardCharsets.UTF_8), -1);
            ShellUnderTest.await(() -> data("/to/new").equals("3"), "a copy: ", shell.transcript());

            mirror.interrupt();
            assertThat(mirror.join()).isEqualTo(ExitStatus.INTERRUPTED);
        }
        assertThat(shell.transcript().dataLines())
                .isNotEmpty()
                .allMatch(line -> line.matches("\\d to create, \\d to change, \\d to delete"));
    }

    @Test
    void aMirrorPrintsProtectedDataAndHashesOnlyOnRequest() {
        Map<String, String> ann = Map.of("PADDOCK_SERVERS", servers, "PADDOCK_AUTH", "digest:ann:password");
        ShellUnderTest dry = new ShellUnderTest(ann);
        dry.run(
                "-c",
                "create -p /to/key before; create /from/key hunter2 auth::cdrwa; mirror /from /to --dry-run --show-protected");
        ShellUnderTest real = new ShellUnderTest(ann);

        ExitStatus status = real.run("mirror", "/from", "/to", "--yes", "--no-backup");

        assertThat(status).isEqualTo(ExitStatus.DONE);
        assertThat(dry.transcript().text()).contains("hunter2", "=:cdrwa");
        assertThat(real.transcript().dataLines())
                .contains(
                        "~ /to/key (secret) -> (secret)",
                        "~ /to/key acl world:anyone:cdrwa -> digest:ann:x:cdrwa",
                        "+ /to/old \"1\"");
        assertThat(real.run("diff", "/from", "/to")).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void aMirrorContinuesWhenTheSourceReturnsWithAnotherSession(ServerUnderTest.Server server) throws Exception {
        try (Relay relay = new Relay(server.address())) {
            String from = relay.address() + servers.substring(servers.indexOf('/')) + "/from";
            ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", servers));
            List<String> words = List.of(
                    "--timeout",
                    "8000",
                    "--connect-timeout",
                    "5000",
                    "mirror",
                    from,
                    "/to",
                    "--continuous",
                    "--yes",
                    "--no-backup");
            try (ShellUnderTest.Running mirror = shell.start(words.toArray(String[]::new))) {
                shell.await("! Mirroring ");
                relay.cut();
                create("/from/new", "2");
                shell.await("; trying again");
                relay.reconnect();

                ShellUnderTest.await(() -> data("/to/new").equals("2"), "a copy: ", shell.transcript());
                mirror.interrupt();
                assertThat(mirror.join()).isEqualTo(ExitStatus.INTERRUPTED);
            }
        }
    }

    @Test
    void theCopyContinuesTheSequenceNumbersUnlessThatIsTurnedOff() throws Exception {
        List<Op> passing = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            passing.add(Op.create("/from/old/x", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
            passing.add(Op.delete("/from/old/x", -1));
        }
        client.multi(passing);
        String last = sequential("/from/old/n-");
        ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", servers));

        shell.run("mirror", "/from", "/to", "--yes", "--no-backup", "--no-numbers");
        String without = sequential("/to/old/m-");
        ExitStatus status = shell.run("mirror", "/from", "/to", "--yes", "--no-backup");

        assertThat(status).as(shell.transcript().text()).isEqualTo(ExitStatus.DONE);
        assertThat(last).isEqualTo("/from/old/n-0000000600");
        assertThat(without).isEqualTo("/to/old/m-0000000001");
        assertThat(sequential("/to/old/n-")).isEqualTo("/to/old/n-0000000601");
    }

    @Test
    void aMirrorIntoItsOwnSourceIsRefusedUnderEveryNameOfTheServers() throws Exception {
        ShellUnderTest shell = new ShellUnderTest(Map.of("PADDOCK_SERVERS", servers));
        String address = servers.substring(0, servers.indexOf('/'));
        String inside = address + "," + address + servers.substring(address.length()) + "/from/copy";

        assertThat(shell.run("mirror", "/from", inside, "--yes", "--no-backup")).isEqualTo(ExitStatus.USAGE);
        assertThat(shell.run("cp", "-r", "/from", inside)).isEqualTo(ExitStatus.REFUSED);
        assertThat(client.getChildren("/from", false)).containsExactly("old");
    }

    private String sequential(String path) throws Exception {
        return client.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    }

    private void create(String path, String data) throws Exception {
        client.create(path, data.getBytes(StandardCharsets.UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** The data as text; nothing where the znode is not there. */
    private String data(String path) {
        try {
            return new String(client.getData(path, false, new Stat()), StandardCharsets.UTF_8);
        } catch (KeeperException.NoNodeException notThere) {
            return "";
        } catch (KeeperException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
