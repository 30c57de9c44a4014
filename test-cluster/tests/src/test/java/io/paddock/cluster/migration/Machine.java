package io.paddock.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.migration.command.MigrateArguments;
import io.paddock.server.migration.command.MigrationSteps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** One machine of a migration: its ZooKeeper and its Paddock, which share zoo.cfg, folders and ports. Owned by one thread. */
record Machine(ServerProcess zooKeeper, ServerProcess paddock) {
    /** The limit of each wait in a migration test. */
    static final Duration TIMEOUT = Duration.ofSeconds(200);

    /** Log4j's full implementation would take a third of ZooKeeper's start. */
    private static final List<String> SIMPLE_LOG = List.of(
            "-Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory",
            "-Dlog4j2.simplelogLevel=INFO",
            "-Dlog4j2.simplelogShowdatetime=true");

    /** Starts ZooKeeper, without waiting for it. */
    void startZooKeeper() throws IOException {
        zooKeeper.startWith(SIMPLE_LOG);
    }

    /** Starts Paddock next to ZooKeeper, without waiting for it. */
    void prepare() throws IOException, InterruptedException {
        migrate("prepare", "--foreground");
        startPaddock();
    }

    /** Does the same without the check, and so without a record of ZooKeeper's process. */
    void prepareUnchecked() throws IOException {
        Files.createDirectory(paddock.dataFolder().resolve("takeover"));
        startPaddock();
    }

    /** Starts Paddock on its existing files. */
    void startPaddock() throws IOException {
        Files.deleteIfExists(statusFile());
        paddock.startWith(List.of("-Dpaddock.statusFile=" + statusFile()));
    }

    void awaitCaughtUp() throws InterruptedException {
        awaitStatus("taking-over caught-up");
    }

    /** Lets Paddock take over as soon as this machine's ZooKeeper has stopped. */
    void requestSwitch() throws IOException {
        Files.createFile(paddock.dataFolder().resolve("takeover").resolve("switch"));
    }

    /** Waits until Paddock's status begins with one of these texts. Fails as soon as Paddock exits. */
    void awaitStatus(String... beginnings) throws InterruptedException {
        Deadline deadline = Deadline.in(TIMEOUT);
        while (Stream.of(beginnings).noneMatch(status()::startsWith)) {
            assertThat(paddock.isAlive() && !deadline.hasPassed())
                    .as("expected %s but the status is '%s', see %s", List.of(beginnings), status(), paddock.log())
                    .isTrue();
            Deadline.pause();
        }
    }

    /** Returns the line in Paddock's status file, which is empty until Paddock has written it. */
    String status() {
        try {
            return Files.readString(statusFile()).strip();
        } catch (NoSuchFileException notYet) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts ZooKeeper, as systemd would, and expects it to fail. */
    void assertThatZooKeeperCannotStart() throws IOException, InterruptedException {
        startZooKeeper();
        assertThat(zooKeeper.awaitExit(Deadline.in(TIMEOUT)))
                .as("the exit status of %s", zooKeeper)
                .isNotZero();
    }

    /**
     * Stops Paddock and writes ZooKeeper's files, without starting ZooKeeper. The step runs in this JVM, which has its code
     * loaded already. Returns its output.
     */
    String goBack() throws IOException, InterruptedException, ConfigException {
        paddock.stop();
        List<String> output = new ArrayList<>();
        List<Throwable> fatal = new CopyOnWriteArrayList<>();
        steps("back", output).goBack((reason, cause) -> fatal.add(new IllegalStateException(reason, cause)));
        assertThat(fatal).isEmpty();
        return String.join("\n", output);
    }

    /** Runs {@code finalize} in this JVM, with the status file where the scripts have it. */
    void finish() throws IOException, ConfigException {
        Path status = Files.writeString(paddock.dataFolder().resolve("paddock.status"), status());
        try {
            steps("finalize", new ArrayList<>()).finish();
        } finally {
            Files.delete(status);
        }
    }

    private MigrationSteps steps(String step, List<String> output) throws IOException, ConfigException {
        String file = paddock.config().toString();
        return new MigrationSteps(
                MigrateArguments.parse(List.of(step, file)),
                ConfigLoader.load(new String[] {file}, systemProperties()).config(),
                () -> false,
                output::add);
    }

    /** Returns the system properties that a step has as a process. */
    private Properties systemProperties() {
        Properties properties = new Properties();
        for (String word : paddock.toolCommand(List.of())) {
            if (word.startsWith("-D")) {
                String[] parts = word.substring(2).split("=", 2);
                properties.setProperty(parts[0], parts[1]);
            }
        }
        return properties;
    }

    /** Runs a step of the migration as a process, which must succeed. */
    void migrate(String step, String... options) throws IOException, InterruptedException {
        List<String> program = new ArrayList<>(List.of("io.paddock.server.tool.MigrateMain", step));
        program.addAll(List.of(options));
        ChildCommand.Result result = ChildCommand.run(paddock.toolCommand(program), TIMEOUT);
        Files.writeString(paddock.config().resolveSibling(step + ".log"), result.output());
        assertThat(result.status()).as(result.output()).isZero();
    }

    private Path statusFile() {
        return paddock.config().resolveSibling("status");
    }
}
