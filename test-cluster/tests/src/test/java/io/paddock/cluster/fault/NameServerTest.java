package io.paddock.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.RawClient;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The servers know each other by names. A hosts file stands for the name server, and Java caches nothing from it. */
final class NameServerTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final int TIMEOUT_MS = 40_000;

    @Test
    void followersReplaceTheirLeaderWhileTheNameServerFails() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3))) {
            Path hosts = ensemble.folder().resolve("hosts");
            Files.writeString(hosts, "127.0.0.1 localhost\n127.0.0.1 zk1\n127.0.0.1 zk2\n127.0.0.1 zk3\n");
            for (ServerProcess server : ensemble.servers()) {
                startWithNames(server, hosts);
            }
            ensemble.awaitServing();
            ServerProcess leader = ensemble.awaitLeader(SOON);

            Files.writeString(hosts, "");
            leader.kill9();

            ensemble.awaitLeader(SOON);
            for (ServerProcess server : ensemble.servers()) {
                if (server.isAlive()) {
                    assertWrites(server);
                }
            }
        }
    }

    private static void startWithNames(ServerProcess server, Path hosts) throws IOException {
        String config = Files.readString(server.config());
        Files.writeString(server.config(), config.replaceAll("server\\.(\\d)=127\\.0\\.0\\.1", "server.$1=zk$1"));
        server.startWith(List.of("-Djdk.net.hosts.file=" + hosts, "-Dsun.net.inetaddr.ttl=0"));
    }

    private static void assertWrites(ServerProcess server) throws Exception {
        server.awaitServing(Deadline.in(SOON));
        try (RawClient client = RawClient.openSession(server.address(), TIMEOUT_MS)) {
            assertThat(client.call(Requests.create(1, "/" + server.id(), "", 0), Deadline.in(SOON))
                            .error())
                    .isZero();
        }
    }
}
