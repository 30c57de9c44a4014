package io.paddock.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.membership.Administrator;
import io.paddock.cluster.workload.Workload;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The members change one by one while clients write: no acknowledged write is lost, and every server takes its new
 * role. Before and after each test, three servers run and are the members.
 */
final class ReconfigUnderLoadTest {
    private static final int ROUNDS = 3;
    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final int FOUR = 4;

    @RegisterExtension
    static final EnsembleExtension SERVERS =
            new EnsembleExtension(Administrator.admittedTo(FaultTrial.settings().embedded()));

    @BeforeAll
    static void awaitConfiguration() throws InterruptedException {
        SERVERS.ensemble().awaitConfiguration();
    }

    @Test
    void serversJoinLeaveAndChangeTheirVoteUnderLoad() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        ServerProcess four = prepareFour(ensemble);
        try (Workload load = Workload.start(ensemble.connectString(), FaultTrial.CLIENTS, SESSION_TIMEOUT_MS);
                Administrator admin = Administrator.connect(ensemble.connectString())) {
            load.awaitRounds(ROUNDS, FaultTrial.soon());
            four.start();
            assertThat(admin.add(ensemble.line(FOUR, "participant"))).contains(ensemble.line(FOUR, "participant"));
            four.awaitRole("follower", FaultTrial.soon());
            load.awaitRounds(ROUNDS, FaultTrial.soon());

            ServerProcess removed = follower(ensemble);
            assertThat(admin.remove(removed.id())).doesNotContain("server." + removed.id() + "=");
            awaitNoRole(removed);
            load.awaitRounds(ROUNDS, FaultTrial.soon());

            ServerProcess changing = follower(ensemble);
            admin.add(ensemble.line(changing.id(), "observer"));
            changing.awaitRole("observer", FaultTrial.soon());
            load.awaitRounds(ROUNDS, FaultTrial.soon());
            admin.add(ensemble.line(changing.id(), "participant"));
            changing.awaitRole("follower", FaultTrial.soon());
            load.awaitRounds(ROUNDS, FaultTrial.soon());

            admin.add(ensemble.line(removed.id(), "participant"));
            removed.awaitRole("follower", FaultTrial.soon());
            load.awaitRounds(ROUNDS, FaultTrial.soon());

            FaultTrial.assertNothingLost(ensemble.servers(), load);
        }
        removeFour(ensemble);
    }

    @Test
    void aRemovedLeaderTransfersTheLeadershipFirstAndKeepsRunning() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        try (Workload load = Workload.start(ensemble.connectString(), FaultTrial.CLIENTS, SESSION_TIMEOUT_MS);
                Administrator admin = Administrator.connect(ensemble.connectString())) {
            load.awaitRounds(ROUNDS, FaultTrial.soon());
            ServerProcess leader = ensemble.awaitLeader(FaultTrial.TIMEOUT);

            assertThat(admin.remove(leader.id())).doesNotContain("server." + leader.id() + "=");
            awaitNoRole(leader);
            ServerProcess next = ensemble.awaitLeader(FaultTrial.TIMEOUT);
            load.awaitRounds(ROUNDS, FaultTrial.soon());

            assertThat(next).isNotSameAs(leader);
            assertThat(leader.isAlive()).isTrue();
            FaultTrial.assertNothingLost(
                    running(ensemble).stream().filter(it -> it != leader).toList(), load);
            admin.add(ensemble.line(leader.id(), "participant"));
            leader.awaitRole("follower", FaultTrial.soon());
        }
    }

    @Test
    void aRestartWithTheOldFilesKeepsTheNewMembers() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        ServerProcess four = prepareFour(ensemble);
        ServerProcess removed = follower(ensemble);
        for (ServerProcess server : running(ensemble)) {
            if (server != removed) {
                ServerJvm.restart(server);
            }
        }
        try (Workload load = Workload.start(ensemble.connectString(), FaultTrial.CLIENTS, SESSION_TIMEOUT_MS)) {
            String config;
            try (Administrator admin = Administrator.connect(ensemble.connectString())) {
                ServerJvm.start(four);
                admin.add(ensemble.line(FOUR, "participant"));
                removed.stop();
                config = admin.remove(removed.id());
            }
            List<ServerProcess> members =
                    ensemble.servers().stream().filter(it -> it != removed).toList();
            for (ServerProcess server : members) {
                ServerJvm.kill9(server);
            }

            for (ServerProcess server : ensemble.servers()) {
                server.start();
            }

            for (ServerProcess server : members) {
                server.awaitServing(FaultTrial.soon());
            }
            load.awaitRounds(ROUNDS, FaultTrial.soon());
            try (Administrator admin = Administrator.connect(ensemble.connectString())) {
                assertThat(admin.config()).isEqualTo(config);
                assertThat(removed.isAlive()).isTrue();
                assertThat(removed.words().role()).isEmpty();
                admin.add(ensemble.line(removed.id(), "participant"));
                removed.awaitRole("follower", FaultTrial.soon());
            }
            FaultTrial.assertNothingLost(ensemble.servers(), load);
        }
        removeFour(ensemble);
    }

    @Test
    void aNewServerTakesTheIdOfADeadOneAtAnotherAddress() throws Exception {
        LocalEnsemble ensemble = SERVERS.ensemble();
        ServerProcess dead = follower(ensemble);
        ServerProcess leader = ensemble.server(dead.id() % 3 + 1);
        ServerJvm.restart(leader);
        String others = running(ensemble).stream()
                .filter(server -> server != dead)
                .map(ServerProcess::connectString)
                .collect(Collectors.joining(","));
        try (Workload load = Workload.start(others, FaultTrial.CLIENTS, SESSION_TIMEOUT_MS);
                Administrator admin = Administrator.connect(others)) {
            dead.stop();
            admin.remove(dead.id());
            load.awaitRounds(ROUNDS, FaultTrial.soon());
            ServerProcess replacement = ensemble.prepareElsewhere(dead.id());
            replacement.start();

            admin.add(ensemble.line(dead.id(), "participant"));
            replacement.awaitRole("follower", FaultTrial.soon());
            load.awaitRounds(ROUNDS, FaultTrial.soon());
            Operator.makeLeader(ensemble, leader.id());
            ServerJvm.kill9(leader);
            load.awaitRounds(ROUNDS, FaultTrial.soon());
            leader.start();
            leader.awaitServing(FaultTrial.soon());

            FaultTrial.assertNothingLost(running(ensemble), load);
        }
    }

    /** Returns an empty fourth server that is not running. */
    private static ServerProcess prepareFour(LocalEnsemble ensemble) throws IOException {
        return ensemble.servers().size() < FOUR ? ensemble.prepareFurther(false) : ensemble.prepareElsewhere(FOUR);
    }

    private static void removeFour(LocalEnsemble ensemble) throws Exception {
        try (Administrator admin = Administrator.connect(ensemble.connectString())) {
            admin.remove(FOUR);
        }
        ensemble.server(FOUR).stop();
        ensemble.awaitLeader(FaultTrial.TIMEOUT);
    }

    private static List<ServerProcess> running(LocalEnsemble ensemble) {
        return ensemble.servers().stream().filter(ServerProcess::isAlive).toList();
    }

    /** Waits for a follower and returns it. During an election no server is a follower. */
    private static ServerProcess follower(LocalEnsemble ensemble) throws InterruptedException {
        return ensemble.awaitRole("follower", FaultTrial.TIMEOUT);
    }

    /** Waits until the server runs but serves no clients. */
    private static void awaitNoRole(ServerProcess server) throws InterruptedException {
        FaultTrial.soon()
                .await(
                        server + " runs outside the ensemble, its log is " + server.log(),
                        () -> server.isAlive() && server.words().role().isEmpty());
    }
}
