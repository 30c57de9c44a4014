package io.paddock.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.KeyStoreSettings;
import io.paddock.server.config.TlsSettings;
import io.paddock.server.config.TlsSettings.Revocation;
import io.paddock.server.process.LogRecorder;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.security.cert.PKIXRevocationChecker.Option;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TlsMaterialTest {

    @AfterEach
    void resetTheRevocationProperty() {
        Security.setProperty(TlsMaterial.ONLY_END_ENTITIES, "false");
    }

    /** The store was made by {@code openssl pkcs12 -export -nokeys}. */
    @Test
    void aTrustStoreWithoutATrustedCertificateIsRefusedWithTheRemedy() {
        TlsSettings settings = new TlsSettings(
                store("identity.pem", KeyStoreSettings.Type.PEM),
                store("trust-by-openssl.p12", KeyStoreSettings.Type.PKCS12),
                List.of("TLSv1.3"),
                List.of(),
                TlsSettings.ClientAuth.NEED,
                true,
                TlsSettings.ClientHost.ANY,
                false,
                Revocation.UNASKED,
                List.of());

        assertThatThrownBy(() -> TlsMaterial.load(settings))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("trust-by-openssl.p12 holds no certificate that Java trusts")
                .hasMessageContaining("keytool -importcert");
    }

    @Test
    void anExpiredCertificateIsAWarning() throws IOException {
        KeyStoreSettings expired = store("expired.pem", KeyStoreSettings.Type.PEM);
        TlsSettings settings = new TlsSettings(
                expired,
                expired,
                List.of("TLSv1.3"),
                List.of(),
                TlsSettings.ClientAuth.NEED,
                true,
                TlsSettings.ClientHost.ANY,
                false,
                Revocation.UNASKED,
                List.of());

        try (LogRecorder log = LogRecorder.of(TlsMaterial.class)) {
            TlsMaterial.load(settings);

            assertThat(log.texts())
                    .singleElement()
                    .satisfies(text -> assertThat(text)
                            .contains("will refuse the certificate of CN=expired in ")
                            .contains("expired.pem, which is valid from 2020-01-01T00:00:00Z to 2021-01-01T00:00:00Z"));
        }
    }

    private static KeyStoreSettings store(String name, KeyStoreSettings.Type type) {
        String password = type.equals(KeyStoreSettings.Type.PEM) ? "" : "changeit";
        return new KeyStoreSettings(
                Path.of("src/test/resources/io/paddock/server/security/tls", name), password, Path.of(""), type);
    }

    @Test
    void revocationChecksFollowJavasSettingForEndEntities() {
        assertThat(TlsMaterial.options(Revocation.RESPONDER)).isEmpty();

        Security.setProperty(TlsMaterial.ONLY_END_ENTITIES, "true");

        assertThat(TlsMaterial.options(Revocation.RESPONDER)).containsExactly(Option.ONLY_END_ENTITY);
        assertThat(TlsMaterial.options(Revocation.LISTS))
                .containsExactlyInAnyOrder(Option.PREFER_CRLS, Option.NO_FALLBACK, Option.ONLY_END_ENTITY);
    }
}
