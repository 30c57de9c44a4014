package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Changes the size of a running ensemble by editing its files, and stops servers that the quorum needs. */
final class SizeChangeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int SESSION_MS = 40_000;

    @Test
    void anEnsembleFollowsItsFilesFromThreeServersToFiveAndBackWithoutARestart() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(
                        EnsembleSettings.of(ServerKind.PADDOCK, 3).embedded());
                Administrator client =
                        Administrator.withoutRights(ensemble.server(1).connectString())) {
            ServerProcess first = ensemble.server(1);
            Files.writeString(first.config(), "server.4=nonsense\n", StandardOpenOption.APPEND);
            awaitLog(first, "this server keeps its previous server.N lines");
            ensemble.prepareFurther(false);
            ensemble.prepareFurther(false);

            listWithAWrongAddress(ensemble);
            list(ensemble, ensemble.servers(), 5);
            ensemble.server(4).start();
            ensemble.server(5).start();
            awaitMembers(client, 5);
            ensemble.awaitServing();

            removeTwoAndAddThemWithTheirOldData(ensemble, client);

            // With server 4 removed first, two of the remaining four would be down.
            ensemble.server(3).stop();
            ensemble.server(5).stop();
            list(ensemble, ensemble.servers(), 3);
            awaitMembers(client, 3);
            ensemble.server(4).stop();

            assertWritable(ensemble.server(2));
        }
    }

    private static void listWithAWrongAddress(LocalEnsemble ensemble) throws IOException, InterruptedException {
        String wrong = "server.5=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next();
        for (ServerProcess server : ensemble.servers().subList(0, 3)) {
            List<String> lines = new ArrayList<>(Files.readAllLines(server.config()));
            lines.removeIf(line -> line.startsWith("server.4"));
            lines.add(wrong);
            Files.write(server.config(), lines);
            awaitLog(server, "has changed: it lists servers");
        }
    }

    /** The two miss their removal, so each reports that the other is a member. */
    private static void removeTwoAndAddThemWithTheirOldData(LocalEnsemble ensemble, Administrator client)
            throws Exception {
        List<ServerProcess> removed = ensemble.servers().subList(3, 5);
        for (ServerProcess server : removed) {
            server.stop();
        }
        list(ensemble, ensemble.servers().subList(0, 3), 3);
        awaitMembers(client, 3);
        for (ServerProcess server : removed) {
            server.start();
        }
        for (ServerProcess server : removed) {
            awaitLog(server, "was removed from the ensemble");
        }
        list(ensemble, ensemble.servers(), 5);
        awaitMembers(client, 5);
        ensemble.awaitServing();
    }

    @Test
    void ofServersThatAreAskedToStopAtOnceOnlyAMinorityStops() throws Exception {
        EnsembleSettings settings =
                EnsembleSettings.of(ServerKind.PADDOCK, 3).withConfig("paddock.stopWaitSeconds", "600");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            List<ServerProcess> servers = ensemble.servers();
            servers.forEach(
                    server -> ProcessHandle.of(server.pid()).orElseThrow().destroy());
            Deadline.in(TIMEOUT).await("a server stops", () -> !servers.stream().allMatch(ServerProcess::isAlive));
            List<ServerProcess> needed =
                    servers.stream().filter(ServerProcess::isAlive).toList();
            ServerProcess first = servers.stream()
                    .filter(server -> !server.isAlive())
                    .findFirst()
                    .orElseThrow();

            assertThat(needed).hasSize(2);
            for (ServerProcess server : needed) {
                awaitLog(server, "to keep the quorum: servers [" + first.id() + "] are not ready");
            }
            assertWritable(needed.get(0));

            first.wipe();
            first.start();
            Deadline.in(TIMEOUT)
                    .await("another server stops", () -> !needed.stream().allMatch(ServerProcess::isAlive));
            assertThat(Files.readString(first.log())).contains("it votes again");
            assertWritable(first);

            first.kill9();
            Deadline.in(TIMEOUT)
                    .await(
                            "the last server stops without a quorum",
                            () -> needed.stream().noneMatch(ServerProcess::isAlive));
        }
    }

    /** A StatefulSet replaces a pod although another one is down. */
    @Test
    void aStopOutlastsItsTimeoutWhileTheQuorumNeedsItForAServerThatStays() throws Exception {
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withSteadyLeader()
                .withConfig("paddock.stopWaitSeconds", "10")
                .withConfig("paddock.stopKeepsQuorum", "true");
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings)) {
            ServerProcess staying = ensemble.awaitLeader(TIMEOUT);
            List<ServerProcess> others = ensemble.servers().stream()
                    .filter(server -> server.id() != staying.id())
                    .toList();
            others.get(0).kill9();
            ServerProcess needed = others.get(1);

            ProcessHandle.of(needed.pid()).orElseThrow().destroy();
            awaitLog(needed, "delays its stop while other voters stay");

            assertThatThrownBy(() -> Deadline.in(Duration.ofSeconds(12)).await("it stops", () -> !needed.isAlive()))
                    .isInstanceOf(DeadlinePassedException.class);
            assertWritable(staying);
            ProcessHandle.of(staying.pid()).orElseThrow().destroy();
            Deadline.in(TIMEOUT).await("both stop", () -> !needed.isAlive() && !staying.isAlive());
        }
    }

    /** Lists the first {@code size} servers in the files of {@code edited}. */
    private static void list(LocalEnsemble ensemble, List<ServerProcess> edited, int size) throws IOException {
        for (ServerProcess server : edited) {
            List<String> lines = new ArrayList<>(Files.readAllLines(server.config()));
            lines.removeIf(line -> line.startsWith("server."));
            IntStream.rangeClosed(1, size)
                    .forEach(id -> lines.add(ensemble.line(id, "participant").replaceAll(";.*", "")));
            Files.write(server.config(), lines);
        }
    }

    private static void awaitMembers(Administrator client, int size) throws InterruptedException {
        Deadline.in(TIMEOUT)
                .await(
                        "the ensemble has " + size + " members",
                        () -> client.servers().size() == size);
    }

    static void awaitLog(ServerProcess server, String text) throws InterruptedException {
        Deadline.in(TIMEOUT)
                .await(
                        server + " logs '" + text + "'",
                        () -> contentOf(server.log()).contains(text));
    }

    static String contentOf(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** A new session is a write. */
    private static void assertWritable(ServerProcess server) throws IOException, InterruptedException {
        try (OfficialClient client = OfficialClient.connect(server.connectString(), SESSION_MS)) {
            assertThat(client.zookeeper().getSessionId()).isNotZero();
        }
    }
}
