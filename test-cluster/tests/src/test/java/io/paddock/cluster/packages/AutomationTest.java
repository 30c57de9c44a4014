package io.paddock.cluster.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.Clients;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.ServerKind;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release archive under automation that was written for ZooKeeper, and its command {@code paddock}. */
@Tag("surface")
final class AutomationTest {
    private static final Path ROLE = Path.of("src", "test", "resources", "automation", "role.sh");
    private static final Path SCRIPTS_OF_ZOOKEEPER = Path.of("target", "zookeeper-scripts", "3.9.5");

    @TempDir
    private static Path shared;

    private static Path home;

    @TempDir
    private Path folder;

    @BeforeAll
    static void install() throws Exception {
        home = Installation.unpackInto(shared).home();
        Files.createSymbolicLink(
                Files.createDirectory(shared.resolve("path")).resolve("paddock"), home.resolve("bin/paddock"));
    }

    @Test
    @Tag("release")
    void aRoleSeesTheSameOfZooKeeperAndPaddock() throws Exception {
        Clients.require(
                "ZooKeeper's scripts (test-cluster/programs/scripts.sh)",
                List.of("test", "-d", SCRIPTS_OF_ZOOKEEPER.toString()));
        Path zooKeeper = installZooKeeper();
        FutureTask<String> reference = new FutureTask<>(() -> role(zooKeeper, "reference"));
        new Thread(reference, "role-with-zookeeper").start();

        String transcript = role(home, "paddock");

        assertThat(transcript)
                .isEqualTo(reference.get())
                .contains("Mode: standalone", "--- get without a login: status 1", "\n@value\n");
    }

    @Test
    void aLoginThatJavaEnvRequiresIsRequiredAndTheShellCanLogIn() throws Exception {
        String server = "127.0.0.1:" + FreePorts.next();
        Files.writeString(
                folder.resolve("zoo.cfg"), "dataDir=data\nclientPortAddress=" + server.replace(":", "\nclientPort="));
        Files.writeString(folder.resolve("jaas.conf"), """
                Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_ann="secret"; };
                Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="ann" password="secret"; };
                """);
        Files.writeString(folder.resolve("java.env"), """
                export SERVER_JVMFLAGS="-Djava.security.auth.login.config=$ZOOCFGDIR/jaas.conf
                  -Dzookeeper.sessionRequireClientSASLAuth=true -Xmx128m -XX:+UseConcMarkSweepGC"
                """);
        String shell = "paddock shell --connect-timeout 60000 -s " + server;
        String login = "CLIENT_JVMFLAGS='-XX:+UseG1GC -Djava.security.auth.login.config=jaas.conf' ";

        String started = bash("paddock server --daemon zoo.cfg");
        try {
            assertThat(started).contains("Warning: ignoring options that would", ": -XX:+UseConcMarkSweepGC. Remove");
            assertThat(bash("! " + shell + " create /open")).doesNotContain("Created");
            assertThat(bash(login + shell + " whoami")).contains("sasl: ann");
            assertThat(bash(login + home + "/bin/zkCli.sh -server " + server + " whoami"))
                    .contains("sasl: ann");
            assertThat(folder.resolve("data/paddock.log")).content().contains("comes from " + folder + "/java.env");
            assertThat(folder.resolve("data/paddock.out"))
                    .content()
                    .contains("connect with: paddock shell -s " + server);
        } finally {
            bash("paddock stop zoo.cfg");
        }
    }

    @Test
    void theHelpNamesTheCommandThatTheUserHas() throws Exception {
        assertThat(bash("paddock --help")).startsWith("Usage: paddock SUBCOMMAND");
        assertThat(bash("paddock help shell")).startsWith("Usage: paddock shell ");
        assertThat(bash("paddock server --wrong; [ $? = 2 ]"))
                .contains("  paddock server [--daemon")
                .doesNotContain("start-server.sh");
        assertThat(bash("paddock stop --help")).contains("that paddock server started", "  paddock stop [CONFIG]");
        assertThat(bash("paddock serve; [ $? = 2 ]")).startsWith("Unknown subcommand 'serve'. 'paddock help' lists");
        assertThat(bash("cd " + home + "; PATH=${PATH#*:} bin/paddock help")).startsWith("Usage: bin/paddock ");
    }

