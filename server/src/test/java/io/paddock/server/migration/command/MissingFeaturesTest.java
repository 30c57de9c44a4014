package io.paddock.server.migration.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.ConfigFixture;
import io.paddock.server.config.Notice;
import io.paddock.server.config.ZooKeeperVersion;
import io.paddock.server.migration.command.MigrationCheck.Level;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code migrate check} names each missing feature: by a finding, or by a warning or an error of the parser. */
class MissingFeaturesTest {

    @ParameterizedTest
    @CsvSource({
        "oraclePath=/o, 1",
        "observerMasterPort=2191, 1",
        "leaderServes=no, 1",
        "leaderServes=yes, 0",
        "netty.server.outstandingHandshake.limit=10, 1",
        "netty.server.outstandingHandshake.limit=-1, 0",
        "multiRead.maxOps=10, 1",
        "multiRead.maxResponseBytes=0, 0"
    })
    void anIgnoredFeatureIsNamedIfItIsOn(String line, int findings) {
        assertThat(of("3.9.7", line).inSettings())
                .filteredOn(finding -> finding.level() == Level.CHANGES)
                .hasSize(findings)
                .allMatch(finding -> finding.text().contains(line));
    }

    @ParameterizedTest
    @CsvSource({"localSessionsEnabled, true", "metricsProvider.className, a.B"})
    void theParserWarnsOfTheOtherIgnoredFeatures(String name, String value) throws ConfigException {
        assertThat(new ConfigFixture().parseMore(name + "=" + value).notices())
                .anyMatch(notice ->
                        notice.level() == Notice.Level.WARNING && notice.text().contains(name));
    }

    @ParameterizedTest
    @CsvSource({
        "server.255=a:1:2, server id 255 is not between 0 and 254",
        "server.1=a:1:2|b:1:2, several addresses",
        "authProvider.1=org.apache.zookeeper.server.auth.KeyAuthenticationProvider, authProvider.1",
        "ssl.authProvider=own, ssl.authProvider",
        "ssl.context.supplier.class=a.B, ssl.context.supplier.class",
        "serverCnxnFactory=a.B, serverCnxnFactory"
    })
    void aRejectedFeatureIsNamedWithItsLine(String line, String message) {
        assertThatThrownBy(() ->
                        new ConfigFixture().parseMore(line + "\nsecureClientPort=2281\nssl.keyStore.location=/k.jks"))
                .hasMessageContainingAll("zoo.cfg:3", message);
    }

    @ParameterizedTest
    @CsvSource({"3.9.5, '', false", "3.9.6, '', true", "3.10.0, fips-mode=false, false"})
    void passwordsThatOnlyPaddockWouldAcceptAreReported(String version, String line, boolean isReported) {
        assertThat(of(version, line).blockedPasswords().isPresent()).isEqualTo(isReported);
    }

    private static MissingFeatures of(String version, String file) {
        return new MissingFeatures(new SettingsComparison.Source(
                file, Map.of(), ZooKeeperVersion.in(version).orElseThrow(), String::equals));
    }
}
