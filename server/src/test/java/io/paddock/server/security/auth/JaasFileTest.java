package io.paddock.server.security.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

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
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A JAAS file names the same users however it was typed and saved: each variant differs from the sample in one way. */
class JaasFileTest {
    private static final long SEED = Long.getLong("paddock.seed", 1);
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
            "comments after values", SAMPLE.replace("secret\"\n", "secret\" // Bob's\n"),
            "Kafka's module",
                    SAMPLE.replace(DigestUsers.LOGIN_MODULE, "org.apache.kafka.common.security.plain.PlainLoginModule"),
            "no quotes", SAMPLE.replace("\"bobsecret\"", "bobsecret"));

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

    @Test
    void everyMixtureOfSavingsNamesTheSameUsers() {
        Random random = new Random(SEED);
        for (int i = 0; i < 100; i++) {
            String text = SavedText.pick(random, SAMPLE, SAMPLE.substring(SAMPLE.indexOf("Server")));

            assertAll("seed " + SEED, () -> checkUsers(SavedText.random(text, random)));
        }
    }

    @Test
    void anInvisibleCharacterIsAnErrorOrChangesNothing() throws ConfigException {
        Random random = new Random(SEED);
        for (int i = 0; i < 200; i++) {
            try {
                checkUsers(SavedText.pasted(SAMPLE, random));
            } catch (IOException refused) {
                assertThat(refused.getMessage())
                        .as("seed %d", SEED)
                        .containsAnyOf("the invisible character U+", "blanks must be plain ones");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"bobsecret\"|\u201cbobsecret\u201d|the typographic quote U+201C at the option user_bob",
                "\"bobsecret\"|'bobsecret'|straight double quotes",
                "//|#|comments begin with //",
                "user_bob|User_bob|User_bob, which ZooKeeper ignores",
                "user_bob|user-bob|user-bob, which ZooKeeper ignores",
                "Server {|server {|name it Server"
            })
    void whatZooKeeperMisreadsOrRejectsStopsTheStart(String right, String wrong, String cause) {
        byte[] file = SAMPLE.replace(right, wrong).getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> SaslPolicy.read(settings(file)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(cause);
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
