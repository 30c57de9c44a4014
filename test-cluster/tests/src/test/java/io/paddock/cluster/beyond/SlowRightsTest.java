package io.paddock.cluster.beyond;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.beyond.HoldingRelay.Hold;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.shell.ShellProgram;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With millions of znodes, a client drops its connection before the server has checked all their ACLs. */
final class SlowRightsTest {
    @TempDir
    private Path folder;

    /** The secret is for the server's own port, so {@code --operator} gets only as far as reading it. */
    @ParameterizedTest
    @CsvSource({
        "snapshot save FILE, Saved",
        "log /, /held/lock-",
        "locks /held, 127.0.0.1",
        "--operator top, another address"
    })
    void anOperatorsCommandSurvivesTheLossOfItsFirstRequestWhileAServerIsDown(String command, String expected)
            throws Exception {
        Path output = folder.resolve("output");
        String[] words = Arrays.stream(command.split(" ", -1))
                .map(word -> word.replace("FILE", folder.resolve("backup").toString()))
                .toArray(String[]::new);
        try (LocalEnsemble ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1)
                        .embedded()
                        .withConfig("paddock.operators", "ip:127.0.0.1"));
                OfficialClient holder = OfficialClient.connect(ensemble.connectString(), 40_000);
                HoldingRelay relay = new HoldingRelay(ensemble.server(1).address());
                Socket down = new Socket()) {
            holder.zookeeper().create("/held", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            holder.zookeeper().create("/held/lock-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            down.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            // The list of locks begins with a subtree, which needs no privileges.
            String privileged = command.startsWith("locks") ? "/zookeeper/paddock/sessions" : "/zookeeper/paddock/";
            // The client can also fail the next request, while it cleans up the connection that broke.
            List<Hold> lost = List.of(relay.hold(privileged), relay.hold("/zookeeper/paddock"));
            Process shell =
                    new ShellProgram(relay.connectString() + ",127.0.0.1:" + down.getLocalPort()).start(output, words);
            try {
                for (Hold request : lost) {
                    Deadline.in(Duration.ofMinutes(2)).await("the shell asks", request.reached()::isDone);
                    relay.cut();
                    request.released().complete(null);
                }
                int status = shell.waitFor();

                assertThat(output).content().contains(expected);
                assertThat(status == 0).as(Files.readString(output)).isEqualTo(!command.startsWith("--operator"));
            } finally {
                shell.destroyForcibly().waitFor();
            }
        }
    }
}
