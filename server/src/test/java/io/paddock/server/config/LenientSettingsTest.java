package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A line that ZooKeeper ignores never silently widens access or moves data, and a refusal protects something. */
class LenientSettingsTest {
    private final ConfigFixture fixture = new ConfigFixture();

    @ParameterizedTest
    @CsvSource({
        "zookeeper.skipACL=yes,takes effect as 'yes'",
        "zookeeper.dataLogDir=/log,takes effect as '/log'",
        "allowSaslFailedClients=true # for now,takes effect as 'true'",
        "clientPortAddress=,takes effect as '0.0.0.0'",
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
    @ValueSource(strings = {"sessionRequireClientSASLAuth=yes", "audit.enable=1", "admin.enableServer=no"})
    void aRestrictionThatZooKeeperMisreadsIsRefused(String line) {
        assertThatThrownBy(() -> fixture.parseMore(line)).hasMessageContaining("expected true or false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"datalogdir=/other", "zookeeper.dataDir=/other"})
    void anIgnoredLineDoesNotHideZooKeepersFilesFromAFirstStart(String line) throws ConfigException {
        fixture.file("/d/version-2", "");

        assertThatThrownBy(() -> fixture.parseMore(line)).hasMessageContaining("files in /d would be left out");
        assertThat(fixture.file("/other/raft", "")
                        .parseMore(line)
                        .config()
                        .storage()
                        .dataLogDir())
                .hasToString("/other");
    }

    @Test
    void aPropertyForClientsIsNoMember() throws ConfigException {
        ParsedConfig parsed =
                fixture.property("zookeeper.server.principal", "zk/h").parseMore("");

        assertThat(parsed.config().ensemble().members()).isEmpty();
    }
}
