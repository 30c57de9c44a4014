package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.output.Output;
import io.paddock.shell.output.OutputFormat;
import io.paddock.shell.output.Sink;
import io.paddock.shell.session.ShellSession;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Profiles choose servers and credentials, and a read-only one stops every write. */
@OnAServer
class ProfilesTest {
    /** The methods of the client that change nothing on the servers. */
    private static final Pattern READING = Pattern.compile(
            "get.*|exists|sync|whoAmI|add(Watch|AuthInfo)|remove(All)?Watches|register|close|toString|updateServerList|transaction");

    private final Map<String, String> environment = new HashMap<>();
    private String servers = "";
    private Path file = Path.of("");
    private Transcript printed = new Transcript();

    @BeforeEach
    void saveProfiles(ServerUnderTest.Server server, @TempDir Path home) throws Exception {
        servers = server.addressOfEmptyTree();
        file = Files.createDirectories(home.resolve(".config/paddock")).resolve("profiles");
        Files.writeString(file.resolveSibling("ann.secret"), "digest:ann:pw\n");
        Files.writeString(file, """
                [prod]
                servers = %s
                chroot = %s
                auth = @ann.secret

                [view]
                servers = %s
                read-only = true
                """.formatted(
                        server.address(), servers.substring(server.address().length()), servers));
        environment.put("HOME", home.toString());
    }

    @Test
    void aProfileChoosesServersChrootAndCredentials() {
        assertThat(run("--profile prod create /a 1")).isEqualTo(ExitStatus.DONE);
        environment.put("PADDOCK_PROFILE", "prod");

        assertThat(output("whoami")).contains("digest: ann");
        assertThat(output("-s " + servers + " get /a")).isEqualTo("1\n");
        assertThat(output("--profile view whoami")).doesNotContain("ann");
        assertThat(output("--complete --profile v")).isEqualTo("view\n");
        environment.put("PADDOCK_AUTH", "digest:bob:pw");
        assertThat(output("whoami")).contains("digest: bob").doesNotContain("ann");
    }

    @Test
    void aFileWithOneProfileNeedsNoInstallation() throws Exception {
        Path own = Files.writeString(
                file.resolveSibling("ann.profile"), "[ann]\nservers = " + servers + "\nauth = @ann.secret\n");
        Path several = Files.move(file, file.resolveSibling("all.profile"));

        assertThat(output("--profile " + own + " whoami")).contains("digest: ann");
        assertThat(output("--profile " + several + " whoami")).contains("must have one profile, but has 2");
    }

    @Test
    void otherServersGetNeitherTheCredentialsNorTheName(ServerUnderTest.Server server) throws Exception {
        try (Relay other = new Relay(server.address())) {
            run("--profile prod create /a 1");
            assertThat(output("--profile prod set /a -")).contains("[prod] The new data is empty");
            printed = new Transcript();
            shell().run("--profile", "prod", "-c", "connect " + other.address() + "; whoami");
            assertThat(printed.text())
                    .contains("do not get its credentials", "ip: ")
                    .doesNotContain("digest");

            assertThat(output("--profile prod -s " + other.address() + " whoami"))
                    .contains("-s overrides the profile prod", "ip: ")
                    .doesNotContain("digest");

            environment.put("PADDOCK_SERVERS", other.address());
            environment.put("PADDOCK_PROFILE", "prod");

            assertThat(run("rm /a")).isEqualTo(ExitStatus.USAGE);
            assertThat(printed.text()).contains("add --profile prod or -s " + other.address());
            assertThat(output("-s " + other.address() + " set /a -"))
                    .contains("[" + other.address() + "/test-")
                    .doesNotContain("[prod]");
            assertThat(output("--profile view -s " + other.address() + " set /a 2"))
                    .contains("read-only");
        }
    }

    @Test
    void aTypedProfileDeletesNothingAtTheInheritedServers(ServerUnderTest.Server server) throws Exception {
        run("--profile prod create /cache");
        environment.put("PADDOCK_SERVERS", server.addressOfEmptyTree());
        run("create /cache");

        assertThat(run("--profile prod rm -r /cache")).isEqualTo(ExitStatus.DONE);

        assertThat(output("ls /")).contains("cache");
        assertThat(output("--profile prod ls /")).doesNotContain("cache");
    }

