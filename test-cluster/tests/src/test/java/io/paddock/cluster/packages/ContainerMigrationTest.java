package io.paddock.cluster.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.migration.NightlyJob;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import io.paddock.command.EnsembleFormat;
import io.paddock.shell.EmbeddedShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The container's entry point migrates the volumes of ZooKeeper. It runs without an image here. */
final class ContainerMigrationTest {
    private static final Path ENTRY_POINT =
            Path.of("..", "..", "dist", "src", "container", "entrypoint.sh").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    /** The session must outlast the start of three servers on a busy machine. */
    private static final int SESSION_TIMEOUT_MS = 300_000;

    private static final EnsembleSettings ZOOKEEPERS = EnsembleSettings.of(ServerKind.ZOOKEEPER, 3)
            .withConfig("maxSessionTimeout", Integer.toString(SESSION_TIMEOUT_MS));

    @TempDir
    private static Path shared;

    private static Installation installation;

    private final List<Process> containers = new ArrayList<>();

    @BeforeAll
    static void install() throws Exception {
        installation = Installation.unpackInto(shared);
    }

    @AfterEach
    void stopContainers() {
        containers.forEach(Process::destroy);
        containers.forEach(container -> container.onExit().join());
        containers.clear();
    }

    @Test
    void containersThatReplaceAnEnsembleKeepItsSessionsAndCanGoBack() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(ZOOKEEPERS);
                OfficialClient client = OfficialClient.connect(ensemble.connectString(), SESSION_TIMEOUT_MS)) {
            client.zookeeper().create("/lock", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            migrate(ensemble.server(1), "check");
            prepareAndStop(ensemble.server(1));
            for (ServerProcess server : ensemble.servers()) {
                server.stop();
            }
            Deadline.in(TIMEOUT).await("the client is disconnected", () -> !isConnected(client));
            ChildCommand.Result refused = ChildCommand.run(entryPoint(ensemble.server(2), "no", "start"));
            assertThat(refused.status()).isEqualTo(2);
            assertThat(refused.output()).contains("Set PADDOCK_MIGRATE=yes in all containers");

            replaceAll(ensemble);
            Deadline.in(TIMEOUT).await("the client is connected", () -> isConnected(client) || client.isExpired());

            assertThat(client.zookeeper().exists("/lock", false).getEphemeralOwner())
                    .isEqualTo(client.zookeeper().getSessionId());
            client.zookeeper().create("/new", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            goBack(ensemble);
            try (OfficialClient later = OfficialClient.connect(ensemble.connectString(), SESSION_TIMEOUT_MS)) {
                assertThat(later.zookeeper().exists("/new", false)).isNotNull();
            }
        }
    }

    @Test
    void aContainerThatImportsAtItsFirstStartHasTheNewestFormatAndCanGoBack() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.ZOOKEEPER, 1))) {
            ServerProcess server = ensemble.server(1);
            EmbeddedShell shell = new EmbeddedShell(server.connectString(), "");
            shell.run("create", "/old", "from ZooKeeper");
            server.stop();

            Process container = start(server, confluentsCommand(server));
            Deadline.in(TIMEOUT)
                    .await("Paddock serves", () -> server.words().role().isPresent() || !container.isAlive());

            assertThat(server.log()).content().contains("it moves version-2 aside");
            assertThat(server.words().answer("mntr")).containsPattern("(?m)_format\t" + EnsembleFormat.CURRENT + "$");
            NightlyJob.awaitFailureIn(server.dataFolder());
            shell.run("create", "/new", "from Paddock");
            migrate(server, "finalize");
            assertThat(NightlyJob.succeedingIn(server.dataFolder())).isEmpty();
            goBack(ensemble);
            assertThat(shell.run("-c", "get /old; get /new")).contains("from ZooKeeper", "from Paddock");
        }
    }

    @Test
    void aMigrationWithoutTheTransactionLogIsRefused() throws Exception {
        try (LocalEnsemble ensemble = LocalEnsemble.prepare(ZOOKEEPERS)) {
            ServerProcess server = ensemble.server(1);
            Path files = Files.createDirectory(server.dataFolder().resolve("version-2"));
            Files.createFile(files.resolve("snapshot.1"));

            ChildCommand.Result result = ChildCommand.run(entryPoint(server, "yes", "start"));

            assertThat(result.status()).isEqualTo(2);
            assertThat(result.output()).contains("lacks its transaction log");
        }
    }

    private static boolean isConnected(OfficialClient client) {
        return client.zookeeper().getState().isConnected();
    }

    private void prepareAndStop(ServerProcess server) throws IOException, InterruptedException {
        Path status = server.dataFolder().resolve("paddock.status");
        // An ordinary start continues the migration. It neither imports nor refuses the volume.
        for (String[] command : List.of(new String[] {"migrate", "prepare"}, new String[] {"start"})) {
            Files.deleteIfExists(status);
            Process container = start(server, entryPoint(server, "no", command));
            Deadline.in(TIMEOUT).await("Paddock follows " + server, () -> Files.exists(status) || !container.isAlive());
            assertThat(container.isAlive()).as(Files.readString(server.log())).isTrue();
            assertThat(status).content().startsWith("taking-over");
            stopContainers();
        }
    }

    private Process start(ServerProcess server, List<String> command) throws IOException {
        Process container = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(server.log().toFile()))
                .start();
        containers.add(container);
        return container;
    }

    private void replaceAll(LocalEnsemble ensemble) throws IOException, InterruptedException {
        for (ServerProcess server : ensemble.servers()) {
            start(
                    server,
                    server.id() == 1
                            ? entryPoint(server, "no", "migrate", "switch")
                            : entryPoint(server, "yes", "start"));
        }
        for (ServerProcess server : ensemble.servers()) {
            Process container = containers.get(server.id() - 1);
            Deadline.in(TIMEOUT)
                    .await(server + " is replaced", () -> server.words().role().isPresent() || !container.isAlive());
            assertThat(container.isAlive()).as(Files.readString(server.log())).isTrue();
        }
    }

    private void goBack(LocalEnsemble ensemble) throws IOException, InterruptedException {
        stopContainers();
        for (ServerProcess server : ensemble.servers()) {
            migrate(server, "back");
            server.start();
            // A majority serves first, so that no ZooKeeper that is ahead meets a starting leader.
            if (server.id() > ensemble.servers().size() / 2) {
                server.awaitServing(Deadline.in(TIMEOUT));
            }
        }
        ensemble.awaitServing();
    }

    private static void migrate(ServerProcess server, String step) throws IOException, InterruptedException {
        ChildCommand.Result result = ChildCommand.run(entryPoint(server, "no", "migrate", step));
        assertThat(result.status()).as(result.output()).isZero();
    }

    /** Only its argument leads to the configuration. */
    private static List<String> confluentsCommand(ServerProcess server) throws IOException {
        Path link = Files.createSymbolicLink(
                shared.resolve("zookeeper-server-start"), ENTRY_POINT.resolveSibling("commands.sh"));
        List<String> command = entryPoint(server, "no", server.config().toString());
        command.replaceAll(word -> word.startsWith("ZOO_CONF_DIR=") ? "ZOO_CONF_DIR=" + shared : word);
        command.set(command.indexOf(ENTRY_POINT.toString()), link.toString());
        return command;
    }

    private static List<String> entryPoint(ServerProcess server, String migration, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PADDOCK_HOME=" + installation.home(),
                "PADDOCK_HEAP=128m",
                "SERVER_JVMFLAGS=-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=5"
                        + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
                        + " -Dio.paddock.skipMigrationWarmUp=true",
                "PADDOCK_MIGRATE=" + migration,
                "ZOO_CONF_DIR=" + server.config().getParent(),
                "ZOO_LOG_DIR=" + server.config().getParent(),
                ENTRY_POINT.toString()));
        command.addAll(List.of(arguments));
        return command;
    }
}
