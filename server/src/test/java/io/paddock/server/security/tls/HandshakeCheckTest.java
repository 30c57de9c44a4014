package io.paddock.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.KeyStoreSettings;
import io.paddock.server.config.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key in the file is one for elliptic curves. */
class HandshakeCheckTest {

    @ParameterizedTest
    @CsvSource({
        "TLSv1.3, TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
        "TLSv1.2, TLS_AES_128_GCM_SHA256",
        "TLSv1.2, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
        "TLSv1.1, ",
    })
    void settingsWithWhichNoClientCouldConnectAreRefused(String protocol, String cipher) {
        List<String> ciphers = cipher == null ? List.of() : List.of(cipher);

        assertThatThrownBy(() -> TlsMaterial.load(settings(List.of(protocol), ciphers)))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("no client could connect with the key in ")
                .hasMessageContaining("identity.pem, the TLS protocols [" + protocol + "] and the cipher suites ");
    }

    @ParameterizedTest
    @CsvSource({
        "TLSv1.3, ",
        "TLSv1.2, ",
        "TLSv1.3, TLS_AES_128_GCM_SHA256",
        "TLSv1.2, TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
    })
    void settingsWithWhichClientsCanConnectAreAccepted(String protocol, String cipher) throws IOException {
        List<String> ciphers = cipher == null ? List.of() : List.of(cipher);

        TlsMaterial material = TlsMaterial.load(settings(List.of(protocol), ciphers));

        assertThat(material.key().getServerAliases("EC", null)).hasSize(1);
    }

    @Test
    void oneMatchingCipherSuiteIsEnough() throws IOException {
        TlsSettings settings = settings(
                List.of("TLSv1.3", "TLSv1.2"),
                List.of("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"));

        assertThat(TlsMaterial.load(settings).settings()).isEqualTo(settings);
    }

    @Test
    void aCertificateMatchesOnlyTheHostsThatItNames() throws IOException {
        TlsMaterial material = TlsMaterial.load(settings(List.of("TLSv1.3"), List.of()));

        assertThat(material.mismatchWith("zk1.example.org")).isEmpty();
        assertThat(material.mismatchWith("zk2.example.org").orElseThrow()).contains("zk2.example.org");
        assertThat(material.mismatchWith("127.0.0.1").orElseThrow()).contains("127.0.0.1");
    }

    /** Java finds no such name for the loopback address, as if the name server had failed. */
    @Test
    void theKnownNameOfAnAddressNeedsNoReverseLookUp() throws IOException {
        TlsMaterial material = TlsMaterial.load(settings(List.of("TLSv1.3"), List.of()));
        X509Certificate certificate = material.trust().getAcceptedIssuers()[0];
        InetAddress address = InetAddress.getLoopbackAddress();
        ClientHostTrust trust = new ClientHostTrust(
                material.trust(), TlsSettings.ClientHost.ADDRESS_OR_NAME, any -> List.of("zk2.example.org"));
        ClientHostTrust strict = new ClientHostTrust(
                material.trust(), TlsSettings.ClientHost.ADDRESS, any -> List.of("zk1.example.org"));

        assertThatCode(() -> trust.knowing(any -> List.of("zk1.example.org")).checkHost(certificate, address))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> trust.checkHost(certificate, address)).isInstanceOf(CertificateException.class);
        assertThatThrownBy(() -> strict.checkHost(certificate, address)).isInstanceOf(CertificateException.class);
    }

    private static TlsSettings settings(List<String> protocols, List<String> ciphers) {
        KeyStoreSettings store = new KeyStoreSettings(
                Path.of("src/test/resources/io/paddock/server/security/tls/identity.pem"),
                "",
                Path.of(""),
                KeyStoreSettings.Type.PEM);
        return new TlsSettings(
                store,
                store,
                protocols,
                ciphers,
                TlsSettings.ClientAuth.NEED,
                true,
                TlsSettings.ClientHost.ANY,
                false,
                TlsSettings.Revocation.UNASKED,
                List.of());
    }
}