    /** Bob's login is inherited. OWN stands for the profiles' server, and OTHER for the same one at another address. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''        | ''      | --profile prod                          | ann
            OWN       | ''      | --profile prod                          | ann
            OTHER     | open    | --profile prod                          | ann
            h:port    | ''      | --profile prod                          | ann
            ''        | ''      | --profile open                          | bob
            OWN,OTHER | ''      | --profile open                          | bob
            ''        | prod    | --profile open                          | bob
            OTHER     | ''      | --profile open                          | nobody
            OTHER     | open    | --profile open                          | nobody
            ''        | other   | --profile open                          | nobody
            ''        | missing | --profile open                          | nobody
            OTHER     | ''      | --profile open --auth env:PADDOCK_AUTH  | bob
            OTHER     | ''      | --profile named                         | bob
            ''        | ''      | --profile prod -s OTHER                 | bob
            OTHER     | ''      | --profile prod -s OTHER                 | bob
            OWN       | ''      | --profile prod -s OTHER                 | nobody
            OTHER     | ''      | --profile prod -s OWN                   | ann
            OWN       | prod    | -k                                      | bob
            OTHER     | ''      | -s OWN                                  | bob
            """)
    void inheritedCredentialsOnlyFillWhatATypedProfileLacksAndOnlyAtTheirServers(
            String inheritedServers, String inheritedProfile, String options, String user) throws Exception {
        String own = servers.substring(0, servers.indexOf('/'));
        try (Relay other = new Relay(own)) {
            UnaryOperator<String> real = text -> text.replace("OWN", own).replace("OTHER", other.address());
            String more = "[open]\nservers=OWN\n[other]\nservers=OTHER\n[named]\nservers=OWN\nauth=env:PADDOCK_AUTH\n";
            Files.writeString(file, Files.readString(file) + real.apply(more));
            environment.put("PADDOCK_SERVERS", real.apply(inheritedServers));
            environment.put("PADDOCK_PROFILE", inheritedProfile);
            environment.values().removeIf(String::isEmpty);
            environment.put("PADDOCK_AUTH", "digest:bob:pw");
            List<String> expected = user.equals("nobody") ? List.of() : List.of("digest: " + user);

            assertThat(logins(real.apply(options) + " whoami")).isEqualTo(expected);
            assertThat(printed.text().contains("does not get PADDOCK_AUTH")).isEqualTo(expected.isEmpty());

            environment.putAll(variablesOfAProgram(real.apply(options)));
            assertThat(logins("whoami")).as("a program of lock or watch").isEqualTo(expected);
        }
    }

    private List<String> logins(String line) {
        assertThat(run(line)).as(printed.text()).isEqualTo(ExitStatus.DONE);
        return Pattern.compile("digest: \\w+")
                .matcher(printed.text())
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private Map<String, String> variablesOfAProgram(String options) throws InterruptedException {
        Sink nowhere = Sink.plain(printed.remarks());
        ShellSession session = new ShellSession(
                ShellOptions.parse(options.split(" ", -1), environment).session(),
                new Output(nowhere, nowhere, OutputFormat.TEXT));
        try {
            return session.variables();
        } finally {
            session.close();
        }
    }

    @Test
    void aReadOnlyProfileRefusesWritesAndStillPlans(@TempDir Path directory) throws Exception {
        run("--profile prod create -p /a/b 1");
        String source = Files.writeString(directory.resolve("a.yaml"), "k: v\n") + " --root /new";
        String before = output("--profile view stat /") + output("--profile view export /");
        String writes = "create /c,set /a 2,put /a 2,delete /a/b,deleteall /a,rm -r /a,mv /a /c,cp -r /a /c,edit /a,"
                + "setAcl /a world:anyone:r,acl add /a ip:10.0.0.1 r --yes,setquota -n 5 /a,lock /a -- true,4lw srst,"
                + "reconfig -remove 9,apply --yes --no-backup " + source + ",apply " + source + ",rm -r " + servers
                + "/a";

        for (String line : writes.split(",", -1)) {
            assertThat(run("--profile view " + line)).as(line).isEqualTo(ExitStatus.REFUSED);
            assertThat(printed.text()).as(line).contains("The profile view is read-only");
        }

        assertThat(run("--profile view plan " + source)).isEqualTo(ExitStatus.DIFFERENT);
        assertThat(run("--profile view health")).isEqualTo(ExitStatus.DONE);
        assertThat(output("--profile view stat /") + output("--profile view export /"))
                .isEqualTo(before);
    }

    /** Fails for a new method of the library until it passes the gate or is listed as reading. */
    @Test
    void everyOtherMethodOfTheClientIsRefused() throws Exception {
        Sink nowhere = Sink.plain(printed.remarks());
        ShellSession session = new ShellSession(
                ShellOptions.parse(new String[] {"--profile", "view"}, environment)
                        .session(),
                new Output(nowhere, nowhere, OutputFormat.TEXT));
        List<Method> writing = Stream.of(ZooKeeperAdmin.class.getMethods())
                .filter(method ->
                        method.getDeclaringClass() != Object.class && !Modifier.isStatic(method.getModifiers()))
                .filter(method -> !READING.matcher(method.getName()).matches())
                .toList();
        try {
            for (Method method : writing) {
                Object[] arguments = Stream.of(method.getParameterTypes())
                        .map(ProfilesTest::sample)
                        .toArray();
                assertThatThrownBy(() -> method.invoke(session.zooKeeper(), arguments))
                        .as("%s", method)
                        .cause()
                        .hasMessageContaining("read-only");
            }
            assertThatThrownBy(() ->
                            session.zooKeeper().transaction().delete("/a", -1).commit())
                    .hasMessageContaining("read-only");
        } finally {
            session.close();
        }
        assertThat(writing).hasSizeGreaterThan(15);
    }

