package io.paddock.server.security.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.AuthSettings;
import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigFixture;
import io.paddock.server.config.SavedText;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.LogRecorder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A JAAS file names the same users however it was typed and saved: each variant differs from the sample in one way. */
class JaasFileTest {
    private static final String PROPERTY = "java.security.auth.login.config";
    private static final String SAMPLE = """
            // Users of this ensemble
            Server {
                org.apache.zookeeper.server.auth.DigestLoginModule required
                user_super="admin  secret"
                user_bob="bobsecret";
            };
            """;
    private static final Map<String, String> TYPED = Map.of(
            "indented by non-breaking spaces", SAMPLE.replace("    ", "\u00a0\u00a0"),
            "typographic quotes", SAMPLE.replace("=\"", "=\u201c").replace('"', '\u201d'),
            "a shell's comments", SAMPLE.replace("//", "#"),
            "a shell's comments with old Macs' line ends",
                    SAMPLE.replace("//", "#")
                            .replace("    user_bob", "# Bob's\n    user_bob")
                            .replace('\n', '\r'),
            "Kafka's module",
                    SAMPLE.replace(DigestUsers.LOGIN_MODULE, "org.apache.kafka.common.security.plain.PlainLoginModule"),
            "single quotes", SAMPLE.replace('"', '\''));

    @TempDir
    private Path folder;

    @AfterEach
    void forgetTheFile() {
        System.clearProperty(PROPERTY);
        Configuration.setConfiguration(null);
    }

    static Stream<String> savings() {
        return SavedText.variants("").keySet().stream();
    }

    static Stream<String> typings() {
        return TYPED.keySet().stream().sorted();
    }

    @ParameterizedTest
    @MethodSource("savings")
    void theUsersAreTheSameHoweverTheFileWasSaved(String saving) throws IOException, ConfigException {
        checkUsers(SavedText.variants(SAMPLE).get(saving));
    }

    @ParameterizedTest
    @MethodSource("typings")
    void theUsersAreTheSameHoweverTheFileWasTyped(String typing) throws IOException, ConfigException {
        checkUsers(TYPED.get(typing).getBytes(StandardCharsets.UTF_8));
    }

    private void checkUsers(byte[] file) throws IOException, ConfigException {
        SaslPolicy policy = SaslPolicy.read(settings(file)).orElseThrow();

        assertThat(policy.mechanism()).isEqualTo(new DigestUsers(Map.of("bob", "bobsecret", "super", "admin  secret")));
    }

    @Test
    void aMissingSemicolonIsNamedWithItsLine() {
        byte[] file = SAMPLE.replace("\"bobsecret\";", "\"bobsecret\"").getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> SaslPolicy.read(settings(file)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("jaas.conf cannot be read")
                .hasMessageContaining("Line 6")
                .hasMessageEndingWith("a semicolon ends each module with its options, and each section");
    }

    @Test
    void anOptionWithoutEffectIsNamed() throws IOException, ConfigException {
        byte[] file = SAMPLE.replace("user_bob", "usr_bob").getBytes(StandardCharsets.UTF_8);

        try (LogRecorder log = LogRecorder.of(SaslPolicy.class)) {
            SaslPolicy.read(settings(file));

            assertThat(log.texts())
                    .containsExactly(
                            "the JAAS section Server has the option usr_bob, which has no effect: users are options"
                                    + " user_NAME=\"PASSWORD\"");
        }
    }

    @Test
    void usersThatZooKeeperIgnoresStopTheStart() {
        String file = SAMPLE.replace("user_bob", "User_bob")
                .replace("user_super", "user-super")
                .replace("Server {", "server {");

        assertThatThrownBy(() -> SaslPolicy.read(settings(file.getBytes(StandardCharsets.UTF_8))))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("name it Server", "User_bob, which ZooKeeper ignores", "user-super, which");
    }

    @Test
    void aProviderWithoutUsersOrCertificatesAuthenticatesNobody() throws IOException, ConfigException {
        ServerConfig config = new ConfigFixture().parseMore("").config();

        assertThat(AccessPolicyFactory.usableSchemes(config, Set.of("sasl", "x509", "digest")))
                .containsExactly("digest");
    }

    @Test
    void missingUsersAreNamed() throws ConfigException {
        AuthSettings settings = settings("superUser=eve\nSASLAuthenticationProvider.superPassword=x");

        assertThat(new DigestUsers(Map.of()).mistakes(settings))
                .singleElement()
                .asString()
                .startsWith("names no users");
        assertThat(new DigestUsers(Map.of("bob", "x")).mistakes(settings))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("has no user eve, which superUser names"),
                        second -> assertThat(second).startsWith("has no user super"));
        assertThat(new DigestUsers(Map.of("eve", "x", "super", "x")).mistakes(settings))
                .isEmpty();
    }

    @Test
    void textInQuotesStaysUnchanged() {
        String text = "Server { a.B required user_x=\"\u201c# //\u00a0\\\"\" user_y='\"#' ; }; // \u201cz\u201d\n";

        assertThat(JaasText.usual(text)).isEqualTo(text);
    }

    private AuthSettings settings(byte[] file) throws IOException, ConfigException {
        Path jaas = Files.write(folder.resolve("jaas.conf"), file);
        // Java would remember the first file that it reads.
        Configuration.setConfiguration(null);
        System.setProperty(PROPERTY, jaas.toString());
        return settings("");
    }

    private static AuthSettings settings(String lines) throws ConfigException {
        return new ConfigFixture()
                .property(PROPERTY, System.getProperty(PROPERTY, ""))
                .parseMore(lines)
                .config()
                .auth();
    }
}
