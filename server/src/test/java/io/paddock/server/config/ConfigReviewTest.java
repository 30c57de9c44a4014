package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that cannot work are found at the start, and not by the first client. */
class ConfigReviewTest {
    private static final String PASSWORD_DIGEST = "DigestAuthenticationProvider.superDigest=super:";

    private final ConfigFixture fixture = new ConfigFixture().file("/d/myid", "1");

    @Test
    void aSuperDigestInPlainTextIsNamedWithTheCommandThatMakesOne() throws ConfigException {
        List<Notice> notices = fixture.parseMore(PASSWORD_DIGEST + "secret").notices();

        assertThat(notices)
                .singleElement()
                .satisfies(notice -> assertThat(notice.text())
                        .startsWith(
                                "conf/zoo.cfg:3: DigestAuthenticationProvider.superDigest is not a digest, so the super user is disabled")
                        .endsWith("printf %s super:PASSWORD | openssl dgst -sha1 -binary | base64")
                        .doesNotContain("secret"));
    }

    @Test
    void aSuperDigestOfAnotherAlgorithmCausesAWarning() throws ConfigException {
        String ofSha1 = PASSWORD_DIGEST + "xQJmxLMiHGwaqBvst5y6rkB6HQs=";
        String algorithm = "\nDigestAuthenticationProvider.digestAlg=SHA-256";

        assertThat(fixture.parseMore(ofSha1).notices()).isEmpty();
        assertThat(fixture.parseMore(ofSha1 + algorithm).notices())
                .singleElement()
                .satisfies(notice -> assertThat(notice.text()).contains("openssl dgst -sha256 "));
    }

    @ParameterizedTest
    @CsvSource({
        "'secureClientPort=2181\nssl.keyStore.location=/k.jks',conf/zoo.cfg:3: secureClientPort: expected a different port from conf/zoo.cfg:2: clientPort but both are 2181",
        "'admin.serverPort=2181',conf/zoo.cfg:3: admin.serverPort: expected a different port from conf/zoo.cfg:2: clientPort but both are 2181",
        "'server.1=a:2181:2\nserver.2=b:1:2',conf/zoo.cfg:3: server.1: expected a different port from conf/zoo.cfg:2: clientPort but both are 2181",
        "'server.1=a:1:2\nserver.2=A:3:2',conf/zoo.cfg:4: server.2: expected ports that server.1 does not use but found 'A:3:2'"
    })
    void twoSettingsWithTheSamePortAreRefused(String lines, String message) {
        assertThatThrownBy(() -> fixture.parseMore(lines))
                .isInstanceOf(ConfigException.class)
                .hasMessage(message);
    }

    /** Clients are served all the same. */
    @Test
    void metricsAtTheAdminPortAreNamed() throws ConfigException {
        String lines = "admin.serverPort=7000\nmetricsProvider.className=" + MetricsSettings.PROMETHEUS;

        assertThat(fixture.parseMore(lines).notices())
                .singleElement()
                .satisfies(notice ->
                        assertThat(notice.text()).contains("both use port 7000, so one of them cannot start"));
    }

