package io.paddock.server.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaunchMainTest {

    @TempDir
    private Path folder;

    private final Map<String, String> variables = new HashMap<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int run(String... arguments) {
        String[] question =
                Stream.concat(Stream.of("data-directory"), Stream.of(arguments)).toArray(String[]::new);
        return LaunchMain.run(question, variables, stream(out), stream(err));
    }

    private static PrintStream stream(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }

    @Test
    void theDataDirectoryIsPrintedAndNotCreated() {
        variables.put(
                "JVMFLAGS", "-Dzookeeper.dataDir=" + folder.resolve("x/../data").toString());

        assertThat(run()).isZero();

        assertThat(out).hasToString(folder.resolve("data") + System.lineSeparator());
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aSettingInAnArgumentFileCounts() throws IOException {
        Path file = Files.writeString(folder.resolve("options"), "-Dzookeeper.dataDir='/a b'");
        variables.put("JVMFLAGS", "@missing mistyped @" + file);

        assertThat(run()).isZero();
        assertThat(out).hasToString("/a b" + System.lineSeparator());
    }

    /** Else a server could not be stopped once somebody has made a mistake in its file. */
    @Test
    void theDataDirectoryIsPrintedAlthoughAnotherSettingIsInvalid() throws IOException {
        Path config = Files.writeString(folder.resolve("zoo.cfg"), "dataDir=/d\nclientPort=many\n");

        assertThat(run(config.toString())).isZero();

        assertThat(out).hasToString("/d" + System.lineSeparator());
    }

    @Test
    void aConfigurationWithoutADataDirectoryIsInvalid() throws IOException {
        Path config = Files.writeString(folder.resolve("zoo.cfg"), "clientPort=2181\n");

        assertThat(run(config.toString())).isEqualTo(2);

        assertThat(out.size()).isZero();
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("dataDir is not set");
    }

    @ParameterizedTest
    @CsvSource({"data, data", "disk, disk/data", "data/raft, data", "data/version-2, data"})
    void aLinkToADiskThatIsNotMountedIsNamed(String name, String dataDir) throws IOException {
        Path link = folder.resolve(name);
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, folder.resolve("mnt/data"));
        variables.put(
                "JVMFLAGS", "-Dzookeeper.dataDir=" + folder.resolve(dataDir).toString());

        assertThat(run("--prepare", "")).isEqualTo(1);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains(link + " is a link that leads nowhere: " + folder.resolve("mnt/data") + " does not exist")
                .doesNotContain("move it away");
        assertThat(folder.resolve("mnt")).doesNotExist();
    }

    @Test
    void theDataDirectoryIsCreatedForAStart() {
        variables.put(
                "JVMFLAGS", "-Dzookeeper.dataDir=" + folder.resolve("a/data").toString());

        assertThat(run("--prepare", folder.resolve("log").toString())).isZero();

        assertThat(folder.resolve("a/data")).isEmptyDirectory();
        assertThat(folder.resolve("log")).isEmptyDirectory();
    }

    @Test
    void aFileInPlaceOfTheDataDirectoryIsNamed() throws IOException {
        Path file = Files.writeString(folder.resolve("data"), "");
        variables.put("JVMFLAGS", "-Dzookeeper.dataDir=" + file.toString());

        assertThat(run("--prepare", "")).isEqualTo(1);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("Paddock cannot start: " + file + ": Not a directory.");
    }

    @Test
    void bashReadsEachValueOfAPlanLiterally() throws IOException {
        String value = "a'b \"$(echo c)\" `echo d` \\\n*";
        String plan =
                new Assignments().set("A", value).export(Map.of("B", value)).toString();

        Process bash = new ProcessBuilder("bash", "-c", plan + "printf %s \"$A$B\"").start();

        assertThat(bash.getInputStream().readAllBytes())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(value + value);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "clientPort=2181 maxCnxns=many                         | 0 localhost 2181 false",
                "clientPort=2181 clientPortAddress=::1                 | 0 ::1 2181 false",
                "server.1=a:1:2;a:2181 server.2=b:1:2;b:2182           | 0 b 2182 false",
                "server.1=a:1:2 server.3=c:1:2 clientPort=2183         | 0 localhost 2183 false",
                "secureClientPort=2281 ssl.keyStore.location=/no/store | 0 localhost 2281 true",
                "secureClientPort=2281 clientPort=2181                 | 0 localhost 2181 false",
                "tickTime=2000                                         | 2 ",
            })
    void theAddressForProbesIsFoundAlthoughOtherSettingsAreInvalid(String lines, String answer) throws IOException {
        Files.writeString(folder.resolve("myid"), "2\n");

        assertThat(ask("address", lines)).isEqualTo(answer);
    }

    @Test
    void eachFolderOfTheServerIsPrintedOnce() throws IOException {
        assertThat(ask("directories", "clientPort=many")).isEqualTo("0 " + folder);
        assertThat(ask("directories", "dataLogDir=/log paddock.backupDir=/saved")
                        .lines())
                .containsExactly("0 " + folder, "/log", "/saved");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -Xms2g -Xmx2g  | '-Xms2g' '-Xmx2g' '-Xms8m')
            -Xms1gb -Xmx2g | '-Xms1gb' '-Xmx2g' '-Xms8m')
            -Xms2g -Xmx1g  | '-Xms2g' '-Xmx1g')
            -Xmx48m        | '-Xmx48m' '-Xms8m')
            """, quoteCharacter = '"')
    void aCheckGetsTheSizesOfTheHeapThatJavaMayReject(String options, String end) throws IOException {
        variables.put("JVMFLAGS", options);

        assertThat(check()).isZero();

        assertThat(out.toString(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("START_OPTIONS=")))
                .singleElement()
                .asString()
                .endsWith(end);
    }

    @Test
    void aCheckPassesOnTheRotationOfALogButNotItsFile() throws IOException {
        variables.put("JVMFLAGS", "-Xlog:gc*:file=" + folder.resolve("gc.log") + ":time:filecount=5,filesize=10MB");

        assertThat(check()).isZero();

        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("'-Xlog:gc*:file=/dev/null:time:filecount=5,filesize=10MB,filecount=0'");
    }

    @Test
    void aCheckRejectsAnAgentThatIsNoJar() throws IOException {
        Path download = Files.writeString(folder.resolve("agent.jar"), "404 Not Found");
        variables.put("JVMFLAGS", "-javaagent:" + download + "=7071:exporter.yaml");

        assertThat(check()).isOne();

        assertThat(err.toString(StandardCharsets.UTF_8)).contains("cannot read the agent " + download);
    }

    @Test
    void aCheckReviewsThePortForJmx() throws IOException {
        variables.put("JMXPORT", "9010");
        variables.put("JVMFLAGS", "-Dcom.sun.management.jmxremote.password.file=passwords");
        assertThat(check()).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("expected JMXAUTH=true");

        variables.put("JMXAUTH", "true");
        assertThat(check()).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("cannot read the JMX password file passwords");

        Path passwords = Files.createTempFile(folder, "passwords", "");
        variables.put("JVMFLAGS", "-Dcom.sun.management.jmxremote.password.file=" + passwords);
        assertThat(check()).isZero();
    }

    private int check() throws IOException {
        variables.put("PADDOCK_ROOT", Path.of("..").toAbsolutePath().toString());
        Path config = Files.writeString(folder.resolve("zoo.cfg"), "dataDir=" + folder.resolve("data"));
        return LaunchMain.run(new String[] {"check", config.toString()}, variables, stream(out), stream(err));
    }

    /** Returns the exit status and the standard output. */
    private String ask(String question, String lines) throws IOException {
        Path config =
                Files.writeString(folder.resolve("zoo.cfg"), "dataDir=" + folder + "\n" + lines.replace(' ', '\n'));
        out.reset();
        int status = LaunchMain.run(
                new String[] {question, config.toString()},
                Map.of(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8));
        return (status + " " + out.toString(StandardCharsets.UTF_8)).strip();
    }
}
