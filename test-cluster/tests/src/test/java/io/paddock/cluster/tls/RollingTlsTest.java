package io.paddock.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.paddock.cluster.checker.HistoryChecker;
import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.WorkNodes;
import io.paddock.cluster.workload.Workload;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.URIParameter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolling restarts turn TLS between servers on and off while a client writes. */
final class RollingTlsTest {
    private static final int TIMEOUT_MS = 120_000;
    /** The longest that servers grant by default. */
    private static final int SESSION_TIMEOUT_MS = 40_000;

    private static final int TLS_ALERT = 21;
    private static final List<Phase> ON = List.of(Phase.ACCEPTED, Phase.PREFERRED, Phase.REQUIRED);
    private static final List<Phase> OFF = List.of(Phase.PREFERRED, Phase.ACCEPTED, Phase.PLAIN);
    private static final String JAAS = """
            QuorumServer {
              org.apache.zookeeper.server.auth.DigestLoginModule required user_zk="secret";
            };
            QuorumLearner {
              org.apache.zookeeper.server.auth.DigestLoginModule required username="zk" password="secret";
            };
            """;

    @TempDir
    static Path directory;

    private static Certificates certificates;

    private enum Phase {
        PLAIN(false, false),
        ACCEPTED(false, true),
        PREFERRED(true, true),
        REQUIRED(true, false);

        private final boolean sslQuorum;
        private final boolean portUnification;

        Phase(boolean sslQuorum, boolean portUnification) {
            this.sslQuorum = sslQuorum;
            this.portUnification = portUnification;
        }

        void start(ServerProcess server) throws IOException {
            List<String> lines = new ArrayList<>(Files.readAllLines(server.config()));
            lines.removeIf(line -> line.matches("(sslQuorum|portUnification)=.*"));
            lines.addAll(List.of("sslQuorum=" + sslQuorum, "portUnification=" + portUnification));
            Files.write(server.config(), lines);
            server.start();
        }
    }

    @BeforeAll
    static void makeCertificates() throws Exception {
        certificates = new Certificates(directory);
        certificates.make("peer", "CN=peer");
    }

    @Test
    void threeRollingRestartsTurnTlsOnAndEndPlainText() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.start(settings(ServerKind.PADDOCK).embedded())) {
            roll(ensemble, ON);

            List<Integer> ports = ensemble.peerPorts(1);
            try (Socket raft = connect(ports.get(0));
                    Socket peer = connect(ports.get(1))) {
                raft.getOutputStream().write(new byte[5]);
                peer.getOutputStream().write(new byte[5]);
                assertThat(raft.getInputStream().read()).isEqualTo(TLS_ALERT);
                peer.getInputStream().readAllBytes();
            }
            soon().await(
                            "a warning",
                            () -> contentOf(ensemble.server(1).log().toFile()).contains("it sent plain text"));
        }
    }

    @Test
    void paddockTurnsTlsOnAndOffWithSaslInsteadOfClientCertificates() throws Exception {
        // Embedded servers share the logins of this JVM.
        Configuration.setConfiguration(Configuration.getInstance(
                "JavaLoginConfig", new URIParameter(jaasFile().toUri())));
        try {
            rollWithSasl(settings(ServerKind.PADDOCK).embedded());
        } finally {
            Configuration.setConfiguration(null);
        }
    }

    @Test
    @Tag("release")
    void zooKeeperTakesTheSameSteps() throws Exception {
        rollWithSasl(settings(ServerKind.ZOOKEEPER).withJvmArgument("-Djava.security.auth.login.config=" + jaasFile()));
    }

    private static Path jaasFile() throws IOException {
        return Files.writeString(directory.resolve("jaas.conf"), JAAS);
    }

    private static void rollWithSasl(EnsembleSettings settings) throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings.withConfig("fips-mode", "false")
                .withConfig("ssl.quorum.clientAuth", "none")
                .withConfig("quorum.auth.enableSasl", "true")
                .withConfig("quorum.auth.learnerRequireSasl", "true")
                .withConfig("quorum.auth.serverRequireSasl", "true"))) {
            List<Phase> phases = new ArrayList<>(ON);
            phases.addAll(OFF);
            roll(ensemble, phases);
        }
    }

    @Test
    void serversInMixedPhasesRecoverLostDataAndCloseIdleConnections() throws Exception {
        try (LocalEnsemble ensemble =
                LocalEnsemble.prepare(settings(ServerKind.PADDOCK).embedded())) {
            Phase.ACCEPTED.start(ensemble.server(1));
            Phase.PREFERRED.start(ensemble.server(2));
            Phase.ACCEPTED.start(ensemble.server(3));
            ensemble.awaitServing();
            try (Workload workload = Workload.start(ensemble.connectString(), 1, SESSION_TIMEOUT_MS);
                    Socket raft = connect(ensemble.peerPorts(1).get(0));
                    Socket peer = connect(ensemble.peerPorts(1).get(1))) {
                workload.awaitRounds(3, soon());

                ensemble.server(3).stop();
                ensemble.server(3).wipe();
                Phase.PREFERRED.start(ensemble.server(3));
                ensemble.awaitServing();

                assertNothingIsLost(ensemble, workload);
                assertThat(raft.getInputStream().read()).isEqualTo(-1);
                assertThat(peer.getInputStream().read()).isEqualTo(-1);
            }
            for (int id : List.of(1, 2)) {
                var result = ChildCommand.run(
                        ensemble.server(id).toolCommand(List.of("io.paddock.server.tool.RecoverMain")));
                assertThat(result.output().lines())
                        .filteredOn(line -> line.matches("\\d.* (leading|serving) +member .*"))
                        .hasSize(3);
            }
        }
    }

    /** While one server is down, each write needs the connection between the other two, in whichever phases they are. */
    private static void roll(LocalEnsemble ensemble, List<Phase> phases) throws Exception {
        try (Workload workload = Workload.start(ensemble.connectString(), 1, SESSION_TIMEOUT_MS)) {
            for (Phase phase : phases) {
                for (ServerProcess server : ensemble.servers()) {
                    server.stop();
                    workload.awaitRounds(2, soon());
                    phase.start(server);
                    ensemble.awaitServing();
                }
            }
            assertNothingIsLost(ensemble, workload);
        }
    }

    private static void assertNothingIsLost(LocalEnsemble ensemble, Workload workload) throws Exception {
        workload.awaitRounds(2, soon());
        workload.stop();
        assertThat(workload.hasLostSession()).isFalse();
        for (ServerProcess server : ensemble.servers()) {
            assertThat(HistoryChecker.check(
                            workload.attempts(), workload.read(server.connectString()), WorkNodes.SEQUENCE))
                    .as("%s", server)
                    .isEmpty();
        }
    }

    private static EnsembleSettings settings(ServerKind kind) throws Exception {
        return EnsembleSettings.of(kind, 3)
                .withConfig(
                        "ssl.quorum.keyStore.location",
                        certificates.keys("peer", "pem").toString())
                .withConfig(
                        "ssl.quorum.trustStore.location",
                        certificates.trust("pem", List.of("peer")).toString());
    }

    private static Socket connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MS);
        return socket;
    }

    private static Deadline soon() {
        return Deadline.in(Duration.ofMinutes(2));
    }
}
