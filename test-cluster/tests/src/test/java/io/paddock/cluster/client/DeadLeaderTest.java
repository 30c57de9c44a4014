package io.paddock.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.KindsUnderTest;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The leader dies right after a client's write; another server continues the client's session. */
final class DeadLeaderTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int TIMEOUT_MS = 30_000;
    private static final String PYTHON = "/usr/bin/python3";
    private static final Path SCRIPT = Path.of("src", "test", "resources", "kazoo", "moving.py");
    private static final Path GO_SOURCE = Path.of("src", "test", "resources", "go", "moving.go");

    @RegisterExtension
    private static final EnsembleExtension RUNNING =
            new EnsembleExtension(EnsembleSettings.of(KindsUnderTest.first(), 3));

    private ServerProcess leader;

    @BeforeEach
    void restartTheDeadServerAndFindTheLeader() throws IOException, InterruptedException {
        for (ServerProcess server : RUNNING.ensemble().servers()) {
            if (!server.isAlive()) {
                server.start();
                server.awaitServing(Deadline.in(TIMEOUT));
            }
        }
        leader = RUNNING.ensemble().awaitLeader(TIMEOUT);
    }

    @Test
    void theJavaClientSurvivesADeadLeader() throws Exception {
        try (OfficialClient client = clientOfTheLeader()) {
            ZooKeeper zookeeper = client.zookeeper();
            zookeeper.create("/java", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

            leader.kill9();

            assertThat(stat(zookeeper, "/java").getEphemeralOwner()).isEqualTo(zookeeper.getSessionId());
            assertThat(client.isExpired()).isFalse();
        }
    }

    private OfficialClient clientOfTheLeader() throws IOException, InterruptedException {
        OfficialClient client = OfficialClient.connect(RUNNING.ensemble().connectString(), TIMEOUT_MS, leader.id() - 1);
        assertThat(leader.words().answer("cons"))
                .contains("sid=0x" + Long.toHexString(client.zookeeper().getSessionId()) + ",");
        return client;
    }

    private static Stat stat(ZooKeeper zookeeper, String path) throws KeeperException, InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            try {
                return zookeeper.exists(path, false);
            } catch (KeeperException.ConnectionLossException moving) {
                assertThat(deadline.hasPassed()).isFalse();
            }
        }
    }

    @Test
    void kazooSurvivesADeadLeader() throws Exception {
        Clients.require("kazoo (Debian's python3-kazoo)", List.of(PYTHON, "-c", "import kazoo.client"));

        assertGoesOn(PYTHON, SCRIPT.toString());
    }

    @Test
    void goZookeeperSurvivesADeadLeader(@TempDir Path folder) throws Exception {
        String program = folder.resolve("moving").toString();
        Clients.require(
                "go-zookeeper (Debian's golang-go and golang-github-samuel-go-zookeeper-dev)",
                List.of(
                        "env",
                        "GO111MODULE=off",
                        "GOPATH=/usr/share/gocode",
                        "GOCACHE=" + folder.resolve("cache"),
                        "go",
                        "build",
                        "-o",
                        program,
                        GO_SOURCE.toString()));

        assertGoesOn(program);
    }

    /** Runs a client program, which gets the addresses of the servers with the leader first. */
    private void assertGoesOn(String... program) throws Exception {
        String hosts = Stream.concat(Stream.of(leader), RUNNING.ensemble().servers().stream())
                .map(ServerProcess::connectString)
                .distinct()
                .collect(Collectors.joining(","));
        try (ChildDialogue client = ChildDialogue.with(
                Stream.concat(Stream.of(program), Stream.of(hosts)).toList())) {
            client.hear("ready");

            leader.kill9();

            client.send("");
            client.hear("served");
            assertThat(client.end()).isZero();
        }
    }
}
