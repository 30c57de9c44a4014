package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.AdminServerSettings.Encryption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where operators may ask over HTTP. */
class OperatorSettingsTest {
    private static final String PROMETHEUS =
            "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider\n";

    private final ConfigFixture fixture = new ConfigFixture();

    @ParameterizedTest
    @CsvSource({
        "'',none",
        "admin.enableServer=true,0.0.0.0:8080",
        "admin.serverPort=9000,0.0.0.0:9000",
        "admin.serverAddress=10.0.0.1,10.0.0.1:8080",
        "'admin.enableServer=false\nadmin.serverPort=9000',none",
        "admin.commandURL=/c,none"
    })
    void theAdminServerRunsOnlyIfItIsConfigured(String lines, String place) throws ConfigException {
        assertThat(server(lines).listen()).hasToString(place);
    }

    @ParameterizedTest
    @CsvSource({
        "admin.forceHttps=true,ALWAYS",
        "admin.portUnification=true,CHOSEN",
        "'admin.portUnification=true\nadmin.forceHttps=true',ALWAYS"
    })
    void theAdminServerUsesTheQuorumKeysForTls(String lines, Encryption expected) throws ConfigException {
        AdminServerSettings server = server("admin.enableServer=true\nssl.quorum.keyStore.location=/k.p12\n" + lines);

        assertThat(server.encryption()).isEqualTo(expected);
        assertThat(server.tls().keyStore().file()).hasToString("/k.p12");
        assertThat(server.tls().clientAuth()).isEqualTo(TlsSettings.ClientAuth.NONE);
    }

    @Test
    void httpsWithoutAKeyStoreIsRefused() {
        assertThatThrownBy(() -> server("admin.enableServer=true\nadmin.forceHttps=true"))
                .isInstanceOf(ConfigException.class)
                .hasMessage("conf/zoo.cfg:4: admin.forceHttps: expected ssl.quorum.keyStore.location to be set as well"
                        + " but found 'true'");
    }

    /** Else whoever has a certificate of a public authority could ask. */
    @Test
    void needClientAuthWithoutATrustStoreIsRefused() throws ConfigException {
        String lines = """
                admin.enableServer=true
                admin.forceHttps=true
                admin.needClientAuth=true
                ssl.quorum.keyStore.location=/k.p12
                """;

        assertThatThrownBy(() -> server(lines))
                .isInstanceOf(ConfigException.class)
                .hasMessage("conf/zoo.cfg:5: admin.needClientAuth: expected ssl.quorum.trustStore.location to be set as"
                        + " well but found 'true'");
        assertThat(server(lines + "ssl.quorum.trustStore.location=/t.p12").tls().clientAuth())
                .isEqualTo(TlsSettings.ClientAuth.NEED);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 5})
    void theIdleTimeoutCanBeDisabled(int timeout) throws ConfigException {
        assertThat(server("admin.idleTimeout=" + timeout).idleTimeoutMs()).isEqualTo(timeout);
    }

    @ParameterizedTest
    @CsvSource({"commands", "/", "/commands/"})
    void theCommandUrlBeginsWithASlashAndDoesNotEndWithOne(String path) throws ConfigException {
        assertThat(server("admin.commandURL=" + path).commandPath()).isEqualTo("/commands");
    }

    @Test
    void thePrometheusProviderEnablesTheMetricsPort() throws ConfigException {
        assertThat(metrics("").listen()).isEqualTo(HostPort.NONE);
        assertThat(metrics("metricsProvider.httpPort=7001").listen()).isEqualTo(HostPort.NONE);
        assertThat(metrics(PROMETHEUS).listen()).hasToString("0.0.0.0:7000");
        assertThat(metrics(PROMETHEUS + "metricsProvider.httpHost=::1\nmetricsProvider.httpPort=7001")
                        .listen())
                .hasToString("[::1]:7001");
    }

    @Test
    void anUnknownMetricsProviderIsNamed() throws ConfigException {
        assertThat(fixture.parseMore("metricsProvider.className=org.example.M").notices())
                .singleElement()
                .asString()
                .contains("conf/zoo.cfg:3: metricsProvider.className has no effect");
        assertThat(fixture.parseMore("metricsProvider.className=org.apache.zookeeper.metrics.impl.NullMetricsProvider")
                        .notices())
                .isEmpty();
    }

    private AdminServerSettings server(String lines) throws ConfigException {
        return fixture.parseMore(lines).config().admin().server();
    }

    private MetricsSettings metrics(String lines) throws ConfigException {
        return fixture.parseMore(lines).config().admin().metrics();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://zk.example.org", "zk.example.org:8080", "*example.org"})
    void httpHostsAcceptsOnlyHostNames(String host) {
        assertThatThrownBy(() -> fixture.parseMore("paddock.httpHosts=a.example.org, " + host))
                .hasMessageContaining("paddock.httpHosts: expected host names without scheme and port");
    }

    @ParameterizedTest
    @CsvSource({
        "admin.enableServer=true,admin.forceHttps=true",
        "paddock.httpApi=true,admin.forceHttps=true",
        "metricsProvider.className=" + MetricsSettings.PROMETHEUS + ",ssl.quorum.keyStore.location"
    })
    void needClientAuthStopsTheStartIfAPortCannotCheckCertificates(String port, String missing) {
        assertThatThrownBy(() -> fixture.parseMore("admin.needClientAuth=true\n" + port))
                .hasMessageStartingWith("conf/zoo.cfg:3: admin.needClientAuth: ")
                .hasMessageContaining("expected " + missing);
    }
}
