package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The shell as a program: its options, its forms, and the status it ends with. */
@OnAServer
class ShellTest {
    private final Transcript transcript = new Transcript();
    private String servers = "";
    private String input = "";

    @TempDir
    private Path folder;

    @BeforeEach
    void takeAnEmptyTree(ServerUnderTest.Server server) throws Exception {
        servers = server.addressOfEmptyTree();
    }

    @Test
    void aCommandInTheArgumentsRunsAndPrintsOnlyItsData() {
        assertThat(run("-s", servers, "create", "/a", "b")).isEqualTo(ExitStatus.DONE);
        assertThat(run("-s", servers, "get", "/a")).isEqualTo(ExitStatus.DONE);

        assertThat(transcript.text()).isEqualTo("Created /a\nb\n");
    }

    @Test
    void zkClisSpellingOfTheOptionsIsUnderstood() {
        assertThat(run("-server", servers, "-timeout", "20000", "-waitforconnection", "ls", "/"))
                .isEqualTo(ExitStatus.DONE);
        assertThat(transcript.text()).isEqualTo("[]\n");
    }

    @Test
    void theServersComeFromTheEnvironmentWhereNoOptionNamesThem() {
        assertThat(run("ls", "/")).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void aMissingZnodeOrARefusalExitsWithOne() {
        assertThat(run("get", "/missing").code()).isEqualTo(1);
        assertThat(transcript.text()).isEqualTo("! Node does not exist: /missing\n");
    }

    @Test
    void anInvalidCommandLineExitsWithTwo() {
        assertThat(run("get").code()).isEqualTo(2);
        assertThat(run("nonsense").code()).isEqualTo(2);
        assertThat(run("--nonsense").code()).isEqualTo(2);
        assertThat(run("--timeout", "0", "ls", "/").code()).isEqualTo(2);
        assertThat(run("--timeout", "soon", "ls", "/").code()).isEqualTo(2);
        assertThat(run("--output", "xml", "ls", "/").code()).isEqualTo(2);
        assertThat(run("-s", "host:port", "ls", "/").code()).isEqualTo(2);
        assertThat(run("-f", "/missing/file").code()).isEqualTo(2);
        assertThat(run("--client-configuration", "/missing/file", "ls", "/").code())
                .isEqualTo(2);
        assertThat(transcript.dataLines()).isEmpty();
    }

    @Test
    void aFailedConnectionExitsWithThreeAndPrintsTheReason() throws IOException {
        int deadPort = FreePort.next();

        assertThat(run("-s", "127.0.0.1:" + deadPort, "--connect-timeout", "200", "ls", "/")
                        .code())
                .isEqualTo(3);
        assertThat(transcript.text()).contains("127.0.0.1:" + deadPort + " cannot be reached (Connection refused)");
    }

    @Test
    void anUnauthorisedCommandExitsWithFour() {
        run("create", "--lock-out", "/mine", "x", "digest:ann:nobodyknows:cdrwa");

        assertThat(run("get", "/mine").code()).isEqualTo(4);
    }

    @Test
    void missingParentsAreCreatedBelowProtectedZnodes() {
        run("-c", "create /team; setAcl / world:anyone:r");

        assertThat(run("put", "-p", "/team/x/y", "1")).isEqualTo(ExitStatus.DONE);
        assertThat(run("lock", "/team/locks/backup", "--", "true")).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void newParentsGetTheAclOfTheirChildUnlessThatLocksOutTheCreator() {
        run("create", "-p", "/open/a/b", "x", "world:anyone:r");
        run("--auth", "env:ANN", "create", "-p", "/ann/a/b", "x", "auth::cdrwa");
        run("--auth", "env:ANN", "create", "-p", "/shown/a/b", "x", "world:anyone:r");

        assertThat(run("-c", "create /open/a/c; ls /open/a")).isEqualTo(ExitStatus.DONE);
        assertThat(run("create", "/ann/a/c")).isEqualTo(ExitStatus.NOT_AUTHORISED);
        assertThat(run("create", "/shown/a/c")).isEqualTo(ExitStatus.NOT_AUTHORISED);
        assertThat(run("ls", "/shown/a")).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void childrenWhoseNamesTakeMoreThanAMegabyteAreListedAndRemoved(ServerUnderTest.Server server) throws Exception {
        run("create", "/many");
        ZooKeeper client = server.client(servers);
        for (int part = 0; part < 3; part++) {
            List<Op> ops = new ArrayList<>();
            for (int i = 0; i < 400; i++) {
                String path = "/many/" + part + "-" + i + "x".repeat(1000);
                ops.add(Op.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
            }
            client.multi(ops);
        }
        client.close();

        assertThat(run("ls", "/many")).isEqualTo(ExitStatus.DONE);
        assertThat(run("rm", "-r", "/many")).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void aFailureIsAJsonObjectWithJsonOutput() {
        run("--output", "json", "get", "/missing");

        assertThat(transcript.text())
                .isEqualTo("! {\"error\":\"NONODE\",\"message\":\"Node does not exist: /missing\",\"status\":1}\n");
    }

    @Test
    @Timeout(60)
    void halfAMillionArgumentsAreRefusedAtOnce() {
        ExitStatus status = run("-c", "ls " + "a ".repeat(500_000));

        assertThat(status).isEqualTo(ExitStatus.USAGE);
        assertThat(transcript.text()).contains("Unmatched arguments from index 2: 'a', 'a'", "and 499988 more");
    }

    @Test
    void unwritableOutputFailsACommandUnlessThePipeWasClosed() throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "bash", "-c", "exec 3> >(:); wait $!; \"$@\" >&3; echo $?; \"$@\" >/dev/full; echo $?", "bash"));
        command.addAll(JavaCommand.ofShell("-c", "help; nonsense"));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();

        assertThat(process.inputReader().lines())
                .containsExactly(
                        "Command not found nonsense; 'help' lists the commands", "2",
                        "Standard output could not be written in full", "1");
    }

    @Test
    void severalCommandsRunUntilOneFails() {
        ExitStatus status = run("-c", "create /a x; create /a x; create /b x");

        assertThat(status).isEqualTo(ExitStatus.REFUSED);
        assertThat(transcript.text()).isEqualTo("Created /a\n! Node already exists: /a\n");
    }

    @Test
    void keepGoingRunsAllCommandsAndExitsWithTheFirstFailure() {
        ExitStatus status = run("--keep-going", "-c", "nonsense; create /a x; create /a x");

        assertThat(status).isEqualTo(ExitStatus.USAGE);
        assertThat(transcript.dataLines()).containsExactly("Created /a");
    }

    @Test
    void quitEndsAScript() {
        assertThat(run("-c", "ls /; quit; nonsense")).isEqualTo(ExitStatus.DONE);
        assertThat(transcript.text()).isEqualTo("[]\n");
    }

    @Test
    void aScriptComesFromAFile() throws IOException {
        Path script =
                Files.writeString(folder.resolve("script"), "# makes two\ncreate /a x\n\ncreate /b \"y z\"\nls /\n");

        assertThat(run("-f", script.toString())).isEqualTo(ExitStatus.DONE);
        assertThat(transcript.text()).isEqualTo("Created /a\nCreated /b\n[a, b]\n");
    }

    @Test
    void aScriptOnStandardInputCannotAlsoReadDataFromIt() {
        input = "create /a x\ncreate /b -\n";

        assertThat(run("-f", "-")).isEqualTo(ExitStatus.USAGE);
        assertThat(transcript.dataLines()).containsExactly("Created /a");
    }

    @Test
    void dataComesFromStandardInputOrAFile() throws IOException {
        input = "from input";
        Path file = Files.writeString(folder.resolve("data"), "from file");

        run("create", "/a", "-");
        run("create", "/b", "@" + file);

        run("-c", "get /a; get /b");
        assertThat(transcript.text()).isEqualTo("Created /a\nCreated /b\nfrom input\nfrom file\n");
    }

    @Test
    void anUnreadableDataFileIsNamedAndNoZnodeIsCreated() {
        assertThat(run("create", "/a", "@/missing/file")).isEqualTo(ExitStatus.USAGE);
        assertThat(transcript.text()).contains("/missing/file");
        assertThat(run("stat", "/a")).isEqualTo(ExitStatus.REFUSED);
    }

    @Test
    void credentialsComeFromAFileOrTheEnvironmentAndNeverFromTheCommandLine() throws IOException {
        Path file = Files.writeString(folder.resolve("auth"), "digest:ann:secret\n");

        run("--auth", "@" + file, "create", "/mine", "x", "auth::cdrwa");
        ExitStatus fromFile = run("--auth", "@" + file, "get", "/mine");
        ExitStatus fromEnvironment = run("--auth", "env:ANN", "get", "/mine");
        ExitStatus without = run("get", "/mine");
        ExitStatus fromLine = run("--auth", "digest:ann:secret", "get", "/mine");

        assertThat(fromFile).isEqualTo(ExitStatus.DONE);
        assertThat(fromEnvironment).isEqualTo(ExitStatus.DONE);
        assertThat(without).isEqualTo(ExitStatus.NOT_AUTHORISED);
        assertThat(fromLine).isEqualTo(ExitStatus.USAGE);
        assertThat(transcript.text()).doesNotContain("secret\n").doesNotContain("ann:secret");
    }

    @Test
    void theVersionIsPrintedWithoutAServer() {
        assertThat(run("-s", "127.0.0.1:1", "--version")).isEqualTo(ExitStatus.DONE);
        assertThat(transcript.text()).startsWith("ZooKeeper CLI version: ");
    }

    @Test
    void theHelpListsTheExitStatuses() {
        assertThat(run("--help")).isEqualTo(ExitStatus.DONE);
        assertThat(transcript.text()).containsPattern("0 +done").containsPattern("4 +not authorised");
    }

    private ExitStatus run(String... words) {
        Shell shell = new Shell(
                Map.of("PADDOCK_SERVERS", servers, "ANN", "digest:ann:secret"),
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                transcript.data(),
                transcript.remarks());
        return shell.run(words);
    }
}
