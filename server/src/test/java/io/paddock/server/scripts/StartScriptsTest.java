package io.paddock.server.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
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

/** The scripts of {@code bin}, with a small program in the place of the server. */
@EnabledOnOs(OS.LINUX)
@Tag("long")
class StartScriptsTest {
    @TempDir
    private static Path jars;

    @TempDir
    private Path folder;

    private Installation installation;
    private Path config;

    @BeforeAll
    static void build() throws IOException {
        Installation.buildStandIn(jars);
    }

    @BeforeEach
    void install() throws IOException {
        installation = new Installation(folder, jars);
        config = folder.resolve("zoo.cfg");
        writeConfig("clientPort=2181\n");
    }

    private void writeConfig(String lines) throws IOException {
        Files.writeString(config, "dataDir=" + folder.resolve("data") + "\n" + lines);
    }

    @AfterEach
    void stopRemainingServers() throws IOException {
        installation.close();
    }

    @Test
    void aDaemonIsStartedOnceAndStopped() throws Exception {
        Installation.Outcome started = installation.run("start-server.sh", "--daemon", config.toString());
        Installation.Outcome again = installation.run("start-server.sh", "--daemon", config.toString());
        long pid = installation.pid(folder.resolve("data"));
        boolean wasAlive = ProcessHandle.of(pid).isPresent();
        Installation.Outcome stopped = installation.run("stop-server.sh", config.toString());

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(started.text()).startsWith("Paddock serves on stand-in:1 (process " + pid);
        assertThat(again.status()).isEqualTo(1);
        assertThat(again.text()).startsWith("A server runs already, as process " + pid);
        assertThat(wasAlive).isTrue();
        assertThat(stopped.status()).as(stopped.text()).isZero();
        assertThat(folder.resolve("data/paddock.pid")).doesNotExist();
        assertThat(Files.readString(folder.resolve("data/paddock.out"))).contains("stopped cleanly");
        assertThat(installation.run("stop-server.sh", config.toString()).status())
                .isEqualTo(1);
    }

    /** After a crash of the machine, the number in a pid file soon belongs to another process. */
    @Test
    void aServerWhosePidIsInTheOldPidFileOfAnotherKeepsRunning() throws Exception {
        Path other = folder.resolve("other.cfg");
        Files.writeString(other, "dataDir=" + folder.resolve("other") + "\nclientPort=2182\n");
        Installation.Outcome started = installation.run("start-server.sh", "--daemon", other.toString());
        long pid = installation.pid(folder.resolve("other"));
        Files.createDirectories(folder.resolve("data"));
        Files.copy(folder.resolve("other/paddock.pid"), folder.resolve("data/paddock.pid"));

        Installation.Outcome stopped = installation.run("stop-server.sh", config.toString());
        boolean isAlive = ProcessHandle.of(pid).isPresent();
        Files.copy(folder.resolve("other/paddock.pid"), folder.resolve("data/paddock.pid"));
        Installation.Outcome startedSecond = installation.run("start-server.sh", "--daemon", config.toString());

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(stopped)
                .isEqualTo(new Installation.Outcome(
                        1, "No server runs with its data in " + folder.resolve("data") + ".\n"));
        assertThat(isAlive).isTrue();
        assertThat(startedSecond.status()).as(startedSecond.text()).isZero();
    }

    @Test
    void aServerIsFoundWithoutItsPidFileAndByAnotherNameOfItsDirectory() throws Exception {
        Installation.Outcome started = installation.run("start-server.sh", "--daemon", config.toString());
        long pid = installation.pid(folder.resolve("data"));
        Files.delete(folder.resolve("data/paddock.pid"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("data"));
        Files.writeString(config, "dataDir=" + link + "\nclientPort=2181\n");

        Installation.Outcome again = installation.run("start-server.sh", "--daemon", config.toString());
        Installation.Outcome stopped = installation.run("stop-server.sh", config.toString());

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(again.status()).isEqualTo(1);
        assertThat(again.text()).startsWith("A server runs already, as process " + pid);
        assertThat(stopped).isEqualTo(new Installation.Outcome(0, "Stopped process " + pid + ".\n"));
    }

    @Test
    void theServerStartsThroughALinkFromAnotherDirectory() throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("start"), installation.script("start-server.sh"));

