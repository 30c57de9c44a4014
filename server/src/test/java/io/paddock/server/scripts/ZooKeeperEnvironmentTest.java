package io.paddock.server.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts with the files and options of a ZooKeeper installation. The server only prints its options for Java. */
@EnabledOnOs(OS.LINUX)
@Tag("long")
class ZooKeeperEnvironmentTest {
    @TempDir
    private static Path shared;

    private static Installation installation;

    @TempDir
    private Path folder;

    private Path config;

    @BeforeAll
    static void install() throws IOException {
        Installation.buildStandIn(shared.resolve("jars"));
        installation = new Installation(shared, shared.resolve("jars"));
    }

    @AfterAll
    static void stopRemainingServers() throws IOException {
        installation.close();
    }

    @BeforeEach
    void configure() throws IOException {
        config = write(
                "zoo.cfg", "dataDir=" + folder.resolve("data") + "\nclientPort=2181\npaddock.clusterName=printing");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "java.env         | export SERVER_JVMFLAGS=\"$UNSET -Dfile=$ZOOCFGDIR/jaas\"; false",
                "java.env         | declare -x JVMFLAGS=-Dfile=$ZOOCFGDIR/jaas; cd /",
                "zookeeper-env.sh | 'if true; then\r\nSERVER_JVMFLAGS=-Dfile=$ZOOCFGDIR/jaas\r\nfi\r'",
                "environment      | 'ZOOMAIN=Main\nJAVA_OPTS=-Dfile=$ZOOCFGDIR/jaas'",
            })
    void aFileNextToTheConfigurationSetsOptionsAndHeap(String name, String text) throws Exception {
        Path file = write(name, text + "\nZK_SERVER_HEAP=77");

        Installation.Outcome started = run("start-server.sh", config.toString());

        assertThat(started.text())
                .contains("-Dfile=" + folder.resolve("jaas") + ",", "[-Xmx77m,", "-Dpaddock.launcher.files=" + file);
    }

    @Test
    void zkServerRunsEachFileOnceAndJavaEnvLast() throws Exception {
        write("zookeeper-env.sh", "JVMFLAGS=\"$JVMFLAGS -Dfirst\"");
        write("java.env", "JVMFLAGS=\"$JVMFLAGS -Dsecond\"");

        Installation.Outcome started = run("zkServer.sh", "start-foreground", config.toString());

        assertThat(started.text())
                .contains(
                        "=flag, -Dfirst, -Dsecond, -Dpaddock.launcher.shell",
                        "[-Xmx1000m, -Xms64m, -Dsun.net.inetaddr.ttl=1, ");
    }

    @Test
    void anEnvironmentFileNeedNotExportKafkasVariables() throws Exception {
        write(
                "java.env",
                "KAFKA_OPTS=-Dzookeeper.maxClientCnxns=9; EXTRA_ARGS='-name zookeeper -Djute.maxbuffer=4096'");

        Installation.Outcome started = run("zkServer.sh", "start-foreground", config.toString());

        assertThat(started.text()).containsOnlyOnce("-Dzookeeper.maxClientCnxns=9, -Djute.maxbuffer=4096, ");
    }

    @Test
    void anEnvironmentFileDoesNotRemoveTheSettingsOfKafkasVariables() throws Exception {
        write("java.env", "KAFKA_OPTS=-Dzookeeper.maxClientCnxns=9");

        Installation.Outcome started = installation.runProgram(
                Path.of("env"),
                "KAFKA_OPTS=-Djute.maxbuffer=4096",
                installation.script("zookeeper-server-start").toString(),
                config.toString());

        assertThat(started.text()).contains("-Djute.maxbuffer=4096, -Dzookeeper.maxClientCnxns=9, ");
    }

    @Test
    void kafkasScriptsStartAndStopAServerThatHasZooKeepersName() throws Exception {
        write("zoo.cfg", "dataDir=" + folder.resolve("data") + "\nclientPort=2181");
        write("java.env", "LOG_DIR=" + folder.resolve("logs") + "; EXTRA_ARGS='-name zk -loggc'");

        Installation.Outcome started = run("zookeeper-server-start.sh", "-daemon", config.toString());
        long pid = installation.pid(folder.resolve("data"));
        try {
            String commandLine = Files.readString(Path.of("/proc/" + pid + "/cmdline"));
            Installation.Outcome stopped = run("zookeeper-server-stop.sh");
            Installation.Outcome again = run("zookeeper-server-stop");

            assertThat(started.status()).as(started.text()).isZero();
            assertThat(commandLine).contains("-Xmx512m", "\0io.paddock.server.QuorumPeerMain\0");
            assertThat(stopped).isEqualTo(new Installation.Outcome(0, ""));
            assertThat(folder.resolve("logs/zk.out")).content().contains("stopped cleanly");
            assertThat(folder.resolve("logs/zk-gc.log")).isNotEmptyFile();
            assertThat(again).isEqualTo(new Installation.Outcome(1, "No zookeeper server to stop\n"));
        } finally {
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void debiansDefaultFileOverridesItsEnvironmentFile() throws Exception {
        Path conf = Files.createDirectories(folder.resolve("etc/zookeeper/conf"));
        Files.createDirectories(folder.resolve("etc/default"));
        Files.move(config, conf.resolve("zoo.cfg"));
        write(
                "etc/zookeeper/conf/environment",
                "ZOOCFG=zoo.cfg\nJAVA_OPTS=''\nJAVA=/missing/java\nCLASSPATH=zookeeper.jar");
        write("etc/default/zookeeper", "JAVA_OPTS=-Dzookeeper.maxClientCnxns=9");

        Installation.Outcome started = installation.runProgram(
                Path.of("env"),
                "JAVA_OPTS=-Dzookeeper.maxClientCnxns=9",
                installation.script("start-server.sh").toString(),
                conf.toString());

        assertThat(started.text())
                .contains("-Dzookeeper.maxClientCnxns=9, ", "ineffective=JAVA,", "replacedJars=zookeeper.jar,");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_OPTS", "SERVER_JVMFLAGS"})
    void debiansDefaultFileCannotTurnAuthenticationOffByReplacingAVariable(String variable) throws Exception {
        Path conf = Files.createDirectories(folder.resolve("etc/zookeeper/conf"));
        Files.createDirectories(folder.resolve("etc/default"));
        Files.move(config, conf.resolve("zoo.cfg"));
        write(
                "etc/zookeeper/conf/environment",
                "ZOOCFG=zoo.cfg\n" + variable + "=-Dzookeeper.sessionRequireClientSASLAuth=true");
        write("etc/default/zookeeper", variable + "=-Xss1m");

        Installation.Outcome rejected = run("start-server.sh", conf.toString());

        assertThat(rejected.text())
                .startsWith("/etc/default/zookeeper replaces a variable with -Dzookeeper.sessionRequireClientSASLAuth");
        assertThat(rejected.status()).isEqualTo(2);
    }

    /** Root keeps its user, and loses only its privilege to read every file. */
    @ParameterizedTest
    @CsvSource({
        "etc/default/zookeeper, is not a file that the user",
        "etc/zookeeper/conf/environment, is not a file that the user",
        "etc/default, cannot look into",
        "secret.env, java.env cannot include"
    })
    void anUnreadableEnvironmentFileStopsTheStartAndTheCheck(String closed, String message) throws Exception {
        Path conf = Files.createDirectories(folder.resolve("etc/zookeeper/conf"));
        Files.createDirectories(folder.resolve("etc/default"));
        Files.move(config, conf.resolve("zoo.cfg"));
        write("etc/default/zookeeper", "JAVA_OPTS=-Xss1m");
        write("etc/zookeeper/conf/environment", "ZOOCFG=zoo.cfg");
        write("etc/zookeeper/conf/java.env", ". '" + write("secret.env", "A=b") + "'\nB=c");
        Path file = Files.setPosixFilePermissions(folder.resolve(closed), Set.of());
        List<String> command = new ArrayList<>();
        if (Files.isReadable(file)) {
            command.addAll(List.of("setpriv", "--inh-caps=-all", "--bounding-set=-dac_override,-dac_read_search"));
        }
        command.addAll(List.of(installation.script("start-server.sh").toString(), conf.toString()));

        Installation.Outcome started = installation.runProgram(Path.of("env"), command.toArray(String[]::new));
        command.add("--check");
        Installation.Outcome checked = installation.runProgram(Path.of("env"), command.toArray(String[]::new));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));

        assertThat(started.status()).as(started.text()).isEqualTo(2);
        assertThat(started.text()).contains(file.toString(), message, "does not start");
        assertThat(checked.status()).isEqualTo(2);
        assertThat(checked.text()).isEqualTo(started.text());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JVMFLAGS=-Xss1m -Dzookeeper.sessionRequireClientSASLAuth=true | a value with blanks needs quotes
            JVMFLAGS=$(cat /missing/options)                              | sets JVMFLAGS with a command that fails
            source /missing/secret.env                                    | cannot include /missing/secret.env
            """)
    void anEnvironmentFileThatLosesOptionsStopsTheStart(String line, String message) throws Exception {
        for (String ending : List.of("", "\nA=b", "\r\nA=b")) {
            write("java.env", line + ending);

            Installation.Outcome rejected = run("start-server.sh", config.toString());

            assertThat(rejected.text()).contains(message);
            assertThat(rejected.status()).isEqualTo(2);
        }
    }

    @Test
    void anEnvironmentFileMayHaveCommandsThatFailWithoutHarm() throws Exception {
        String optional = "[ -f /missing ] && . /missing";
        String conditional = "JVMFLAGS=\"-Da=b $([ -d /missing ] && echo -Dc=d)\"\n";
        write("java.env", conditional + "ulimit -n nonsense\n. '" + write("more.env", optional) + "'\n" + optional);

        Installation.Outcome started = run("start-server.sh", config.toString());

        assertThat(started.status()).as(started.text()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"start-server.sh, --daemon", "import-zookeeper.sh, ''", "migrate.sh, check"})
    void aRestrictionWithoutEffectStopsTheStartTheImportAndTheCheck(String script, String argument) throws Exception {
        write("java.env", "ZOO_ENABLE_AUTH=yes");

        Installation.Outcome rejected =
                argument.isEmpty() ? run(script, config.toString()) : run(script, argument, config.toString());

        assertThat(rejected.text()).startsWith("ZOO_ENABLE_AUTH works only in the image");
        assertThat(rejected.status()).isEqualTo(2);
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void aServerDoesNotStartWithoutAFileThatCannotRun() throws Exception {
        Path file = write("java.env", "SERVER_JVMFLAGS=\"-Dzookeeper.sessionRequireClientSASLAuth=true");
        Installation.Outcome invalid = run("start-server.sh", config.toString());
        Files.delete(file);
        Files.createSymbolicLink(file, folder.resolve("missing"));
        Installation.Outcome missing = run("zkServer.sh", "--config", folder.toString(), "start");

        assertThat(invalid.status()).isEqualTo(2);
        assertThat(invalid.text()).startsWith(file + " is not a valid script (line 1: ");
        assertThat(missing.status()).isEqualTo(1);
        assertThat(missing.text()).contains("... FAILED TO START\n" + file + " is a link that leads nowhere.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-XX:+UseConcMarkSweepGC -XX:+UseParNewGC -Xincgc -Xmn8m | -XX:+UseParallelGC | -Xincgc",
                "-Xloggc:gc.log -XX:+PrintGCDateStamps -d64 | -Xloggc:gc.log | -d64",
                "-Xlog:gc*:file=/no/gc.log:time -Djava.ext.dirs=lib -Xms80m | [-Xmx80m | -Xlog:gc*:file=/no/gc.log:time -Djava.ext.dirs=lib",
            })
    void anOptionThatJavaRefusesIsLeftOutAndNamed(String options, String used, String ignored) throws Exception {
        write("java.env", "PADDOCK_HEAP=64m; SERVER_JVMFLAGS='" + options + "'");

        Installation.Outcome started = run("start-server.sh", config.toString());

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(started.text()).contains(used).endsWith(", -Dpaddock.launcher.ignored=" + ignored + "]\n");
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:+UseG1GC-Dzookeeper.sessionRequireClientSASLAuth=true",
        "Dzookeeper.skipACL=no",
        "-javagent:a.jar",
        "-XMx2g",
        "-javaagent:missing.jar"
    })
    void aMistakeInTheHeapOrInAnOptionThatMayRestrictAccessStopsTheStart(String option) throws Exception {
        write("java.env", "SERVER_JVMFLAGS='-XX:+UseG1GC " + option + "'");

        assertThat(run("start-server.sh", config.toString()).status()).isNotZero();
    }

    @Test
    void aNewerJavaReplacesTheOldOneOfJavaEnv() throws Exception {
        Path java = Files.createDirectories(folder.resolve("jdk-8/bin")).resolve("java");
        Files.setPosixFilePermissions(Files.createFile(java), PosixFilePermissions.fromString("rwxr-xr-x"));
        write("jdk-8/release", "JAVA_VERSION=\"1.8.0_402\"");
        write("java.env", "export JAVA_HOME=" + folder.resolve("jdk-8"));

        Installation.Outcome started = run("zkServer.sh", "start-foreground", config.toString());

        assertThat(started.text()).contains("-Dpaddock.launcher.ignored=JAVA_HOME=" + folder.resolve("jdk-8"));
    }

    @Test
    void zkServerDoesNotStopAnotherProcessWithTheNumberInThePidFile() throws Exception {
        Files.createDirectories(folder.resolve("data"));
        Process other = new ProcessBuilder("cat").start();
        try {
            Path pidFile = write("data/zookeeper_server.pid", Long.toString(other.pid()));

            Installation.Outcome stopped = run("zkServer.sh", "stop", config.toString());

            assertThat(stopped.text()).endsWith("Stopping zookeeper ... STOPPED\n");
            assertThat(pidFile).doesNotExist();
            assertThat(other.isAlive()).isTrue();
        } finally {
            other.destroy();
        }
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text + "\n");
    }

    private static Installation.Outcome run(String script, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(
                List.of("-u", "PADDOCK_HEAP", installation.script(script).toString()));
        command.addAll(List.of(arguments));
        return installation.runProgram(Path.of("env"), command.toArray(String[]::new));
    }
}
