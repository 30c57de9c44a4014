package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A line that ZooKeeper ignores never widens access or changes a directory, and a refusal protects something. */
class LenientSettingsTest {
    private final ConfigFixture fixture = new ConfigFixture();

    @ParameterizedTest
    @CsvSource({
        "superUsers=bob,has no effect",
        "maxCnxns=99999999999,uses 0",
        "jute.maxbuffer=4M,uses 1048575",
        "jute.maxbuffer=1073741824,uses 134217728",
        "connection_throttle_decrease_ratio=2,uses 0.0",
        "extendedTypesEnabled=yes,uses false",
        "sessionRequireClientSASLAuth=no,uses false",
        "admin.commandURL=/c/,uses /c",
        "ssl.keyStore.passwordPath=/none,no connection uses this setting"
    })
    void theServerStartsWithAWarning(String line, String warning) throws ConfigException {
        assertThat(fixture.parseMore(line).notices())
                .singleElement()
                .asString()
                .contains("WARNING", "conf/zoo.cfg:3", warning);
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper.skipACL=yes,skipACL=yes",
        "allowSaslFailedClients=true # for now,allowSaslFailedClients=true",
        "clientPortAddress=,clientPortAddress=0.0.0.0",
        "superuser=bob,superUser=bob",
        "zookeeper.4lw.commands.whitelist=*,4lw.commands.whitelist=*"
    })
    void aSpellingThatWidensAccessIsRefusedWithTheLineThatMeansIt(String line, String exact) throws ConfigException {
        assertThatThrownBy(() -> fixture.parseMore(line))
                .hasMessageStartingWith("conf/zoo.cfg:3")
                .hasMessageEndingWith(exact);
        assertThat(fixture.parseMore(exact).notices())
                .noneMatch(notice -> notice.text().contains("ZooKeeper reads"));
    }

    @Test
    void anEmptyAddressOpensNoAdminPort() throws ConfigException {
        assertThat(fixture.parseMore("admin.serverAddress=\nadmin.serverPort=")
                        .config()
                        .admin()
                        .server()
                        .listen()
                        .isNone())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/missing.p12"})
    void javasTrustStoreCountsOnlyIfItExists(String store) throws ConfigException {
        String lines = "secureClientPort=2281\nssl.keyStore.location=/k.p12\nX509AuthenticationProvider.superUser=CN=a";

        assertThatThrownBy(() ->
                        fixture.property("javax.net.ssl.trustStore", store).parseMore(lines))
                .hasMessageContaining("every public authority");
        fixture.file("/ca.p12", "").property("javax.net.ssl.trustStore", "/ca.p12");
        assertThat(fixture.parseMore(lines).config().auth().hasJavaTrustStore()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sessionRequireClientSASLAuth=yes", "audit.enable=1", "admin.enableServer=no"})
    void aRestrictionThatZooKeeperMisreadsIsRefused(String line) {
        assertThatThrownBy(() -> fixture.parseMore(line)).hasMessageContaining("expected true or false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"datalogdir=/other", "zookeeper.dataDir=/other"})
    void aLineThatZooKeeperIgnoresChangesNoDirectory(String line) throws ConfigException {
        assertThatThrownBy(() -> fixture.parseMore(line)).hasMessageContaining("changes a directory");
        assertThat(fixture.parseMore(line.replace("/other", "/d"))
                        .config()
                        .storage()
                        .dataLogDir())
                .hasToString("/d");
    }

    @Test
    void aPropertyForClientsIsNoMember() throws ConfigException {
        ParsedConfig parsed =
                fixture.property("zookeeper.server.principal", "zk/h").parseMore("");

        assertThat(parsed.config().ensemble().members()).isEmpty();
    }
}
