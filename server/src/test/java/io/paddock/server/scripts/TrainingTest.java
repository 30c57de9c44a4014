package io.paddock.server.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When the scripts train and use class caches. In the place of the training, Java runs the script {@code training}. */
@EnabledOnOs(OS.LINUX)
@Tag("long")
class TrainingTest {
    @SuppressWarnings("InlineFormatString") // Too long for a method.
    private static final String JAVA = """
            #!/bin/sh
            case $* in
              *ClassLoadingMain*) echo $$ >>trainings; . ./training ;;
              *"LaunchMain jvm") echo 'JVM_DEFAULTS=() JVM_GIVEN=() JVM_REPORTS=()'; cat plan 2>/dev/null || true ;;
              *AOTCacheOutput*) ;;
              *) exec '%s/bin/java' "$@" ;;
            esac
            """;

    private static final String SUCCEEDS =
            "for word; do case $word in -XX:ArchiveClassesAtExit=*) echo classes >\"${word#*=}\" ;; esac; done";
    private static final String HANGS = "exec sleep 300";

    private static final String START = "\"$bin/start-server.sh\" --daemon zoo.cfg";
    private static final String AWAIT_TRAINING = "until [ -s trainings ]; do sleep 0.1; done";
    private static final String ATTEMPT =
            "\"$bin/../libexec/paddock-train.sh\" --next-to=$$ \"$JAVA_HOME/bin/java\" server";
    private static final String PREPARE = "\"$bin/start-server.sh\" --prepare";
    private static final String PRINT_OPTIONS =
            ". \"$bin/../libexec/paddock-env.sh\"; . \"$bin/../libexec/paddock-build.sh\"; find_java;"
                    + " find_server_jar; cache_options \"$(server_archive)\" \"$(server_class_path)\"; echo \"${CACHE_OPTIONS[*]}\"";

    @TempDir
    private static Path jars;

    @TempDir
    private Path directory;

    private Installation installation;

    @BeforeAll
    static void build() throws IOException {
        Installation.buildStandIn(jars);
    }