    @Test
    void differentAddressesMayHaveTheSamePort() throws ConfigException {
        String lines = "clientPortAddress=10.0.0.1\nadmin.serverPort=2181\nadmin.serverAddress=127.0.0.1\n"
                + "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2";

        assertThat(fixture.parseMore(lines).config().ensemble().members()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x509", "world", "digest\nDigestAuthenticationProvider.enabled=false"})
    void anEnforcedSchemeThatNoClientCanUseIsRefused(String scheme) {
        String lines = "enforce.auth.enabled=true\nenforce.auth.schemes=" + scheme;

        assertThatThrownBy(() -> fixture.parseMore(lines))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("conf/zoo.cfg:4: enforce.auth.schemes: no client could log in");
    }

    @Test
    void enforcingDigestCausesAWarningBecauseItAdmitsAnyPassword() throws ConfigException {
        assertThat(fixture.parseMore("enforce.auth.enabled=true\nenforce.auth.schemes=digest")
                        .notices())
                .singleElement()
                .satisfies(notice -> assertThat(notice.text())
                        .startsWith("conf/zoo.cfg:4: enforce.auth.schemes lists digest, which admits any user name"));
    }

    @Test
    void saslThatIsRequiredWithoutUsersIsRefused() {
        assertThatThrownBy(() -> fixture.parseMore("sessionRequireClientSASLAuth=true"))
                .hasMessageStartingWith(
                        "conf/zoo.cfg:3: sessionRequireClientSASLAuth: no client could log in: expected")
                .hasMessageContaining("a JAAS file that names the users");
        assertThatThrownBy(() -> fixture.parseMore("enforce.auth.enabled=true\nenforce.auth.schemes=sasl"))
                .hasMessageStartingWith("conf/zoo.cfg:4: enforce.auth.schemes: no client could log in");
    }

    @ParameterizedTest
    @CsvSource({
        "'largeRequestMaxBytes=9\nlargeRequestThreshold=10',largeRequestMaxBytes is less than largeRequestThreshold",
        "'paddock.outboxBytesMax=100K',paddock.outboxBytesMax is less than jute.maxbuffer",
        "'paddock.clientBytesMax=900G',paddock.clientBytesMax is more than the heap of",
        "'connection_throttle_fill_count=0\nconnection_throttle_tokens=5','connection_throttle_fill_count is 0, so no'"
    })
    void aLimitThatShutsClientsOutIsNamed(String lines, String text) throws ConfigException {
        assertThat(fixture.parseMore(lines).notices())
                .singleElement()
                .satisfies(notice -> assertThat(notice.text()).startsWith("conf/zoo.cfg:3: " + text));
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:1:2,b:1:2,server.1 uses the address localhost",
        "a:1:2,127.0.0.1:1:2,server.2 uses the address 127.0.0.1",
        "a:1:2,0.0.0.0:1:2,server.2 uses the address 0.0.0.0",
        "0.0.0.0:1:2,b:1:2,",
        "localhost:1:2,127.0.0.1:3:4,"
    })
    void aLocalAddressAmongRemoteServersCausesAWarning(String first, String second, String textOrNull)
            throws ConfigException {
        List<String> texts = fixture.parseMore("server.1=" + first + "\nserver.2=" + second).notices().stream()
                .map(Notice::text)
                .filter(text -> text.contains(" uses the address "))
                .toList();

        assertThat(texts.isEmpty()).isEqualTo(textOrNull == null);
        assertThat(String.join("\n", texts)).contains(textOrNull == null ? "" : textOrNull);
    }

    @ParameterizedTest
    @CsvSource({
        "ssl.keyStore.location=/k.jks,no client port uses TLS; set secureClientPort",
        "ssl.quorum.keyStore.location=/k.jks,the connections between servers do not use TLS; set sslQuorum=true",
        "'enforce.auth.schemes=digest\nenforce.auth.enabled=false',clients need not authenticate; set enforce.auth.enabled=true",
        "X509AuthenticationProvider.superUser=CN=a,no client presents a certificate; set secureClientPort",
        "superUser=bob,no client can authenticate by SASL; name the users in a JAAS file",
        "ensembleAuthName=a,no provider checks the name; set authProvider.1",
        "metricsProvider.httpPort=7001,metrics have no port; set metricsProvider.className",
        "connection_throttle_fill_count=5,no connection is throttled; set connection_throttle_tokens",
        "largeRequestMaxBytes=5,no request counts as large; set largeRequestThreshold"
    })
    void aSettingThatNeedsAnotherOneCausesAWarning(String line, String reason) throws ConfigException {
        String key = line.substring(0, line.indexOf('='));

        assertThat(fixture.parseMore(line).notices())
                .singleElement()
                .satisfies(notice ->
                        assertThat(notice.text()).startsWith("conf/zoo.cfg:3: " + key + " has no effect: " + reason));
    }

    @ParameterizedTest
    @CsvSource({"tickTime=2,40", "'maxSessionTimeout=60\nminSessionTimeout=1',60"})
    void aTimeoutInSecondsIsNamed(String lines, int max) throws ConfigException {
        assertThat(fixture.parseMore(lines).notices())
                .singleElement()
                .satisfies(notice -> assertThat(notice.text())
                        .startsWith("conf/zoo.cfg:3: ")
                        .contains("is in milliseconds: sessions expire after " + max + " ms"));
    }

    @Test
    void readOnlyModeHasNoEffectWithLinearizableReads() throws ConfigException {
        assertThat(fixture.parseMore("readonlymode.enabled=true\npaddock.linearizableReads=true")
                        .notices())
                .singleElement()
                .satisfies(notice -> assertThat(notice.text())
                        .contains("readonlymode.enabled", "has no effect", "paddock.linearizableReads"));
    }
}
