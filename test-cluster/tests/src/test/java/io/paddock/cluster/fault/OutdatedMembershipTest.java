package io.paddock.cluster.fault;

import static io.paddock.cluster.fault.FaultTrial.soon;
import static io.paddock.cluster.fault.Operator.awaitLog;
import static io.paddock.cluster.fault.Operator.createAt;
import static io.paddock.cluster.fault.Operator.logOf;
import static io.paddock.cluster.fault.Operator.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.LogDamage;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.membership.Administrator;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Servers whose files or logs show members that the ensemble does not have. */
final class OutdatedMembershipTest {
    private static final byte[] DATA = {1};
    private static final EnsembleSettings THREE =
            Administrator.admittedTo(EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded());

    @Test
    void aLineThatNamesAServerOfAnotherEnsembleOnlyCausesAWarning() throws Exception {
        FaultTrial.run(EnsembleSettings.of(ServerKind.PADDOCK, 2).embedded(), ensemble -> {
            try (LocalEnsemble other = LocalEnsemble.start(
                    EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded())) {
                createAt(other.server(3), "/other", DATA);
                String line = other.line(3, "participant").replaceAll(";.*", "");

                for (ServerProcess server : ensemble.servers()) {
                    Files.write(server.config(), List.of(line), StandardOpenOption.APPEND);
                }

                for (ServerProcess server : ensemble.servers()) {
                    awaitLog(server, 0, "server 3 has the data of another ensemble");
                    createAt(server, "/own-" + server.id(), DATA);
                }
                assertThat(read(other.server(1), "/other")).isEqualTo(DATA);
            }
        });
    }

    /** Its file lists only itself, and the log that it replays begins with itself as the only voter. */
    @Test
    void aWipedSoleFounderRejoinsTheEnsembleThatHasGrownFromIt() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(THREE.withConfig("standaloneEnabled", "false"))) {
            ServerProcess founder = ensemble.server(1);
            String alone = Files.readString(founder.config()).replaceAll("(?m)^server[.][23]=.*", "");
            Files.writeString(founder.config(), alone);
            founder.start();
            createAt(founder, "/first", DATA);
            add(ensemble, ensemble.server(2));
            add(ensemble, ensemble.server(3));
            founder.stop();
            createAt(ensemble.awaitLeader(FaultTrial.TIMEOUT), "/later", DATA);

            founder.wipe();
            Files.writeString(founder.config(), alone);
            int logged = logOf(founder).length();
            ServerJvm.start(founder);
            awaitLog(founder, logged, "it does not vote until it has caught up");
            ServerJvm.kill9(founder);
            founder.start();

            assertThat(read(founder, "/later")).isEqualTo(DATA);
            FaultTrial.assertEqualDigests(ensemble);
        }
    }

    @Test
    void aServerWithACorruptLogRecoversAlthoughItsFileListsOnlyItself() throws Exception {
        EnsembleSettings two = Administrator.admittedTo(
                EnsembleSettings.of(ServerKind.PADDOCK, 2).embedded());
        FaultTrial.run(two.withConfig("standaloneEnabled", "false"), ensemble -> {
            // Stopping the leader begins a new term, which can close its last segment.
            int leader = ensemble.awaitLeader(FaultTrial.TIMEOUT).id();
            ServerProcess one = ensemble.server(3 - leader);
            createAt(one, "/kept", DATA);
            one.stop();
            assertThat(LogDamage.in(one)).isPresent();
            Files.writeString(
                    one.config(), Files.readString(one.config()).replaceAll("(?m)^server[.]" + leader + "=.*", ""));

            one.start();

            one.awaitServing(soon());
            assertThat(read(one, "/kept")).isEqualTo(DATA);
        });
    }

    @Test
    void aQuorumServesAlthoughOneOfItsLogsAndThenAWipedServersFileMissAReplacement() throws Exception {
        FaultTrial.run(THREE, Set.of(1), ensemble -> {
            ServerProcess one = ensemble.server(1);
            ServerProcess three = ensemble.server(3);
            String outdated = Files.readString(one.config());
            ensemble.awaitConfiguration();
            three.stop();
            createAt(one, "/missed", DATA);
            add(ensemble, ensemble.prepareFurther(false));
            try (Administrator admin = Administrator.connect(one.connectString())) {
                admin.remove(2);
            }
            ensemble.server(2).stop();
            ServerJvm.kill9(one);

            String line = ensemble.line(4, "participant");
            Files.writeString(three.config(), Files.readString(three.config()).replaceAll("(?m)^server[.]2=.*", line));
            three.start();
            assertThat(read(three, "/missed")).isEqualTo(DATA);

            one.wipe();
            Files.writeString(one.config(), outdated);
            one.start();
            assertThat(read(one, "/missed")).isEqualTo(DATA);
        });
    }

    private static void add(LocalEnsemble ensemble, ServerProcess server) throws Exception {
        server.start();
        awaitLog(server, 0, "is in the phase LEARNING");
        try (Administrator admin = Administrator.connect(ensemble.server(1).connectString())) {
            admin.add(ensemble.line(server.id(), "participant"));
        }
        server.awaitServing(soon());
    }
}
