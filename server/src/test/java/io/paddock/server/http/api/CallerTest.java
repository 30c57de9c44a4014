package io.paddock.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.Identity;
import io.paddock.server.http.transport.HttpRequest;
import io.paddock.server.security.auth.CertificateIdentity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CallerTest {

    private static final CertificateIdentity CERTIFICATES = new CertificateIdentity(Optional.empty());

    @Test
    void aCertificateIsSufficientAndProvesItsSubject() throws Exception {
        X509Certificate certificate = certificate();

        Caller caller = Caller.of(request(Optional.of(certificate), ""), CERTIFICATES);

        assertThat(caller.proven())
                .containsExactly(new Identity(
                        "x509", certificate.getSubjectX500Principal().getName()));
        assertThatThrownBy(() -> Caller.of(request(Optional.empty(), ""), CERTIFICATES))
                .isInstanceOf(Failure.class);
        assertThatThrownBy(() -> Caller.of(request(Optional.of(certificate), "Bearer x"), CERTIFICATES))
                .isInstanceOf(Failure.class);
    }

    private static X509Certificate certificate() throws IOException, CertificateException {
        Path file = Path.of("src/test/resources/io/paddock/server/security/tls/identity.pem");
        String text = Files.readString(file);
        try (InputStream pem = new ByteArrayInputStream(
                text.substring(text.indexOf("-----BEGIN CERTIFICATE")).getBytes(StandardCharsets.US_ASCII))) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
        }
    }

    private static HttpRequest request(Optional<X509Certificate> certificate, String authorization) {
        return new HttpRequest(
                "GET",
                "/",
                Map.of(),
                Map.of("authorization", authorization),
                new byte[0],
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
                true,
                certificate);
    }
}
