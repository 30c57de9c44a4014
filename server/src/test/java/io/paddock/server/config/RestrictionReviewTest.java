package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables, a blank separates lines, and {@code jmx.} begins one of Java's properties for JMX. */
class RestrictionReviewTest {
    private static final String METRICS = " metricsProvider.className=" + MetricsSettings.PROMETHEUS;
    private static final String TLS = " secureClientPort=2281 ssl.keyStore.location=/k.p12";
    private static final String ENSEMBLE = " server.1=h1:2888:3888 server.2=h2:2888:3888 server.3=h3:2888:3888";

    @ParameterizedTest
    @CsvSource({
        "authProvider.1=org.example.P,expected ZooKeeper's provider",
        "authProvider.1=org.apache.zookeeper.server.auth.KeyAuthenticationProvider,expected ZooKeeper's provider",
        "ssl.authProvider=own,expected x509",
        "serverCnxnFactory=org.example.Filter,expected one of ZooKeeper's own classes",
        "audit.impl.class=org.example.Audit audit.enable=true,expected one of ZooKeeper's own classes",
        "IPAuthenticationProvider.usexforwardedfor=true paddock.httpApi=true,expected false",
        "metricsProvider.ssl.need.client.auth=true" + METRICS + ",admin.needClientAuth",
        "metricsProvider.httpsPort=7443" + METRICS + ",admin.needClientAuth",
        "ssl.clientAuth=need ssl.keyStore.location=/k.p12,expected secureClientPort",
        "ssl.quorum.clientAuth=need ssl.quorum.keyStore.location=/k.p12" + ENSEMBLE + ",expected sslQuorum",
        "ssl.clientHostnameVerification=true ssl.clientAuth=none" + TLS + ",ssl.clientAuth=none",
        "ssl.clientHostnameVerification=true ssl.hostnameVerification=false" + TLS + ",ssl.hostnameVerification=false",
        "enforce.auth.schemes=digest,expected enforce.auth.enabled",
        "enforce.auth.schemes=x509 enforce.auth.enabled=true" + TLS + ",ssl.trustStore.location",
        "X509AuthenticationProvider.superUser=CN=a" + TLS + ",ssl.trustStore.location",
        "paddock.operators=x509:CN=a" + TLS + ",ssl.trustStore.location",
        "skipACL=yes paddock.operators=sasl:admin,paddock.operators",
        "quorum.auth.serverRequireSasl=true,expected quorum.auth.enableSasl",
        "quorum.auth.learnerRequireSasl=true,expected quorum.auth.enableSasl",
        "quorum.auth.serverRequiresSasl=true" + ENSEMBLE + ",did you mean quorum.auth.serverRequireSasl?",
        "ssl.quorum=true" + ENSEMBLE + ",did you mean sslQuorum?",
        "ssl.quorum.crls=true admin.enableServer=true admin.forceHttps=true ssl.quorum.keyStore.location=/k.p12,did you mean ssl.quorum.crl?",
        "admin.snapshot.enable=false,did you mean admin.snapshot.enabled?",
        "clientPortAdress=127.0.0.1,did you mean clientPortAddress?",
        "ssl.enabled.protocols=TLSv1.3" + TLS + ",did you mean ssl.enabledProtocols?",
        "audit.enabled=true,did you mean audit.enable?",
        "paddock.accessRulesFile=/rules,did you mean paddock.accessRules?",
        "paddock.firewall=on,remove it",
        "jmx.authenticate=yes jmx.port=9010,expected true or false",
        "jmx.ssl=1 jmx.port=9010,expected true or false",
        "jmx.password.file=/p jmx.authenticate=false jmx.port=9010,JMXAUTH=true",
        "jmx.ssl.need.client.auth=true jmx.ssl=false jmx.port=9010,JMXSSL=true",
        "jmx.local.only=true jmx.port=9010,host=127.0.0.1"
    })
    void aRestrictionWithoutEffectStopsTheStart(String lines, String remedy) {
        assertThatThrownBy(() -> parse(lines))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(lines.substring(0, lines.indexOf('=')).replace("jmx.", ""))
                .hasMessageContaining(remedy);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider authProvider.2=",
                "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
                "audit.impl.class=org.apache.zookeeper.audit.Slf4jAuditLogger audit.enable=true",
                "audit.impl.class=org.example.Audit",
                "IPAuthenticationProvider.usexforwardedfor=true admin.enableServer=true",
                "metricsProvider.ssl.need.client.auth=true",
                "metricsProvider.ssl.enabled=false" + METRICS,
                "admin.needClientAuth=true admin.rateLimiterIntervalInMS=1",
                "paddock.operators=x509:CN=a ssl.trustStore.location=/t.p12" + TLS,
                "fips-mode=true portUnification=true netty.server.outstandingHandshake.limit=1",
                "ssl.clientAuth=need ssl.quorum.clientAuth=need",
                "ssl.quorum.clientAuth=need ssl.quorum.keyStore.location=/k.p12 sslQuorum=false" + ENSEMBLE,
                "enforce.auth.schemes=digest enforce.auth.enabled=false",
                "quorum.auth.serverRequiresSasl=false",
                "jmx.local.only=true jmx.password.file=/p jmx.authenticate=false",
                "jmx.port=9010 jmx.password.file=/p jmx.local.only=true jmx.host=127.0.0.1"
            })
    void aSettingThatRestrictsNothingOrHoldsAnywayIsAccepted(String lines) {
        assertThatCode(() -> parse(lines)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorum.auth.serverRequiresSasl", "ssl.quorum", "ssl.quorum.crls"})
    void aMisspeltRestrictionForPeersOnlyWarnsAStandaloneServer(String name) throws ConfigException {
        assertThat(parse(name + "=true").notices())
                .singleElement()
                .asString()
                .contains(name + " is not understood", "did you mean");
    }

    @Test
    void aPropertyForPeersWithoutThePrefixStopsOnlyAServerWithPeers() throws ConfigException {
        ConfigFixture fixture = new ConfigFixture().file("/d/myid", "1").property("quorum.auth.enableSasl", "true");

        assertThat(fixture.parseMore("").notices()).singleElement().asString().contains("-Dquorum.auth.enableSasl");
        assertThatThrownBy(() -> fixture.parseMore(ENSEMBLE.replace(' ', '\n')))
                .hasMessageContaining("did you mean -Dzookeeper.quorum.auth.enableSasl?");
    }

    @Test
    void aRestrictionInASystemPropertyWithoutThePrefixStopsTheStart() {
        assertThatThrownBy(() -> new ConfigFixture()
                        .property("admin.snapshot.enabled", "false")
                        .parseMore(""))
                .hasMessageContaining("did you mean -Dzookeeper.admin.snapshot.enabled?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.crl=true",
                "ssl.quorum.ocsp=true",
                "paddock.operators=sasl:admin",
                "paddock.operators=x509:CN=a"
            })
    void aSettingForALoginThatNobodyCanUseCausesAWarning(String line) throws ConfigException {
        assertThat(parse(line).notices()).singleElement().asString().contains(line.substring(0, line.indexOf('=')));
    }

    @Test
    void theRefusalOfAMisspeltSettingDoesNotShowItsValue() {
        assertThatThrownBy(() -> parse("paddock.operator=digest:ann:HASH"))
                .hasMessageContaining("did you mean paddock.operators?")
                .hasMessageNotContaining("HASH");
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorum.auth.required", "sasl.required", "kerberos.required", "security.required"})
    void anUnknownSettingForAuthenticationCausesAWarning(String name) throws ConfigException {
        assertThat(parse(name + "=true").notices())
                .containsExactly(Notice.warning("conf/zoo.cfg:3: " + name + " is not understood and has no effect"));
    }

    private static ParsedConfig parse(String lines) throws ConfigException {
        ConfigFixture fixture = new ConfigFixture().file("/d/myid", "1");
        StringBuilder file = new StringBuilder();
        for (String line : lines.split(" ", -1)) {
            if (line.startsWith("jmx.")) {
                String[] parts =
                        line.replace("jmx.", "com.sun.management.jmxremote.").split("=", 2);
                fixture.property(parts[0], parts[1]);
            } else {
                file.append(line).append('\n');
            }
        }
        return fixture.parseMore(file.toString());
    }
}
