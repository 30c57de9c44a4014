package io.paddock.cluster.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs of docs/start/clients.md. They share one scenario, so that the server restarts only once. */
@Tag("surface")
@Tag("release")
final class ClientProgramsTest {
    private static final Path EXAMPLES = Path.of("..", "..", "examples");
    private static final String PYTHON = "/usr/bin/python3";
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String TOKEN = "working with token ";
    private static final int SESSION_MS = 40_000;

    private final List<Program> started = new ArrayList<>();

    @TempDir
    private Path directory;

    private LocalEnsemble ensemble;
    private OfficialClient operator;

    @AfterEach
    void stop() throws InterruptedException {
        for (Program program : started) {
            program.kill();
        }
        if (operator != null) {
            operator.close();
        }
        if (ensemble != null) {
            ensemble.close();
        }
    }

    @Test
    void theProgramsHandleSessionExpiryAndConnectionLoss() throws Exception {
        Clients.require("kazoo (Debian's python3-kazoo)", List.of(PYTHON, "-c", "import kazoo.client"));
        ensemble = LocalEnsemble.start(EnsembleSettings.of(ServerKind.PADDOCK, 1));
        operator = OfficialClient.connect(ensemble.connectString(), SESSION_MS);
        // Curator would create containers, which can disappear when the sessions expire.
        create("/services", "");
        create("/services/billing", "");
        List<Examples> languages = List.of(new Examples("java"), new Examples("python"));
        for (Examples examples : languages) {
            examples.startRivals();
        }

        for (Examples examples : languages) {
            examples.expireSessions();
        }
        create("/config", "");
        create("/config/greeting", "hello");
        create("/services/billing/third:1", "");
        for (Examples examples : languages) {
            examples.checkAfterExpiry();
        }

        operator.close();
        ensemble.server(1).kill9();
        for (Examples examples : languages) {
            examples.checkWhileDisconnected();
        }

        ensemble.server(1).start();
        ensemble.awaitServing();
        operator = OfficialClient.connect(ensemble.connectString(), SESSION_MS);
        operator.zookeeper().setData("/config/greeting", "again".getBytes(UTF_8), -1);
        operator.zookeeper().delete("/services/billing/third:1", -1);
        for (Examples examples : languages) {
            examples.checkAfterReconnect();
        }
    }

    private void create(String path, String data) throws KeeperException, InterruptedException {
        operator.zookeeper().create(path, data.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private void awaitChildren(String path, int count) throws InterruptedException {
        Deadline.in(Program.TIMEOUT).await(path + " has " + count + " children", () -> {
            try {
                return operator.zookeeper().getChildren(path, false).size() == count;
            } catch (KeeperException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /** The running programs of one language. */
    private final class Examples {
        private final String language;
        private final Program configuration;
        private final Program discovery;
        private final Program firstJob;
        private final Program firstCandidate;
        private Program secondJob;
        private Program secondCandidate;
        private Program shortJob;

        Examples(String language) throws IOException {
            this.language = language;
            configuration = start("Configuration");
            discovery = start("Discovery", language + ":1");
            firstJob = start("Lock", "3600");
            firstCandidate = start("Election");
        }

        void startRivals() throws IOException, InterruptedException {
            configuration.awaitLastLine("greeting: (not set)");
            discovery.awaitLastLine("instances: java:1 python:1");
            firstJob.awaitValue(TOKEN);
            firstCandidate.awaitLastLine("leading");
            secondJob = start("Lock", "3600");
            secondCandidate = start("Election");
        }

        void expireSessions() throws IOException, KeeperException, InterruptedException {
            awaitQueues();
            assertThat(secondJob.lines()).noneMatch(line -> line.startsWith(TOKEN));
            assertThat(secondCandidate.lines()).doesNotContain("leading");
            for (Program program : List.of(configuration, discovery, firstJob, firstCandidate)) {
                byte[] session = program.awaitValue("session ").getBytes(UTF_8);
                operator.zookeeper().setData("/zookeeper/paddock/expired-session", session, -1);
            }
            shortJob = start("Lock", "0");
        }

        void checkAfterExpiry() throws InterruptedException {
            configuration.awaitLastLine("greeting: hello");
            awaitChildren("/services/billing", 3);
            discovery.awaitLastLine("instances: java:1 python:1 third:1");
            firstJob.awaitLastLine("aborted");
            assertThat(firstJob.awaitExit()).isOne();
            assertThat(Long.parseLong(secondJob.awaitValue(TOKEN)))
                    .isGreaterThan(Long.parseLong(firstJob.awaitValue(TOKEN)));
            firstCandidate.awaitLastLine("stepped down");
            secondCandidate.awaitLastLine("leading");
            awaitQueues();
        }

        void checkWhileDisconnected() throws InterruptedException {
            secondJob.awaitLastLine("aborted");
            secondCandidate.awaitLastLine("stepped down");
            assertThat(shortJob.lines()).noneMatch(line -> line.startsWith(TOKEN));
        }

        void checkAfterReconnect() throws InterruptedException {
            configuration.awaitLastLine("greeting: again");
            discovery.awaitLastLine("instances: java:1 python:1");
            assertThat(secondJob.awaitExit()).isOne();
            shortJob.awaitLastLine("done");
            assertThat(shortJob.awaitExit()).isZero();
            firstCandidate.await(
                    "exactly one candidate leads",
                    () -> firstCandidate.endsWith("leading") != secondCandidate.endsWith("leading"));
        }

        private void awaitQueues() throws InterruptedException {
            awaitChildren("/locks/" + language + "-job", 2);
            awaitChildren("/elections/" + language + "-scheduler", 2);
        }

        private Program start(String name, String... arguments) throws IOException {
            List<String> command = new ArrayList<>();
            if (language.equals("java")) {
                command.addAll(List.of(JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
                command.addAll(List.of("-cp", EXAMPLES + "/java/target/*", "io.paddock.examples." + name));
            } else {
                command.addAll(List.of(PYTHON, "-B", EXAMPLES + "/python/" + name.toLowerCase(Locale.ROOT) + ".py"));
            }
            command.add(ensemble.connectString());
            command.addAll(List.of(arguments));
            Program program = Program.start(
                    new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT), directory);
            started.add(program);
            return program;
        }
    }
}