        Installation.Outcome started = installation.runProgram(link, "--daemon", config.toString());

        assertThat(started.status()).as(started.text()).isZero();
    }

    @Test
    void aDaemonThatFailsPrintsTheReason() throws Exception {
        writeConfig("clientPort=2181\npaddock.clusterName=failing\n");

        Installation.Outcome started = installation.run("start-server.sh", "--daemon", config.toString());

        assertThat(started.status()).isEqualTo(3);
        assertThat(started.text()).isEqualTo("Paddock did not start: on request\n");
        assertThat(folder.resolve("data/paddock.pid")).doesNotExist();
    }

    @Test
    void aDaemonThatDiesSilentlyShowsItsOutput() throws Exception {
        writeConfig("clientPort=2181\npaddock.clusterName=dying\n");

        Installation.Outcome started = installation.run("start-server.sh", "--daemon", config.toString());

        assertThat(started.status()).isEqualTo(4);
        assertThat(started.text()).contains("status 4").endsWith("last words\n");
    }

    @Test
    void aMissingDataDirExitsWithStatusTwoAndNamesTheFile() throws Exception {
        Files.writeString(config, "clientPort=2181\n");

        Installation.Outcome started = installation.run("start-server.sh", "--daemon", config.toString());

        assertThat(started.status()).isEqualTo(2);
        assertThat(started.text()).startsWith(config + ": dataDir");
    }

    @Test
    void anInvalidConfigurationExitsWithStatusTwoAndNamesTheLine() throws Exception {
        writeConfig("clientPort=many\n");

        Installation.Outcome started = installation.run("start-server.sh", "--daemon", config.toString());

        assertThat(started.status()).isEqualTo(2);
        assertThat(started.text()).startsWith(config + ":2: clientPort: ");
        assertThat(folder.resolve("data/paddock.pid")).doesNotExist();
    }

    @Test
    void aDaemonRepeatsTheWarningsOfItsStart() throws Exception {
        writeConfig("clientPort=2181\npaddock.clusterName=warning\n");

        Installation.Outcome started = installation.run("start-server.sh", "--daemon", config.toString());

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(started.text())
                .startsWith("Warning: tickTme is unknown\nPaddock serves on stand-in:1")
                .endsWith(
                        "The web console is at http://stand-in:3/\nTo log in there as an operator, open file:///login.html\n");
    }

    /** On a busy machine, a time-out may end within a line. Here every second one does. */
    @Test
    void aReportThatComesInPartsIsReadWhole() throws Exception {
        Installation.Outcome read = installation.call("parts=('warning: a ' 'b' 'serv' 'ing c:1'); calls=0"
                + "; read() { printf -v \"${!#}\" %s \"${parts[calls++]}\"; return $((calls % 2)); }"
                + "; for i in 1 2 3 4; do if read_report; then printf '[%s]' \"$REPORT\"; fi; done; :");

        assertThat(read.text()).isEqualTo("[warning: a b][serving c:1]");
    }

    @ParameterizedTest
    @CsvSource({"clientPort=many", "snapCount=“5000”"})
    void aServerIsStoppedThoughItsConfigurationHasBecomeWrong(String line) throws Exception {
        Installation.Outcome started = installation.run("start-server.sh", "--daemon", config.toString());
        writeConfig(line + "\n");

        Installation.Outcome stopped = installation.run("stop-server.sh", config.toString());

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(stopped.text()).startsWith("Stopped process ");
    }

    @Test
    void inTheForegroundTheScriptBecomesTheServerAndPassesOnItsFlags() throws Exception {
        writeConfig("clientPort=2181\npaddock.clusterName=printing\n");

        Installation.Outcome started = installation.run("start-server.sh", config.toString());

        assertThat(started.status()).isZero();
        assertThat(started.text())
                .contains("-Xmx64m", "-XX:+ExitOnOutOfMemoryError")
                .contains("-Dzookeeper.maxCnxns=7", "-Dzookeeper.second=line", "-Dzookeeper.further=flag");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "                        | -Xmx64m -Xms64m -XX:+UseParallelGC",
                "-XX:+UseG1GC            | -Xmx64m -Xms64m -XX:+UseG1GC",
                "-Xmx100m                | -Xmx64m -Xms64m -XX:+UseParallelGC -Xmx100m",
                "-XX:+UseSerialGC        | -Xmx64m -Xms64m -XX:+UseSerialGC",
                "-XX:MaxRAMPercentage=50 | -XX:+UseParallelGC -XX:MaxRAMPercentage=50",
            })
    void theFlagsOfTheFileAreMergedWithThoseGiven(String given, String expected) throws Exception {
        Installation.Outcome command = installation.call("SERVER_JVMFLAGS='"
                + (given == null ? "" : given) + "'; JVMFLAGS="
                + "; server_command log4j2.properties; printf '%s\\n' \"${SERVER_COMMAND[@]}\""
                + "; \"${SERVER_COMMAND[@]}\" -version 2>&1 | grep -o 'Server VM'; :");

        assertThat(command.text().lines().filter(flag -> flag.matches("-Xm.*|.*GC|.*RAM.*|Server VM")))
                .as(command.text())
                .containsExactly((expected + " Server_VM").replace('_', ' ').split(" (?=-|Server)"));
    }

    @ParameterizedTest
    @CsvSource({
        "PADDOCK_HEAP=512 MB,-Xmx512M",
        "PADDOCK_HEAP=1000,PADDOCK_HEAP is '1000': expected a number followed by m or g",
        "JMXPORT=9010,-Dcom.sun.management.jmxremote.port=9010",
        "JMXLOCALONLY=yes,JMXLOCALONLY is 'yes': expected true or false.",
        "PADDOCK_LOG_LEVEL=verbose,PADDOCK_LOG_LEVEL is 'verbose': expected error",
        "PADDOCK_STOP_SECONDS=60s,PADDOCK_STOP_SECONDS is '60s': expected a whole number."
    })
    void anEnvironmentVariableIsUsedOrNamedAsInvalid(String variable, String text) throws Exception {
        String[] parts = variable.split("=", 2);

        Installation.Outcome outcome = installation.call("export " + parts[0] + "='" + parts[1]
                + "'; require_number PADDOCK_STOP_SECONDS \"${PADDOCK_STOP_SECONDS:-60}\"; check_environment"
                + "; server_command log4j2.properties; printf '%s\\n' \"${SERVER_COMMAND[@]}\"");

        assertThat(outcome.text()).contains(text);
        assertThat(outcome.status()).isEqualTo(text.startsWith("-") ? 0 : 1);
    }

    /** The server that is to be stopped has the port. */
    @Test
    void theScriptsThemselvesDoNotOpenThePortForJmx() throws Exception {
        Installation.Outcome command = installation.call(
                "SERVER_JVMFLAGS='-Dcom.sun.management.jmxremote.port=1 -Done=more'; JAVA=echo; run_tool RecoverMain; launcher data-directory");

        assertThat(command.text()).contains("-Done=more").doesNotContain("jmxremote");
    }

    @Test
    void aFileOfJvmOptionsMayBeSavedOnWindows() throws Exception {
        Path options = installation.script("start-server.sh").resolveSibling("../conf/jvm.options");
        Files.writeString(options, "\ufeff# Flags of Java\r\n-XX:+UseG1GC\r\n\r\n-Dlast=one\r\n");

        assertThat(commandWith("SERVER_JVMFLAGS=-XX:ActiveProcessorCount=8"))
                .contains("[-XX:+UseG1GC][-Dlast=one]")
                .doesNotContain("# Flags", "\r");
    }

    @Test
    void nextToZooKeeperJavaTakesNeitherItsHeapNorItsLog() throws Exception {
        Path log = Files.writeString(folder.resolve("gc.log"), "of ZooKeeper");

        Installation.Outcome flags =
                installation.call("SERVER_JVMFLAGS='-Xms200m -Xmx200m -XX:+AlwaysPreTouch -Xloggc:gc.log'"
                        + "; export JAVA_TOOL_OPTIONS=-Xlog:gc:gc.log; PADDOCK_NEXT_TO_ZOOKEEPER=yes server_command log4j2.properties"
                        + "; \"${SERVER_COMMAND[@]}\" -XX:+PrintCommandLineFlags -version");

        assertThat(flags.text()).contains("-XX:MaxHeapSize=" + (64 << 20)).doesNotContain("+AlwaysPreTouch");
        assertThat(log).hasContent("of ZooKeeper");
    }

    @Test
    void javaSeesOnlyTheVariablesThatAnEnvironmentFileExports() throws Exception {
        Installation.Outcome variables = installation.call(
                "unset JAVA_TOOL_OPTIONS; JAVA_TOOL_OPTIONS=-Dzookeeper.skipACL=yes"
                        + "; export JDK_JAVA_OPTIONS=-Dkept=yes; server_command log4j2.properties; env | grep _OPTIONS=");

        assertThat(variables.text()).contains("-Dkept=yes").doesNotContain("skipACL");
    }

    private String commandWith(String variables) throws Exception {
        return installation
                .call("export " + variables
                        + "; server_command log4j2.properties; printf '[%s]' \"${SERVER_COMMAND[@]}\"")
                .text();
    }

    @Test
    void aDataDirectoryWithAnUmlautWorksWhereTheLocaleIsC() throws Exception {
        Files.writeString(config, "dataDir=" + folder + "/Gr\u00f6\u00dfe\nclientPort=2181\n");
        Path env = Path.of("env");

        Installation.Outcome started = installation.runProgram(
                env, "LC_ALL=C", installation.script("start-server.sh").toString(), "--daemon", config.toString());
        Installation.Outcome stopped = installation.runProgram(
                env, "LC_ALL=C", installation.script("stop-server.sh").toString(), config.toString());

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(stopped.text()).startsWith("Stopped process ");
    }

    /** Next to the library of another Java, and always with musl, Java runs itself again with the words of its argument files. */
    @ParameterizedTest
    @ValueSource(strings = {"LD_LIBRARY_PATH=$PWD/lib/server", "JVMFLAGS=-XX:VMOptionsFile=options"})
    void aClassPathMayBeLongerThanAnArgument(String variable) throws Exception {
        Path many = Files.createDirectory(folder.resolve("\"many\\ jars\""));
        for (int i = 0; i < 1400; i++) {
            Files.createFile(many.resolve("long".repeat(25) + i + ".jar"));
        }
        Files.createFile(many.resolve("slf4j-simple.jar"));
        Files.createFile(Files.createDirectories(folder.resolve("lib/server")).resolve("libjvm.so"));
        Files.writeString(folder.resolve("options"), "-Xss1m");

        Installation.Outcome shown = installation.call("export " + variable + " CLASSPATH='" + many
                + "/*'; server_command log4j2.properties; \"${SERVER_COMMAND[@]}\" -XshowSettings:properties -version");

        assertThat(shown.text().lines().map(String::strip).filter(line -> line.startsWith(many + "/")))
                .hasSize(1400);
    }

    /** In Turkish, the upper case of i is not I, and i is not in the range from a to z. */
    @Test
    void signalsAndOptionsWithAnIWorkInTurkish() throws Exception {
        Installation.Outcome started = installation.run("start-server.sh", "--daemon", config.toString());
        String turkish = "unset \"${!LC_@}\"; export LANG=tr_TR.UTF-8; cd \"$PADDOCK_ROOT/bin\"; ";

        Installation.Outcome stopped = installation.call(turkish + "SIGNAL=kill ./zookeeper-server-stop.sh");
        Installation.Outcome completed = installation.call(turkish + "./paddock --complete server --pi");

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(stopped).isEqualTo(new Installation.Outcome(0, ""));
        assertThat(completed.text()).isEqualTo("--pid-file=\n");
    }

    @Test
    void thePrintedCommandLeavesTheKeysOfTheConfigurationAlone() throws Exception {
        writeConfig("secureClientPort=2281\nssl.keyStore.location=own.p12\n");

        Installation.Outcome printed = installation.call(
                "KAFKA_OPTS='-Dzookeeper.ssl.keyStore.location=kafka.jks -Dzookeeper.ssl.keyStore.type=JKS"
                        + " -Dzookeeper.audit.enable=true' \"$PADDOCK_ROOT/bin/zkServer.sh\" print-cmd",
                config.toString());

        assertThat(printed.text()).contains("audit.enable=true").doesNotContain("type=JKS", "kafka.jks");
    }

    /** After a start with sudo or a rotation of logs, they belong to root. Even root cannot write through these links. */
    @Test
    void aDaemonStartsAlthoughItCannotWriteItsEarlierLogAndPidFile() throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));
        for (String name : List.of("log", "out", "pid", "status", "lock")) {
            Files.createSymbolicLink(data.resolve("paddock." + name), Path.of("/proc/sys/kernel/ostype"));
        }

        Installation.Outcome started = installation.run("start-server.sh", "--daemon", config.toString());

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(started.text())
                .contains(
                        "Warning: cannot write " + data + "/paddock.log, so it is now paddock.log.unwritable.",
                        "(process " + installation.pid(data));
    }

    @Test
    void aBundledJavaThatThisMachineCannotLoadIsNamedWithWhatItNeeds() throws Exception {
        Path runtime = installation.script("start-server.sh").resolveSibling("../runtime/bin");
        Path java = Files.writeString(Files.createDirectories(runtime).resolve("java"), "#!/lib/another-loader\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));

        Installation.Outcome started = installation.run("start-server.sh", config.toString());

        assertThat(started.status()).isEqualTo(1);
        assertThat(started.text()).contains("glibc 2.17 or newer", "use the archive without Java");
    }

    @Test
    void anOldJavaIsNamedWithItsPath() throws Exception {
        Path java = Files.createDirectories(folder.resolve("jdk-11/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(folder.resolve("jdk-11/release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"11.0.2\"\n");

        Installation.Outcome found = installation.call("JAVA_HOME='" + folder.resolve("jdk-11") + "' find_java");

        assertThat(found.status()).isEqualTo(1);
        assertThat(found.text()).startsWith("Paddock needs Java 25 or newer, but found 11 in " + java.toRealPath());
    }

    @ParameterizedTest
    @ValueSource(strings = {"start-server.sh", "compare", "bench", "soak", "jmh"})
    void aBuildLeavesTheJarOfARunningServerAlone(String script) throws Exception {
        Path jar = installation.script("../server/target/paddock-server-0.jar").normalize();
        Path openInServer = Files.createLink(folder.resolve("open.jar"), jar);
        byte[] before = Files.readAllBytes(jar);

        buildWith(script, "printf 'a new build' >server/target/paddock-server-0.jar");

        assertThat(jar).hasContent("a new build");
        assertThat(Files.readAllBytes(openInServer)).isEqualTo(before);
    }

    @Test
    void afterAFailedBuildTheServerCanStillBeStopped() throws Exception {
        Path jar = installation.script("../server/target/paddock-server-0.jar").normalize();
        byte[] before = Files.readAllBytes(jar);

        buildWith("exit 1");

        assertThat(Files.readAllBytes(jar)).isEqualTo(before);
    }

    private void buildWith(String command) throws Exception {
        buildWith("start-server.sh", command);
    }

    /** Changes a source, and lets a script build with this command in the place of Maven. */
    private void buildWith(String script, String command) throws Exception {
        buildWith(script, "3.10.0", command);
    }

    private void buildWith(String script, String mavenVersion, String command) throws Exception {
        Path pom = Files.writeString(installation.script("../pom.xml").normalize(), "newer than the jar");
        // Files that are written within a few milliseconds have the same time.
        Files.setLastModifiedTime(pom, FileTime.from(Instant.now().plusSeconds(2)));
        Path maven = Files.createDirectories(folder.resolve("maven")).resolve("mvn");
        Files.writeString(
                maven, "#!/bin/sh\ncase $* in *--version) echo " + mavenVersion + "; exit ;; esac\n" + command + "\n");
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwxr-xr-x"));
        installation.runProgram(
                Path.of("env"),
                "PATH=" + maven.getParent() + File.pathSeparator + System.getenv("PATH"),
                installation.script(script).toString(),
                "--prepare");
    }

    @Test
    void aReleaseUnpackedOverAnotherIsNotStarted() throws Exception {
        Path jars = installation.script("start-server.sh").resolveSibling("../server/target");
        Files.copy(jars.resolve("paddock-server-0.jar"), jars.resolve("paddock-server-1.jar"));

        Installation.Outcome started = installation.run("start-server.sh", "--daemon", config.toString());

        assertThat(started.status()).isEqualTo(1);
        assertThat(started.text())
                .endsWith("holds two releases, paddock-server-0.jar and paddock-server-1.jar:"
                        + " unpack the new one into an empty folder.\n");
    }

    @Test
    void theFirstBuildOfTheServerIncludesTheShell() throws Exception {
        buildWith("echo \"$@\" >arguments; exit 1");

        assertThat(installation.script("../arguments")).content().contains(" -pl server,shell ");
    }

    @Test
    void aMachineWithAnOldMavenBuildsWithTheWrapper() throws Exception {
        Path wrapper = Files.writeString(installation.script("../mvnw"), "#!/bin/sh\necho wrapper >used; exit 1\n");
        Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwxr-xr-x"));

        buildWith("start-server.sh", "3.9.11", "echo installed >used; exit 1");

        assertThat(installation.script("../used")).hasContent("wrapper");
    }

    @Test
    void aMachineWithoutMavenBuildsWithTheWrapper() throws Exception {
        Path pom = Files.writeString(installation.script("../pom.xml").normalize(), "newer than the jar");
        Files.setLastModifiedTime(pom, FileTime.from(Instant.now().plusSeconds(2)));
        Path wrapper = Files.writeString(pom.resolveSibling("mvnw"), "#!/bin/sh\necho \"$@\" >arguments; exit 1\n");
        Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwxr-xr-x"));

        installation.runProgram(
                Path.of("sh"),
                "-c",
                "IFS=:; for each in $PATH; do ln -s \"$each\"/* \"$1\" 2>/dev/null; done; rm -f \"$1/mvn\"; PATH=$1 \"$0\" --prepare",
                installation.script("start-server.sh").toString(),
                Files.createDirectory(folder.resolve("programs")).toString());

        assertThat(pom.resolveSibling("arguments")).content().contains(" -pl server");
    }

    @Test
    void anEnsembleWithAPortInUseStartsNothingAndKeepsNoSettings() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Installation.Outcome outcome = startEnsembleAt(taken.getLocalPort());

            assertThat(outcome.status()).isEqualTo(1);
            assertThat(outcome.text()).contains("server 1 needs port " + taken.getLocalPort(), "stop-server.sh");
            assertThat(folder.resolve("data/ensemble")).isEmptyDirectory();
        }
    }

    /** The script checks its ports, so these are below the ranges of other tests, and apart from a developer's server. */
    private Installation.Outcome startEnsemble(String... arguments) throws Exception {
        return startEnsembleAt(1281, arguments);
    }

    private Installation.Outcome startEnsembleAt(int port, String... arguments) throws Exception {
        Stream<String> command = Stream.of(
                "PADDOCK_CLIENT_PORT=" + port,
                installation.script("start-ensemble.sh").toString());
        return installation.runProgram(
                Path.of("env"), Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
    }

    @Test
    void anEnsembleKeepsItsSettingsAndItsSize() throws Exception {
        Installation.Outcome first = startEnsemble("2");
        Path second = folder.resolve("data/ensemble/server2");
        String status = Files.readString(second.resolve("data/paddock.status"));
        String written = Files.readString(second.resolve("zoo.cfg"));
        Installation.Outcome stopped = installation.run("stop-ensemble.sh");
        Installation.Outcome other = startEnsemble("5");
        Installation.Outcome again = startEnsemble();
        String kept = Files.readString(second.resolve("zoo.cfg"));
        Installation.Outcome stoppedAgain = installation.run("stop-ensemble.sh");

        assertThat(first.status()).as(first.text()).isZero();
        assertThat(first.text())
                .contains("waits for its peers")
                .contains("Connect with 127.0.0.1:1281,127.0.0.1:1282;");
        assertThat(status).as("when the script is done").isEqualTo("serving stand-in:2\n");
        assertThat(stopped.status()).as(stopped.text()).isZero();
        assertThat(other.status()).isEqualTo(1);
        assertThat(other.text()).startsWith("An ensemble of 2 servers already exists in ");
        assertThat(again.status()).as(again.text()).isZero();
        assertThat(kept)
                .isEqualTo(written)
                .contains(
                        "clientPort=1282\n",
                        "paddock.httpApi=true\nadmin.serverAddress=127.0.0.1\nadmin.serverPort=7181\n")
                .contains("server.1=127.0.0.1:1988:2988\n");
        assertThat(Files.readString(second.resolve("data/myid"))).isEqualTo("2\n");
        assertThat(stoppedAgain.status()).as(stoppedAgain.text()).isZero();
    }

    @Test
    void startEnsembleRestartsOnlyTheServerThatDied() throws Exception {
        Installation.Outcome started = startEnsemble("2");
        Path pids = folder.resolve("data/ensemble");
        String second = Files.readString(pids.resolve("server2/data/paddock.pid"));
        String first = Files.readString(pids.resolve("server1/data/paddock.pid"));
        ProcessHandle died = ProcessHandle.of(Long.parseLong(first.strip())).orElseThrow();
        died.destroyForcibly();
        died.onExit().join();

        Installation.Outcome again = startEnsemble();
        Installation.Outcome needless = startEnsemble();
        String kept = Files.readString(pids.resolve("server2/data/paddock.pid"));
        Installation.Outcome stopped = installation.run("stop-ensemble.sh");

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(again.status()).as(again.text()).isZero();
        assertThat(again.text())
                .contains("Server 2 runs already, as process " + second.strip() + ".")
                .contains("Connect with 127.0.0.1:1281,127.0.0.1:1282;");
        assertThat(kept).isEqualTo(second);
        assertThat(needless.status()).isEqualTo(1);
        assertThat(needless.text()).contains("All servers are already running.");
        assertThat(stopped.status()).as(stopped.text()).isZero();
    }

    @Test
    void anEnsembleIsStoppedAlsoIfOneOfItsServersHadDied() throws Exception {
        Installation.Outcome started = startEnsemble("2");
        String first = Files.readString(folder.resolve("data/ensemble/server1/data/paddock.pid"));
        ProcessHandle.of(Long.parseLong(first.strip())).orElseThrow().destroyForcibly();

        Installation.Outcome stopped = installation.run("stop-ensemble.sh");
        Installation.Outcome again = installation.run("stop-ensemble.sh");

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(stopped.status()).as(stopped.text()).isZero();
        assertThat(again.status()).isEqualTo(1);
        assertThat(again.text()).contains("No server of the ensemble was running.");
    }
}