    private static Object sample(Class<?> type) {
        return Map.<Class<?>, Object>of(
                        String.class,
                        "/a",
                        int.class,
                        -1,
                        long.class,
                        -1L,
                        CreateMode.class,
                        CreateMode.PERSISTENT,
                        Iterable.class,
                        List.of(Op.delete("/a", -1)))
                .get(type);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, '\ufeff', CRLF", "UTF-16LE, '\ufeff', CRLF", "UTF-16BE, '\ufeff', LF", "windows-1252, '', CR"})
    void theFileIsReadHoweverItWasSaved(String charset, String mark, String lineEnd) throws Exception {
        String text = mark + "; f\u00fcr Ann\n [ caf\u00e9 ] # note\n\tServers:\u00a0\u201c" + servers
                + "\u201d \nREAD_ONLY=Yes ; note\nauth='@ann.secret'";
        Files.writeString(
                file, text.replace("\n", lineEnd.replace("CR", "\r").replace("LF", "\n")), Charset.forName(charset));

        assertThat(output("--profile caf\u00e9 whoami")).contains("digest: ann");
        assertThat(output("--profile caf\u00e9 create /a")).contains("read-only");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [p],servers=h:1,read-onyl=true       | profiles:3: unknown key
            [p],servers=h:1,read-only=ture       | profiles:3: read-only must be true or false
            [p],servers=h:1,read-only=           | profiles:3: read-only is empty
            [p],servers=h:1,read-only            | profiles:3: expected [NAME] or KEY = VALUE
            [p],servers=h:1,servers=h:2          | profiles:3: the profile p sets servers twice
            [p],servers=h:1,[p]                  | profiles:3: the profile p is defined twice
            read-only=true,[p],servers=h:1       | profiles:1: expected [NAME] first
            [p],servers=h:1,auth=digest:a:hunter | profiles:3: auth must be @FILE or env:NAME
            [p],servers=h:1,auth=env:EMPTY       | env:EMPTY is empty
            [p],servers=h:1 h:2                  | profiles:2: servers must have the form
            [p],servers=h:1/a,chroot=/b          | profiles:3: chroot must begin with /
            [p],tls=true                         | has no servers
            [q],servers=h:1                      | has no profile 'p'; it has q
            """)
    void anUnclearFileIsAnErrorWithoutItsValues(String lines, String message) throws Exception {
        Files.writeString(file, lines.replace(',', '\n'));
        environment.put("EMPTY", "");

        assertThat(run("--profile p pwd")).isEqualTo(ExitStatus.USAGE);
        assertThat(printed.text()).contains(message).doesNotContain("hunter");
    }

    @Test
    void anEmptyNameDoesNotSelectTheDefaultServer() {
        environment.put("PADDOCK_PROFILE", "");

        assertThat(output("pwd")).contains("PADDOCK_PROFILE is empty");
        assertThat(output("--profile  pwd")).contains("--profile is empty");
    }

    /** One shell for all cases, because each costs a JVM. */
    @Test
    void aTerminalShowsTheProfileAndCompletesFiles(@TempDir Path directory) throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("my conf")).resolve("app.yaml"), "k: v\n");
        Files.writeString(directory.resolve("value.txt"), "from-the-file");
        try (TerminalSession terminal = TerminalSession.start(environment, "--profile", "prod")) {
            terminal.awaitConnection();
            terminal.type("put /v @" + directory + "/val\t\r");
            terminal.awaitOutput("Created /v");
            terminal.awaitOutput("prod [zk: " + servers + "(CONNECTED) 1] ");

            terminal.type("apply --root /new " + directory + "/my\t");
            terminal.awaitOutput("conf/");
            terminal.type("a\t\r");
            terminal.awaitOutput("[prod] Apply these changes? [y/N] ");
            terminal.type("yaml\r");
            terminal.awaitOutput("Cancelled");
            terminal.awaitOutput(" 2] ");

            terminal.type("\u001b[200~get /v\rset /v ''\ry\u001b[201~\r");
            terminal.awaitOutput("from-the-file");
            terminal.awaitOutput("[prod] The new data is empty");
            terminal.type("\r");
            terminal.awaitOutput("Not run:");
            terminal.awaitOutput(" 4] ");

            terminal.type("connect " + servers + "/v\r");
            terminal.awaitOutput("Connected to");
            assertThat(terminal.awaitOutput(" 5] ")).doesNotContain("prod");
        }
    }

    private String output(String line) {
        run(line);
        return printed.text();
    }

    private ExitStatus run(String line) {
        printed = new Transcript();
        return shell().run(line.split(" ", -1));
    }

    private Shell shell() {
        Shell shell = new Shell(environment, InputStream.nullInputStream(), printed.data(), printed.remarks());
        shell.asking(question -> {
            printed.add("! " + question);
            return false;
        });
        return shell;
    }
}
