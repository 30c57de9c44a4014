package io.paddock.cluster.faults;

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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A copy of a follower's data directory runs for a moment, and only the other follower confirms it. That witness then
 * rejects the Raft requests of the original, although both follow the same leader.
 */
final class HalfConfirmedCopyTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int SESSION_TIMEOUT_MS = 20_000;
    private static final int SERVERS = 3;
    private static final EnsembleSettings SETTINGS =
            EnsembleSettings.of(ServerKind.PADDOCK, SERVERS).withSteadyLeader().withShortPeriods();

    @Test
    void theOriginalStartsAgainSoThatTheFollowersOutliveTheLeader() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(SETTINGS);
                LocalEnsemble elsewhere = LocalEnsemble.prepare(SETTINGS);
                Network network = new Network(Servers.endpointsOf(ensemble), ensemble.folder())) {
            start(ensemble, network);
            ServerProcess leader = ensemble.awaitLeader(TIMEOUT);
            ServerProcess original = ensemble.server(leader.id() % SERVERS + 1);
            ServerProcess witness = ensemble.server(original.id() % SERVERS + 1);
            List<Way> link = Network.between(Set.of(original.id()), Set.of(witness.id()));
            network.refuse(link);
            long startOfCopy = confirmCopy(original, witness, elsewhere);

            network.accept(link);
            // Servers exchange their status soon after a write, and only rarely while they are idle.
            OfficialClient.connect(leader.connectString(), SESSION_TIMEOUT_MS).close();

            Deadline.in(TIMEOUT)
                    .await(
                            "the witness confirms a new start of the original",
                            () -> confirmedStart(witness, original) > startOfCopy);
            ensemble.awaitServing();
            leader.stop();
            ensemble.awaitLeader(TIMEOUT);
            ensemble.awaitServing();
        }
    }

    private static void start(LocalEnsemble ensemble, Network network) throws Exception {
        List<String> lines = ensemble.servers().stream()
                .map(server -> line(ensemble, server.id(), Endpoint.hostOf(server.id())))
                .toList();
        for (ServerProcess server : ensemble.servers()) {
            Servers.replaceLines(server, lines);
            network.join(server.id());
            server.startWith(List.of(network.jvmArgument(server.id())));
        }
        ensemble.awaitServing();
        ensemble.awaitConfiguration();
    }

    private static String line(LocalEnsemble ensemble, int id, String host) {
        List<Integer> ports = ensemble.peerPorts(id);
        return "server." + id + "=" + host + ":" + ports.getFirst() + ":" + ports.getLast();
    }

    /**
     * Runs a copy until the witness has confirmed it, and returns its incarnation. The copy cannot resolve the leader's
     * name, because the leader's refusal could end it too early.
     */
    private static long confirmCopy(ServerProcess original, ServerProcess witness, LocalEnsemble elsewhere)
            throws Exception {
        ServerProcess copy = elsewhere.server(original.id());
        original.pause();
        Path data = original.copyData();
        original.resume();
        copy.putBack(data);
        long copiedStart = IdentityFile.number(copy.dataFolder(), "incarnation");
        String ownKey = "server." + copy.id() + "=";
        Servers.replaceLines(
                copy,
                Files.readAllLines(original.config()).stream()
                        .filter(line -> line.startsWith("server."))
                        .map(line -> line.startsWith(ownKey) ? line(elsewhere, copy.id(), "127.0.0.1") : line)
                        .toList());
        Path hosts = Files.write(
                elsewhere.folder().resolve("hosts"), List.of("127.0.0.1 localhost " + Endpoint.hostOf(witness.id())));

        copy.startWith(List.of("-Djdk.net.hosts.file=" + hosts));
        Deadline.in(TIMEOUT).await("the witness confirms the copy", () -> confirmedStart(witness, copy) > copiedStart);
        copy.kill9();
        return confirmedStart(witness, copy);
    }

    private static long confirmedStart(ServerProcess witness, ServerProcess peer) {
        return IdentityFile.number(witness.dataFolder(), "start." + peer.id());
    }
}
