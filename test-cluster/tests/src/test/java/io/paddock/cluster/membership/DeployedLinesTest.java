package io.paddock.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerJvm;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code server.N} lines as container images, Kubernetes operators and Debian's machines have them. */
final class DeployedLinesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The steps of Pravega's operator, whose first server begins alone. */
    @Test
    void anObserverIsAddedBeforeItRunsAndItsDynamicFileShowsTheVoteThatItGetsLater() throws Exception {
        EnsembleSettings settings = Administrator.admittedTo(
                        EnsembleSettings.of(ServerKind.PADDOCK, 1).embedded())
                .withConfig("standaloneEnabled", "false");
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            ServerProcess first = ensemble.server(1);
            Path firstFile = useDynamicFile(first, List.of(ensemble.line(1, "participant")));
            ServerJvm.start(first);
            ensemble.awaitConfiguration();
            try (Administrator admin = Administrator.connect(first.connectString())) {
                ServerProcess second = addAbsentObserver(ensemble, admin);
                ServerProcess third = addAbsentObserver(ensemble, admin);
                awaitLine(firstFile, ensemble.line(3, "observer"));

                Path secondFile = useDynamicFile(second, admin.servers());
                second.start();
                second.awaitRole("observer", Deadline.in(TIMEOUT));
                admin.remove(2);
                admin.add(ensemble.line(2, "participant"));
                awaitLine(secondFile, ensemble.line(2, "participant"));

                Path thirdFile = useDynamicFile(third, admin.servers());
                third.start();
                admin.add(ensemble.line(3, "participant"));
                awaitLine(thirdFile, ensemble.line(3, "participant"));

                ServerJvm.kill9(first);
                assertThat(ensemble.awaitLeader(TIMEOUT)).isIn(second, third);
            }
        }
    }

    @Test
    void reconfigUpdatesAWritableZooCfgAndKeepsItsLinkAndMode() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(Administrator.admittedTo(
                        EnsembleSettings.of(ServerKind.PADDOCK, 2).embedded()));
                Administrator admin = Administrator.connect(ensemble.connectString())) {
            ensemble.awaitConfiguration();
            Path link = ensemble.server(1).config();
            Path file = Files.move(link, link.resolveSibling("real.cfg"));
            Files.createSymbolicLink(link, file);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
            Files.setPosixFilePermissions(ensemble.server(2).config(), PosixFilePermissions.fromString("r--r--r--"));
            String before = Files.readString(file);

            addAbsentObserver(ensemble, admin);
            awaitLine(file, ensemble.line(3, "observer"));
            SizeChangeTest.awaitLog(ensemble.server(2), "could not update the server.N lines");
            admin.remove(3);

            Deadline.in(TIMEOUT)
                    .await(
                            "zoo.cfg is as before",
                            () -> SizeChangeTest.contentOf(file).equals(before));
            assertThat(link).isSymbolicLink();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-r-----");
            assertThat(ensemble.server(2).log()).content().containsOnlyOnce("could not update the server.N lines");
        }
    }

    private static ServerProcess addAbsentObserver(LocalEnsemble ensemble, Administrator admin) throws Exception {
        ServerProcess server = ensemble.prepareFurther(true);
        String line = ensemble.line(server.id(), "observer");
        byte[] config = admin.client().reconfigure(line, null, null, -1, new Stat());
        assertThat(new String(config, StandardCharsets.UTF_8)).contains(line);
        return server;
    }

    private static Path useDynamicFile(ServerProcess server, List<String> servers) throws IOException {
        Path file = Files.write(server.config().resolveSibling("zoo.cfg.dynamic"), servers);
        List<String> lines = new ArrayList<>(Files.readAllLines(server.config()));
        lines.removeIf(line -> line.startsWith("server."));
        lines.add("dynamicConfigFile=" + file);
        Files.write(server.config(), lines);
        return file;
    }

    private static void awaitLine(Path file, String line) throws InterruptedException {
        Deadline.in(TIMEOUT)
                .await(
                        file + " has " + line,
                        () -> SizeChangeTest.contentOf(file).contains(line));
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void clientsGetReachableAddressesIfEachServerListsItselfAtAllAddresses(String reconfigEnabled) throws Exception {
        EnsembleSettings settings =
                EnsembleSettings.of(ServerKind.PADDOCK, 2).embedded().withConfig("reconfigEnabled", reconfigEnabled);
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(settings)) {
            for (ServerProcess server : ensemble.servers()) {
                renameHost(server, server.id(), "0.0.0.0");
                server.start();
            }
            ensemble.awaitConfiguration();

            try (Administrator client = Administrator.withoutRights(ensemble.connectString())) {
                assertThat(client.servers()).hasSize(2).allMatch(line -> line.contains("=127.0.0.1:"));
            }
        }
    }

    @Test
    void theLogNamesTheLoopbackAddressOfAServersOwnName() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 2))) {
            ServerProcess server = ensemble.server(1);
            Path hosts = Files.writeString(ensemble.folder().resolve("hosts"), "127.0.0.1 localhost\n127.0.1.1 zk1\n");
            renameHost(server, 1, "zk1");
            renameHost(server, 2, "zk2");

            server.startWith(List.of("-Djdk.net.hosts.file=" + hosts));

            SizeChangeTest.awaitLog(server, "its name zk1 resolves to the loopback address 127.0.1.1 here");
        }
    }

    private static void renameHost(ServerProcess server, int id, String host) throws IOException {
        String key = "server." + id + "=";
        Files.writeString(server.config(), Files.readString(server.config()).replace(key + "127.0.0.1", key + host));
    }
}
