package io.paddock.server.tool.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigLoader;
import io.paddock.server.config.Notice;
import io.paddock.server.config.ParsedConfig;
import io.paddock.server.security.tls.TlsMaterial;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files of {@code paddock init} and {@code paddock cert}. {@code SecureEnsembleTest} runs servers with them. */
final class SetupTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            init                              | Usage:
            init a --add b                    | Usage:
            init zk1:2181                     | without a port
            init zk1,zk2,zk3                  | a word of its own
            init ../zk1                       | is not a host
            init 10.0.0.300                   | not a valid IP address
            init 0.0.0.0                      | is not a host
            init zk1 ZK1                      | a server of this ensemble already
            init localhost zk2                | use 'paddock ensemble'
            init zk1 --days 0                 | --days needs a number
            init zk1 --days=                  | --days needs a value
            init zk1 --days 1 --days 2        | given twice
            init zk1 --data-dir data          | an absolute path
            init zk1 --aliases a,             | is not a host
            init zk1 --force                  | Unknown option --force
            init --add zk4                    | --dir DIRECTORY
            init --add zk4 --data-dir /data   | cannot be combined
            cert                              | Usage:
            cert issue                        | Usage:
            cert issue ../shop                | not a name for a client
            cert issue shop,CN=operator       | not a name for a client
            cert renew                        | --dir DIRECTORY
            """)
    void aSlipIsAnErrorAndWritesNothing(String line, String message) {
        assertThatThrownBy(() -> run(line)).isInstanceOf(ConfigException.class).hasMessageContaining(message);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void initLeavesAnExistingDirectoryAlone() throws IOException {
        Path own = Files.writeString(Files.createDirectory(root()).resolve("notes"), "mine");

        assertThatThrownBy(() -> run("init zk1")).hasMessageContaining("exists already");
        assertThat(files()).containsExactly(own);
    }

    @Test
    void theManualShowsTheFinishedFiles() throws IOException {
        var usual = ServerFiles.Template.of("/etc/paddock", "/var/lib/paddock", "/var/lib/paddock/backups");

        assertThat(Files.readString(Path.of("..", "docs/secure/setup.md")))
                .contains(usual.config().replaceFirst("(?s).*paddock.serverId=0", "paddock.serverId=1"), usual.rules());
    }

    @Test
    @Tag("long")
    void theFilesStayPrivateAndValidThroughEachCommand() throws Exception {
        Path first = root().resolve("servers/zk1.example.org");
        run("init zk1.example.org --aliases zk.example.org --config-dir " + first + " --data-dir " + directory
                + "/data");
        X509Certificate before = CertifiedKey.read(first.resolve("server.pem")).certificate();
        Files.writeString(first.resolve("zoo.cfg"), Files.readString(first.resolve("zoo.cfg")) + "maxClientCnxns=7\n");

        run("init --add fd00::2 --aliases own.example.org");
        run("init --add 10.0.0.3");
        run("cert issue shop");
        run("cert renew zk1.example.org shop --days 400");

        X509Certificate after = CertifiedKey.read(first.resolve("server.pem")).certificate();
        assertThat(after.getSubjectAlternativeNames())
                .hasSize(4)
                .containsExactlyElementsOf(before.getSubjectAlternativeNames());
        assertThat(after.getPublicKey()).isNotEqualTo(before.getPublicKey());
        assertThat(after.getNotAfter()).isAfter(before.getNotAfter());
        assertThat(root().resolve("servers/fd00-0-0-0-0-0-0-2/zoo.cfg"))
                .content()
                .contains("\npaddock.serverId=2\n", "\nmaxClientCnxns=7\n");
        assertThat(CertifiedKey.read(root().resolve("servers/10.0.0.3/server.pem"))
                        .certificate()
                        .getSubjectAlternativeNames())
                .extracting(name -> String.valueOf(name.get(1)))
                .containsExactly("10.0.0.3", "zk.example.org", "localhost", "127.0.0.1");
        assertServerAccepts(first);
        assertFormsAgree(root().resolve("clients/shop"));
        assertKeysArePrivate();
        assertThatThrownBy(() -> run("cert issue shop")).hasMessageContaining("cert renew shop");
        assertThatThrownBy(() -> run("cert renew shop shpo")).hasMessageContaining("nothing was changed");
        assertThatThrownBy(() -> run("cert issue late --days 9999")).hasMessageContaining("outlast its CA");
        assertThat(root().resolve("clients").toFile().list()).containsOnly("operator", "prometheus", "shop");
    }

    private static void assertServerAccepts(Path server) throws Exception {
        ParsedConfig parsed = ConfigLoader.load(new String[] {server.toString()}, new Properties());
        assertThat(parsed.notices())
                .filteredOn(notice -> notice.level() == Notice.Level.WARNING)
                .isEmpty();
        assertThat(parsed.config().ensemble().members()).hasSize(3);
        TlsMaterial peers = TlsMaterial.load(parsed.config().peerTls().tls());
        peers.requireMutualTrust();
        assertThat(peers.mismatchWith("zk1.example.org")).isEmpty();
    }

    private static void assertFormsAgree(Path client) throws Exception {
        CertifiedKey key = CertifiedKey.read(client.resolve("client.pem"));
        String password =
                Files.readString(client.resolve("client.p12.password")).strip();
        KeyStore store = KeyStore.getInstance(client.resolve("client.p12").toFile(), password.toCharArray());
        assertThat(CertifiedKey.in(store, "shop", password)).isEqualTo(key).hasToString("CN=shop");
        assertThat(Files.readString(client.resolve("client.key")) + Files.readString(client.resolve("client.crt")))
                .isEqualTo(key.pem());
    }

    private void assertKeysArePrivate() throws Exception {
        Setup setup = Setup.open(root());
        for (Path file : files()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            if (!file.startsWith(root().resolve("ca"))) {
                assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
                        .doesNotContain(
                                setup.serverCa().own().keyPem(),
                                setup.clientCa().own().keyPem());
            }
        }
        assertThat(files()).noneMatch(file -> file.toString().endsWith(".jks"));
    }

    private Path root() {
        return directory.resolve("ensemble");
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private void run(String line) throws Exception {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        String command = words.removeFirst();
        words.addAll(List.of("--dir", root().toString()));
        if (command.equals("init")) {
            new InitCommand(words, "paddock", _ -> {}).run();
        } else {
            new CertCommand(words, "paddock", _ -> {}).run();
        }
    }
}
