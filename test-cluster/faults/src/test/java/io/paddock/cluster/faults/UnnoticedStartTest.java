package io.paddock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.IdentityFile;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.network.Endpoint;
import io.paddock.cluster.faults.network.Network;
import io.paddock.cluster.faults.network.Way;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;

/**
 * A voter starts while it cannot tell its observer. An old copy of the only voter leads a term for the second time, with
 * other entries at the same indexes.
 */
final class UnnoticedStartTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int SESSION_TIMEOUT_MS = 20_000;
    private static final EnsembleSettings SETTINGS =
            EnsembleSettings.of(ServerKind.PADDOCK, 1).withObservers(1).withConfig("standaloneEnabled", "false");
    private static final EnsembleSettings THREE_VOTERS =
            EnsembleSettings.of(ServerKind.PADDOCK, 3).withObservers(1).withSteadyLeader();

    @Test
    void theObserverServesTheTreeOfTheRestoredVoter() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(SETTINGS);
                Network network = new Network(Servers.endpointsOf(ensemble), ensemble.folder())) {
            start(ensemble, network);
            ServerProcess voter = ensemble.server(1);
            ServerProcess observer = ensemble.server(2);
            create(observer, "/before");
            voter.stop();
            Path copy = voter.copyData();
            Deadline.in(TIMEOUT).await("the observer misses the voter", () -> !serves(observer));

            network.blockPort(observer.id(), Endpoint.Port.SECOND);
            start(voter, network);
            create(voter, "/lost");
            Deadline.in(TIMEOUT)
                    .await(
                            "the observer follows, or the voter says why not",
                            () -> serves(observer)
                                    || Observations.read(voter.log()).contains("has not confirmed this start"));
            observer.stop();
            voter.stop();
            network.unblockPort(observer.id(), Endpoint.Port.SECOND);
            voter.putBack(copy);
            start(voter, network);
            create(voter, "/kept");
            start(observer, network);
            ensemble.awaitServing();

            try (OfficialClient client = OfficialClient.connect(observer.connectString(), SESSION_TIMEOUT_MS)) {
                assertThat(client.zookeeper().getChildren("/", false))
                        .containsExactlyInAnyOrder("zookeeper", "before", "kept");
            }
        }
    }

    @Test
    void anObserverThatWasPausedDuringTheRestoreTakesNoEntryOfTheCopy() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(SETTINGS);
                Network network = new Network(Servers.endpointsOf(ensemble), ensemble.folder())) {
            start(ensemble, network);
            ServerProcess voter = ensemble.server(1);
            ServerProcess observer = ensemble.server(2);
            voter.stop();
            Path copy = voter.copyData();
            Deadline.in(TIMEOUT).await("the observer misses the voter", () -> !serves(observer));
            start(voter, network);
            create(observer, "/lost");

            observer.pause();
            voter.stop();
            voter.putBack(copy);
            start(voter, network);
            create(voter, "/kept");
            create(voter, "/beyond");
            observer.resume();

            Deadline.in(TIMEOUT)
                    .await(
                            "the observer is fenced",
                            () -> Observations.read(observer.log()).contains("this server is out of service"));
            assertThat(raftLogHas(observer, "/lost")).isTrue();
            assertThat(raftLogHas(observer, "/beyond")).isFalse();
        }
    }

    @Test
    void anObserverThatServesWithAHarmlessCopyConfirmsItsStart() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(THREE_VOTERS);
                Network network = new Network(Servers.endpointsOf(ensemble), ensemble.folder())) {
            start(ensemble, network);
            ServerProcess observer = ensemble.server(4);
            ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
            ServerProcess restored = ensemble.server(leader.id() % 3 + 1);
            List<Way> toVoters = Network.between(Set.of(restored.id()), Set.of(leader.id(), restored.id() % 3 + 1));
            List<Way> toObserver = Network.between(Set.of(restored.id()), Set.of(observer.id()));
            create(restored, "/before");
            restored.stop();
            Path copy = restored.copyData();
            long copied = IdentityFile.number(copy, "incarnation");
            String start = "start." + restored.id();
            network.refuse(toVoters);
            start(restored, network);
            Deadline.in(TIMEOUT)
                    .await(
                            "only the observer confirms a start",
                            () -> IdentityFile.number(observer.dataFolder(), start) > copied);
            restored.stop();
            long lost = IdentityFile.number(observer.dataFolder(), start);

            restored.putBack(copy);
            network.refuse(toObserver);
            network.accept(toVoters);
            start(restored, network);
            create(restored, "/kept");
            network.accept(toObserver);

            Deadline.in(TIMEOUT)
                    .await(
                            "the observer confirms the start of the copy",
                            () -> IdentityFile.number(observer.dataFolder(), start) > lost);
            create(observer, "/followed");
            assertThat(IdentityFile.number(observer.dataFolder(), start)).isGreaterThan(lost);
        }
    }

    @Test
    void anEmptiedObserverHasRecordedTheStartOfItsLeaderWhenAReconfigHasAddedIt() throws Exception {
        EnsembleSettings settings = SETTINGS.withConfig("reconfigEnabled", "true")
                .withConfig("DigestAuthenticationProvider.superDigest", MemberChanges.SUPER_DIGEST);
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings);
                Network network = new Network(Servers.endpointsOf(ensemble), ensemble.folder())) {
            start(ensemble, network);
            ServerProcess voter = ensemble.server(1);
            ServerProcess observer = ensemble.server(2);
            long start = IdentityFile.number(observer.dataFolder(), "start.1");
            assertThat(start).isPositive();
            MemberChanges members = new MemberChanges(voter.connectString());
            members.remove(observer.id());
            observer.stop();
            observer.wipe();
            start(observer, network);

            members.add(line(ensemble, observer.id()) + ";" + observer.connectString());

            create(observer, "/followed");
            assertThat(IdentityFile.number(observer.dataFolder(), "start.1")).isEqualTo(start);
        }
    }

    private static boolean raftLogHas(ServerProcess server, String path) throws IOException {
        try (Stream<Path> files = Files.walk(server.dataFolder().resolve("raft"))) {
            return files.filter(Files::isRegularFile)
                    .anyMatch(file -> Observations.read(file).contains(path));
        }
    }

    private static boolean serves(ServerProcess server) {
        return server.words().role().isPresent();
    }

    private static void create(ServerProcess server, String path) throws Exception {
        Deadline.in(TIMEOUT).await(server + " serves", () -> serves(server));
        try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_TIMEOUT_MS)) {
            client.zookeeper().create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    private static void start(LocalEnsemble ensemble, Network network) throws Exception {
        List<String> lines = ensemble.servers().stream()
                .map(server -> line(ensemble, server.id()))
                .toList();
        for (ServerProcess server : ensemble.servers()) {
            Servers.replaceLines(server, lines);
            network.join(server.id());
            start(server, network);
        }
        ensemble.awaitServing();
    }

    private static void start(ServerProcess server, Network network) throws Exception {
        server.startWith(List.of(network.jvmArgument(server.id())));
    }

    /** The last server is the observer. */
    private static String line(LocalEnsemble ensemble, int id) {
        String role = id == ensemble.servers().size() ? ":observer" : "";
        List<Integer> ports = ensemble.peerPorts(id);
        return "server." + id + "=" + Endpoint.hostOf(id) + ":" + ports.getFirst() + ":" + ports.getLast() + role;
    }
}
