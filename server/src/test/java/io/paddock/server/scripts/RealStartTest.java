package io.paddock.server.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts with a real server, and with a Java that notes each main class that they start. */
@EnabledOnOs(OS.LINUX)
@Tag("long")
class RealStartTest {
    @SuppressWarnings("InlineFormatString") // Too long for a method.
    private static final String JAVA = """
            #!/bin/sh
            for word; do case $word in io.paddock.*) echo "${word##*.}" >>started ;; esac; done
            exec '%s/bin/java' "$@"
            """;

    private static final String SERVER = "QuorumPeerMain";
    private static final String LAUNCHER = "LaunchMain";
    private static final String DAEMON = "\"$bin/start-server.sh\" --daemon zoo.cfg";
    private static final String CHECK = "\"$bin/start-server.sh\" --check zoo.cfg";

    @TempDir
    private Path directory;

    private Installation installation;
    private Path data;

    @BeforeEach
    void install() throws IOException {
        Installation.buildServer(directory.resolve("jars"));
        installation = new Installation(directory, directory.resolve("jars"));
        data = directory.resolve("data");
        configure(FreePorts.next(), "\n");
        Path java = Files.createDirectories(directory.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, JAVA.formatted(System.getProperty("java.home")));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(
                directory.resolve("jdk/release"),
                "JAVA_VERSION=\"" + Runtime.version().feature() + "\"\n");
    }

    private void configure(int port, String endOfLine) throws IOException {
        List<String> lines = List.of(
                "dataDir=" + data, "admin.enableServer=false", "clientPortAddress=127.0.0.1", "clientPort=" + port);
        Files.writeString(directory.resolve("zoo.cfg"), String.join(endOfLine, lines));
    }

    @AfterEach
    void stopRemainingServers() throws IOException {
        installation.close();
    }

    @Test
    void aStartRunsTheLauncherAndAServerThatNamesWhatHasNoEffect() throws Exception {
        Installation.Outcome started = run("LOG_DIR=logs SERVER_JVMFLAGS='-Xmx100m -d64 -XX:+UseConcMarkSweepGC"
                + " -XX:MaxHeapSze=2g -XX:TieredStopAtLevel=1 -XX:MaxRAMPercentage=50 -XX:HeapDumpPath=dump"
                + " -XX:+UnlockExperimentalVMOptions -XX:G1NewSizePercent=20' "
                + DAEMON);

        assertThat(started.status()).as(started.text()).isZero();
        assertThat(started.text())
                .containsPattern("Warning: these have no effect with this launcher .*: LOG_DIR\\. Replace them")
                .contains("Warning: ignoring options that", ": -d64 -XX:+UseConcMarkSweepGC -XX:MaxHeapSze=2g. Remove");
        assertThat(mainClasses()).containsExactly(LAUNCHER, SERVER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -Xmn1gb                     | -Xmn1gb
            -XX:MaxRAMPercentage=150    | MaxRAMPercentage
            -XMx2g                      | -XMx2g
            -Xlog:gcc:file=gc.log       | gcc
            -Xlog:gc:file=gc.log:tme    | tme
            -XX:+UseG1GC -XX:+UseSerialGC | collectors
            """)
    void aCheckFailsWithOptionsThatWouldPreventTheStart(String options, String reason) throws Exception {
        Installation.Outcome checked = run("SERVER_JVMFLAGS='-XX:+DisableExplicitGC " + options + "' " + CHECK);

        assertThat(checked.status()).as(checked.text()).isEqualTo(1);
        assertThat(checked.text()).contains(reason);
    }

    @Test
    void aCheckAcceptsOldOptionsAndOpensNoLog() throws Exception {
        Installation.Outcome checked = run("SERVER_JVMFLAGS='-XX:+UseConcMarkSweepGC -Xms300m -Xmx300m -Xmn200m"
                + " -Xlog:gc*:file=gc.log:time:filecount=2,filesize=1m' " + CHECK);

        assertThat(checked).isEqualTo(new Installation.Outcome(0, ""));
        assertThat(directory.resolve("gc.log")).doesNotExist();
    }

    @Test
    void zkServerCreatesNoDataDirectoryIfThatIsDisabled() throws Exception {
        Installation.Outcome refused =
                run("ZOO_DATADIR_AUTOCREATE_DISABLE=1 \"$bin/zkServer.sh\" --config \"$PWD\" start");

        assertThat(refused.text()).contains("data directory is missing at " + data);
        assertThat(data).doesNotExist();
    }

    @Test
    void aDaemonThatFailsPrintsItsReasonOnce() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            configure(taken.getLocalPort(), "\n");

            Installation.Outcome failed = run(DAEMON);

            assertThat(failed.status()).isEqualTo(1);
            assertThat(failed.text().lines().filter(line -> line.contains(":" + taken.getLocalPort())))
                    .singleElement()
                    .asString()
                    .startsWith("Paddock did not start: ");
        }
    }

    /** The running server has the JMX port during the check. */
    @Test
    void zkServerAsksOnceForAStartAndRestartsAServerWithJmxAndJaas() throws Exception {
        configure(FreePorts.next(), "\r\n");
        Files.writeString(
                directory.resolve("jaas.conf"),
                "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann=\"secret\"; };");
        String jmx = "com.sun.management.jmxremote.";
        List<String> settings = List.of(
                jmx + "port=" + FreePorts.next(),
                jmx + "host=127.0.0.1",
                jmx + "authenticate=false",
                jmx + "ssl=false");
        Files.write(directory.resolve("jmx.properties"), settings);
        String zkServer =
                "JVMFLAGS=-Djava.security.auth.login.config=jaas.conf \"$bin/zkServer.sh\" --config \"$PWD\" ";
        String inOptions = "SERVER_JVMFLAGS='-D" + String.join(" -D", settings) + "' " + zkServer;
        String inFile = "SERVER_JVMFLAGS=-Dcom.sun.management.config.file=jmx.properties " + zkServer;

        Installation.Outcome started = run(inOptions + "start");
        assertThat(started.status()).as(started.text()).isZero();
        assertThat(mainClasses()).containsExactly(LAUNCHER, SERVER);

        configure(FreePorts.next(), "\n");
        for (String command : List.of(inOptions, inFile)) {
            long earlier = installation.pid(data);

            Installation.Outcome restarted = run(command + "restart");

            assertThat(restarted.status()).as(restarted.text()).isZero();
            assertThat(installation.pid(data)).isNotEqualTo(earlier);
        }
    }

    private List<String> mainClasses() throws IOException {
        return Files.readAllLines(directory.resolve("started"));
    }

    private Installation.Outcome run(String command) throws Exception {
        return installation.runProgram(
                Path.of("bash"),
                "-c",
                "unset SERVER_JVMFLAGS; bin=$0 JAVA_HOME=$PWD/jdk; " + command,
                installation.script("").toString());
    }
}
