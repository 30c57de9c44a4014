package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.outcome.ExitStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A real ZooKeeper that wants TLS 1.3 and a certificate of its clients. */
@Tag("long")
class TlsServerTest {
    private static final long TIMEOUT_S = 120;
    private static final ZooKeeperProcess SERVER = new ZooKeeperProcess();

    @TempDir
    private static Path folder;

    private static String plain = "";
    private static String secure = "";

    private final ShellUnderTest shell = new ShellUnderTest(Map.of());

    @BeforeAll
    static void startServer() throws Exception {
        TestKeys keys = new TestKeys(folder);
        Path own = keys.make("server");
        keys.make("bob");
        keys.make("stranger");
        int port = FreePort.next();
        secure = "127.0.0.1:" + port;
        plain = SERVER.start(Map.of(
                "secureClientPort",
                String.valueOf(port),
                "secureClientPortAddress",
                "127.0.0.1",
                "serverCnxnFactory",
                "org.apache.zookeeper.server.NettyServerCnxnFactory",
                "ssl.enabledProtocols",
                "TLSv1.3",
                "4lw.commands.whitelist",
                "*",
                "ssl.keyStore.location",
                own.toString(),
                "ssl.keyStore.password",
                TestKeys.PASSWORD,
                "ssl.trustStore.location",
                keys.trust("bob").toString(),
                "ssl.trustStore.password",
                TestKeys.PASSWORD));
        ExitStatus status = new ShellUnderTest(Map.of()).run("-s", plain, "--connect-timeout", "60000", "ls", "/");
        assertThat(status).isEqualTo(ExitStatus.DONE);
    }

    @AfterAll
    static void stopServer() {
        SERVER.close();
    }

    @Test
    void theShellDetectsATlsServerAndChoosesTheNettySocket() throws Exception {
        assertThat(run("bob", "server", "create", "/tls", "x")).isEqualTo(ExitStatus.DONE);

        assertThat(shell.transcript().dataLines()).containsExactly("Created /tls");
    }

    @Test
    void statusAndFourLetterCommandsWorkOverTls() throws Exception {
        assertThat(run("bob", "server", "status")).isEqualTo(ExitStatus.DONE);
        assertThat(run("bob", "server", "4lw", "ruok")).isEqualTo(ExitStatus.DONE);

        assertThat(shell.transcript().text())
                .contains(secure + " ", "standalone")
                .endsWith("imok\n");
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of("", "server", "requires a client certificate; name a key store with"),
                Arguments.of("stranger", "server", "does not accept the client's certificate in"),
                Arguments.of("bob", "stranger", "presents a certificate that zookeeper.ssl.trustStore.location="));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void eachMistakeInTheTlsSettingsIsNamed(String name, String trusted, String reason) throws Exception {
        for (String command : new String[] {"ls /", "4lw ruok", "status"}) {
            assertThat(run(name, trusted, command.split(" ", -1))).isEqualTo(ExitStatus.NO_CONNECTION);
            assertThat(shell.transcript().text()).as(command).contains(secure, reason);
        }
    }

    /** In a process of its own, because Netty logs to the terminal there. */
    @Test
    void aMissingKeyStoreIsNamedWithoutAStackTrace() throws Exception {
        Path settings = new TestKeys(folder).clientSettings("nobody", "server");
        // Otherwise the shell finds the mistake when it asks whether the server uses TLS.
        Files.writeString(settings, "\nzookeeper.client.secure=true\n", StandardOpenOption.APPEND);
        Path output = folder.resolve("output");

        Process program = new ProcessBuilder(JavaCommand.ofShellWithoutLog4j(
                        "-s", secure, "--client-configuration", settings.toString(), "ls", "/"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(program.waitFor(TIMEOUT_S, TimeUnit.SECONDS)).isTrue();

        assertThat(output)
                .content()
                .contains("Cannot use zookeeper.ssl.keyStore.location=")
                .doesNotContain("netty");
    }

    /** ZooKeeper's client has logged its settings (CVE-2026-24308). In a process of its own, to see all output. */
    @Test
    void thePasswordsOfTheStoresAreNotPrinted() throws Exception {
        Path settings = new TestKeys(folder).clientSettings("bob", "server");
        Path output = folder.resolve("listing");

        Process program = new ProcessBuilder(JavaCommand.ofShellWithoutLog4j(
                        "-s",
                        secure,
                        "--connect-timeout=60000",
                        "--client-configuration",
                        settings.toString(),
                        "ls",
                        "/"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(program.waitFor(TIMEOUT_S, TimeUnit.SECONDS)).isTrue();

        assertThat(settings).content().contains(TestKeys.PASSWORD);
        assertThat(output).content().contains("zookeeper]").doesNotContain(TestKeys.PASSWORD);
    }

    @Test
    void theShellNamesTheMissingTlsSettings() {
        assertThat(shell.run("-s", secure, "--connect-timeout", "60000", "ls", "/"))
                .isEqualTo(ExitStatus.NO_CONNECTION);

        assertThat(shell.transcript().text()).contains("a certificate that Java does not trust; name a trust store");
    }

    private ExitStatus run(String name, String trusted, String... command) throws Exception {
        Path settings = new TestKeys(folder).clientSettings(name, trusted);
        return shell.run(Stream.concat(
                        Stream.of("-s", secure, "--client-configuration", settings.toString()),
                        Stream.concat(Stream.of("--connect-timeout", "60000"), Stream.of(command)))
                .toArray(String[]::new));
    }
}
