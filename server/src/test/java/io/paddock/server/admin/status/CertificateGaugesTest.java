package io.paddock.server.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigLoader;
import io.paddock.server.ensemble.protocol.Stat;
import io.paddock.server.security.tls.KeyFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.Properties;
import org.junit.jupiter.api.Test;

final class CertificateGaugesTest {
    @Test
    void theGaugesHaveTheRemainingAndTheWholeValidity() throws Exception {
        Properties settings = new Properties();
        settings.setProperty("zookeeper.secureClientPort", "2281");
        settings.setProperty(
                "zookeeper.ssl.keyStore.location", "src/test/resources/io/paddock/server/security/tls/expired.pem");
        settings.setProperty(
                "zookeeper.ssl.trustStore.location", settings.getProperty("zookeeper.ssl.keyStore.location"));
        KeyFiles keys = new KeyFiles();
        keys.load(
                ConfigLoader.load(new String[0], settings).config().clientPort().tls());

        assertThat(LiveStatus.certificateGauges(keys, Instant.parse("2020-12-31T23:59:00Z")))
                .containsEntry(Stat.CERTIFICATE_LEFT_SECONDS, 60L)
                .containsEntry(
                        Stat.CERTIFICATE_LIFETIME_SECONDS, Duration.ofDays(366).toSeconds());
    }
}
