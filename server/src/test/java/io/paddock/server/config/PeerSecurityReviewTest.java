package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the settings, a blank separates lines. */
class PeerSecurityReviewTest {
    private static final String MEMBERS = " server.1=h1:1:2 server.2=h2:1:2 server.3=h3:1:2";
    private static final String LOCAL = " server.1=127.0.0.1:1:2 server.2=127.0.0.1:3:4 server.3=127.0.0.1:5:6";
    private static final String STORES = " ssl.quorum.keyStore.location=/k.p12 ssl.quorum.trustStore.location=/t.p12";
    private static final String TLS = " sslQuorum=true" + STORES;
    private static final String SASL_OFFERED = " quorum.auth.enableSasl=true quorum.auth.learnerRequireSasl=true";
    private static final String SASL = SASL_OFFERED + " quorum.auth.serverRequireSasl=true";

    @ParameterizedTest
    @CsvSource({
        "'',false",
        LOCAL + ",false",
        LOCAL + " quorumListenOnAllIPs=true,true",
        LOCAL + TLS + " ssl.quorum.clientAuth=none,true",
        MEMBERS + ",true",
        MEMBERS + SASL_OFFERED + ",true",
        MEMBERS + SASL + ",false",
        MEMBERS + STORES + " portUnification=true ssl.quorum.clientAuth=need,true",
        MEMBERS + TLS + ",false",
        MEMBERS + TLS + " portUnification=true,true",
        MEMBERS + TLS + " ssl.quorum.clientAuth=want,true",
        MEMBERS + TLS + SASL + " ssl.quorum.clientAuth=none portUnification=true,false"
    })
    void aServerWarnsIfNothingAuthenticatesItsPeers(String lines, boolean warns) throws ConfigException {
        assertThat(parse(lines).notices())
                .filteredOn(notice -> notice.text().startsWith("nothing authenticates"))
                .hasSize(warns ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({
        TLS + SASL + " portUnification=true,portUnification lets other servers connect in plain text",
        "portUnification=true,portUnification has no effect",
        "ssl.quorum.clientHostnameVerification=true,clientHostnameVerification has no effect",
        "ssl.clientHostnameVerification=true,clientHostnameVerification has no effect"
    })
    void aSettingThatProtectsLessThanItSeemsCausesAWarning(String lines, String text) throws ConfigException {
        assertThat(parse(lines + MEMBERS).notices())
                .anyMatch(notice ->
                        notice.level() == Notice.Level.WARNING && notice.text().contains(text));
    }

    @ParameterizedTest
    @CsvSource({
        "'',true",
        "fips-mode=true,true",
        "fips-mode=false,true",
        "ssl.quorum.clientHostnameVerification=false,false",
        "ssl.quorum.clientHostnameVerification=true,true",
        "ssl.quorum.hostnameVerification=false,false",
        "ssl.quorum.clientAuth=none,false"
    })
    void aServerChecksTheHostOfAConnectingServerUnlessASettingPreventsThat(String lines, boolean checks)
            throws ConfigException {
        assertThat(parse(lines + TLS + MEMBERS).config().peerTls().tls().verifiesClientHost())
                .isEqualTo(checks);
    }

    @ParameterizedTest
    @CsvSource({
        "paddock.httpApi=true,true",
        "paddock.httpApi=true paddock.httpTrustsClients=false,false",
        "paddock.httpApi=true ssl.clientAuth=none,false",
        "admin.enableServer=true,false",
        "admin.enableServer=true paddock.httpTrustsClients=true,true"
    })
    void theHttpPortsTrustTheClientsWithTheApiOrOnRequest(String lines, boolean trusts) throws ConfigException {
        AdminSettings admin = parse(lines + " admin.forceHttps=true admin.needClientAuth=true paddock.metrics=true"
                        + " secureClientPort=2281 ssl.keyStore.location=/k.pem ssl.trustStore.location=/clients.pem"
                        + TLS + MEMBERS)
                .config()
                .admin();

        assertThat(admin.metrics().tls()).isEqualTo(admin.server().tls());
        assertThat(admin.server().tls().acceptedLike())
                .filteredOn(like -> like.trustStore().file().endsWith("clients.pem"))
                .hasSize(trusts ? 1 : 0);
    }

    @Test
    void theHttpPortsNeverTrustThePublicCasForClients() {
        assertThatThrownBy(() -> parse("admin.enableServer=true admin.forceHttps=true admin.needClientAuth=true"
                        + " paddock.httpTrustsClients=true" + TLS + MEMBERS))
                .hasMessageContaining("expected ssl.trustStore.location to be set as well");
    }

    @Test
    void theHostCheckBetweenServersDoesNotApplyToTheAdminPort() throws ConfigException {
        ServerConfig config = parse("ssl.quorum.clientHostnameVerification=true admin.enableServer=true"
                        + " admin.forceHttps=true admin.needClientAuth=true" + TLS + MEMBERS)
                .config();

        assertThat(config.peerTls().tls().verifiesClientHost()).isTrue();
        assertThat(config.admin().server().tls().verifiesClientHost()).isFalse();
    }

    private static ParsedConfig parse(String lines) throws ConfigException {
        return new ConfigFixture().file("/d/myid", "1").parseMore(lines.replace(' ', '\n'));
    }
}