    @BeforeEach
    void install() throws IOException {
        installation = new Installation(directory, jars);
        Files.writeString(directory.resolve("zoo.cfg"), "dataDir=" + directory.resolve("data") + "\nclientPort=2181\n");
        Files.createDirectory(directory.resolve("tmp"));
        Path java = Files.createDirectories(directory.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, JAVA.formatted(System.getProperty("java.home")));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        // At the lowest priority, a training would starve next to other tests.
        Path renice = Files.writeString(java.resolveSibling("renice"), "#!/bin/sh\necho \"renice $*\" >priority\n");
        Files.setPosixFilePermissions(renice, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    }

    @AfterEach
    void stopRemainingServers() throws IOException {
        installation.close();
    }

    @Test
    void neitherAStartNorItsPipesWaitForTrainingAndAStopEndsIt() throws Exception {
        trainingIs(HANGS);

        assertThat(run(START + " 2>&1 | cat", AWAIT_TRAINING)).startsWith("Paddock serves on");
        run(ATTEMPT, "\"$bin/stop-server.sh\" zoo.cfg");

        assertThat(trainings()).as("one at a time").hasSize(1);
        assertThat(directory.resolve("priority")).content().startsWith("renice -n 19 ");
        assertThat(directory.resolve("tmp")).isEmptyDirectory();
        awaitEndOfTraining();
    }

    @Test
    void trainingEndsWithAKilledServerInTheForeground() throws Exception {
        trainingIs(HANGS);

        run("\"$bin/start-server.sh\" zoo.cfg &", AWAIT_TRAINING, "kill -KILL $!");

        awaitEndOfTraining();
    }

    /** Otherwise systemd finds no main process for a unit with {@code Type=forking}, and does not restart the server. */
    @Test
    void underSystemdTheTrainingIsAChildOfTheServer() throws Exception {
        trainingIs(HANGS);

        run("INVOCATION_ID=1 " + START, AWAIT_TRAINING);

        ProcessHandle server = ProcessHandle.of(Long.parseLong(
                        Files.readString(directory.resolve("data/paddock.pid")).strip()))
                .orElseThrow();
        assertThat(server.descendants().map(process -> Long.toString(process.pid())))
                .containsAll(trainings());
        server.destroyForcibly();
        awaitEndOfTraining();
    }

    /** In a container, it would remain as a zombie. */
    @Test
    void withCurrentCachesNothingRunsInTheBackgroundOrNeedsATemporaryDirectory() throws Exception {
        trainingIs(SUCCEEDS);
        run(PREPARE, "TMPDIR=missing " + PREPARE);
        Files.delete(installation.script("../libexec/paddock-train.sh"));
        Files.writeString(installation.script("../libexec/paddock-train.sh"), "echo $$ >>trainings\n");

        run(START);

        assertThat(trainings()).hasSize(1);
    }

    @Test
    void trainingKeepsNoDescriptorOfItsCaller() throws Exception {
        trainingIs(HANGS);

        run(
                ". \"$bin/../libexec/paddock-env.sh\"; . \"$bin/../libexec/paddock-build.sh\"; find_java",
                "start_training --next-to=$$ server 5>&1 12>&1 | cat",
                AWAIT_TRAINING);

        awaitEndOfTraining();
    }

    @Test
    void aTrainingThatFailsIsGivenUpUntilJavaChanges() throws Exception {
        trainingIs("exit 1");

        run("for i in 1 2 3 4 5; do " + ATTEMPT + "; done");
        assertThat(trainings()).hasSize(3);

        run("echo 'JAVA_VERSION=\"25.0.2\"' >jdk/release", ATTEMPT);
        assertThat(trainings()).hasSize(4);
    }

    @Test
    void prepareShowsWhyTrainingFailed() throws Exception {
        trainingIs("echo no space; exit 1");

        assertThat(run(PREPARE))
                .startsWith("Warning: cannot train the class cache of the server")
                .endsWith("no space\n");
    }

    @Test
    void prepareShowsWhyOnlyTheAotCacheFailedAndKeepsTheArchive() throws Exception {
        Files.writeString(directory.resolve("plan"), "JVM_TAKES_AOT_CACHE=yes\n");
        trainingIs("case $* in *--profile) echo no space; exit 1 ;; esac; " + SUCCEEDS);

        assertThat(run(PREPARE))
                .startsWith("Warning: cannot train an AOT cache of the server")
                .endsWith("no space\n");
        assertThat(run(PRINT_OPTIONS)).contains("server-25.jsa");
    }

    @Test
    void aCacheMovesWithItsInstallation() throws Exception {
        trainingIs(SUCCEEDS);
        run(PREPARE, ATTEMPT);

        assertThat(run("mv installed* moved; bin=$PWD/moved/bin", PRINT_OPTIONS))
                .contains("server-25.jsa");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo 'JAVA_VERSION=\"25.0.2\"' >jdk/release",
                "touch -t 200001010000 \"$target\"/*.jar",
                "touch \"$target/lib/plugin.jar\"",
                "touch -r \"$target\"/*.stamp -d '+1 second' \"$target\"/*.jsa",
                "rm \"$target\"/*.jsa",
                "echo other >\"$target/server-25.jsa.stamp\""
            })
    void anOutdatedCacheIsNotUsedUntilItIsTrainedAgain(String change) throws Exception {
        trainingIs(SUCCEEDS);
        assertThat(run(PREPARE, ATTEMPT, PRINT_OPTIONS)).contains("server-25.jsa");

        List<String> options =
                run(change, PRINT_OPTIONS, ATTEMPT, PRINT_OPTIONS).lines().toList();

        assertThat(options.get(0)).doesNotContain("server-25.jsa");
        assertThat(options.get(1)).contains("server-25.jsa");
        assertThat(trainings()).hasSize(2);
    }

    private void trainingIs(String command) throws IOException {
        Files.writeString(directory.resolve("training"), command + "\n");
    }

    private List<String> trainings() throws IOException {
        return Files.readAllLines(directory.resolve("trainings"));
    }

    /** A process that has ended has no working directory, even if nobody collects its exit status. */
    private void awaitEndOfTraining() throws Exception {
        run("while [ -e /proc/$(cat trainings)/cwd ] || [ -n \"$(ls tmp)\" ]; do sleep 0.1; done");
    }

    /** Runs lines of Bash, which must succeed within a minute, and returns their output. */
    private String run(String... lines) throws Exception {
        String script = "set -e; unset INVOCATION_ID\n"
                + "export JAVA_HOME=$PWD/jdk PATH=$PWD/jdk/bin:$PATH TMPDIR=$PWD/tmp PADDOCK_TRAINING_DELAY=0\n"
                + "bin=$0 target=$0/../server/target\n" + String.join("\n", lines);
        Installation.Outcome outcome = installation.runProgram(
                Path.of("bash"), "-c", script, installation.script("").toString());
        assertThat(outcome.status()).as(outcome.text()).isZero();
        return outcome.text();
    }
}