    @Test
    void eachScriptPrintsItsHelpAndDoesNothingElse() throws Exception {
        for (String name : List.of(
                "start-server",
                "stop-server",
                "start-ensemble",
                "stop-ensemble",
                "import-zookeeper",
                "migrate",
                "log",
                "tenant",
                "init",
                "cert",
                "recover")) {
            assertThat(bash(home + "/bin/" + name + ".sh --help")).contains("  " + name + ".sh");
        }
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void theManualPageListsEachSubcommand() throws Exception {
        String page = Files.readString(Path.of("..", "..", "dist", "src", "deb", "paddock.8"))
                .replace("\\-", "-");

        assertThat(bash("paddock --complete ''").lines())
                .contains("server", "shell")
                .allSatisfy(name -> assertThat(page).containsPattern("\\.TP\n(\\.B |\\\\fB)" + name + "\\b"));
    }

    @Test
    void bashCompletesSubcommandsOptionsAndCommandsOfTheShell() throws Exception {
        String complete =
                "source <(paddock completion bash); c() { COMP_LINE=$1 COMP_POINT=${#1}; _paddock; echo \"${COMPREPLY[*]}\"; }";

        assertThat(
                        bash(
                                complete
                                        + "; c 'paddock st'; c 'paddock server --d'; c 'paddock server '; c 'paddock shell -s a:1 getAl'"))
                .isEqualTo("stop stop-ensemble\n--daemon\n\ngetAllChildrenNumber\n");
    }

    @Test
    void zshCompletesSubcommands() throws Exception {
        Clients.require("zsh", List.of("zsh", "--version"));
        Files.writeString(folder.resolve("complete.zsh"), """
                autoload -U compinit && compinit -u -D
                eval "$(paddock completion zsh)"
                compadd() { print -r -- ${(P)2} }
                words=(paddock help st) CURRENT=3
                $_comps[paddock]
                """);

        assertThat(bash("zsh -f complete.zsh")).isEqualTo("stop stop-ensemble\n");
    }

    /** Returns a folder with the scripts and jars of ZooKeeper's release. */
    private Path installZooKeeper() throws IOException {
        Path zooKeeper = folder.resolve("zookeeper");
        Path lib = Files.createDirectories(zooKeeper.resolve("lib"));
        Files.createDirectory(zooKeeper.resolve("bin"));
        List<Path> files = new ArrayList<>();
        try (Stream<Path> client = Files.list(home.resolve("lib/shell/lib"));
                Stream<Path> scripts = Files.list(SCRIPTS_OF_ZOOKEEPER)) {
            Stream.concat(client, scripts).forEach(files::add);
        }
        Stream.of(ServerKind.ZOOKEEPER.classPath().split(File.pathSeparator))
                .filter(jar -> jar.contains("metrics-core-") || jar.contains("snappy-java-"))
                .forEach(jar -> files.add(Path.of(jar)));
        for (Path file : files) {
            Path place = file.toString().endsWith(".jar") ? lib : zooKeeper.resolve("bin");
            Files.copy(file, place.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
        }
        return zooKeeper;
    }

    /** Runs the role, and returns its output without the names that differ between the installations. */
    private String role(Path installation, String name) throws IOException, InterruptedException {
        Path work = Files.createDirectory(folder.resolve(name));
        String port = Integer.toString(FreePorts.next());
        Path output = folder.resolve(name + ".txt");
        ProcessBuilder builder = new ProcessBuilder(ROLE.toString(), installation.toString(), work.toString(), port);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor();
        return Files.readString(output)
                .replace(installation.toString(), "HOME")
                .replace(work.toString(), "WORK")
                .replace(port, "PORT");
    }

    /** Runs commands, which must succeed, with a link to {@code paddock} on the PATH. Returns their output. */
    private String bash(String commands) throws IOException, InterruptedException {
        List<String> command = List.of(
                "env",
                "--chdir=" + folder,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PATH=" + shared.resolve("path") + File.pathSeparator + System.getenv("PATH"),
                "bash",
                "-c",
                commands);
        ChildCommand.Result result = ChildCommand.run(command);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output().substring(result.output().indexOf('\n') + 1);
    }
}
