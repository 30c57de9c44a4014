package io.paddock.cluster.tls;

import static io.paddock.cluster.tls.Der.BOOLEAN;
import static io.paddock.cluster.tls.Der.INTEGER;
import static io.paddock.cluster.tls.Der.OCTETS;
import static io.paddock.cluster.tls.Der.SEQUENCE;
import static io.paddock.cluster.tls.Der.der;
import static io.paddock.cluster.tls.Der.objectId;
import static io.paddock.cluster.tls.Der.utcTime;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** Signs certificates and revocation lists (RFC 5280). The JDK does that only in keytool, which costs a JVM for each. */
record Issuer(X500Principal name, PrivateKey key) {
    private static final Duration VALIDITY = Duration.ofDays(2);
    private static final int SERIAL_BYTES = 8;

    private static final int VERSION = 0xa0;
    private static final int EXTENSIONS = 0xa3;
    private static final int DISTRIBUTION_POINT = 0xa0;
    private static final int FULL_NAME = 0xa0;
    private static final int DNS_NAME = 0x82;
    private static final int URI_NAME = 0x86;
    private static final int IP_ADDRESS = 0x87;

    private static final String ALTERNATIVE_NAMES = "551d11";
    private static final String BASIC_CONSTRAINTS = "551d13";
    private static final String CRL_DISTRIBUTION_POINTS = "551d1f";
    private static final String INFORMATION_ACCESS = "2b06010505070101";
    private static final String OCSP = "2b06010505073001";

    /** Returns the extension for 127.0.0.1 and localhost. */
    static byte[] forLoopback() {
        return extension(ALTERNATIVE_NAMES, der(IP_ADDRESS, new byte[] {127, 0, 0, 1}), text(DNS_NAME, "localhost"));
    }

    /** Returns the extension for a host name in a certificate without a subject, where it must be critical. */
    static byte[] onlyForHost(String host) {
        return der(
                SEQUENCE,
                objectId(ALTERNATIVE_NAMES),
                der(BOOLEAN, new byte[] {-1}),
                der(OCTETS, der(SEQUENCE, text(DNS_NAME, host))));
    }

    /** Returns the extension for a host name. */
    static byte[] forHost(String host) {
        return extension(ALTERNATIVE_NAMES, text(DNS_NAME, host));
    }

    /** Returns the extension that lets the owner sign certificates. */
    static byte[] maySign() {
        return extension(BASIC_CONSTRAINTS, der(BOOLEAN, new byte[] {-1}));
    }

    /** Returns the extension that names an OCSP responder. */
    static byte[] responderAt(String uri) {
        return extension(INFORMATION_ACCESS, der(SEQUENCE, objectId(OCSP), text(URI_NAME, uri)));
    }

    /** Returns the extension that names a revocation list. */
    static byte[] listAt(String uri) {
        return extension(
                CRL_DISTRIBUTION_POINTS, der(SEQUENCE, der(DISTRIBUTION_POINT, der(FULL_NAME, text(URI_NAME, uri)))));
    }

    private static byte[] extension(String id, byte[]... values) {
        return der(SEQUENCE, objectId(id), der(OCTETS, der(SEQUENCE, values)));
    }

    private static byte[] text(int tag, String text) {
        return der(tag, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns a certificate that is valid for two days. */
    Certificate certify(X500Principal owner, PublicKey ownersKey, List<byte[]> extensions)
            throws GeneralSecurityException {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(ownersKey.getEncoded());
        Instant start = aMinuteAgo();
        byte[] content = der(
                SEQUENCE,
                der(VERSION, der(INTEGER, new byte[] {2})),
                der(INTEGER, new BigInteger(1, Arrays.copyOf(hash, SERIAL_BYTES)).toByteArray()),
                Der.algorithm(),
                name.getEncoded(),
                der(SEQUENCE, utcTime(start), utcTime(start.plus(VALIDITY))),
                owner.getEncoded(),
                ownersKey.getEncoded(),
                der(EXTENSIONS, der(SEQUENCE, extensions.toArray(byte[][]::new))));
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(Der.signed(content, key)));
    }

    /** Returns a revocation list with one certificate. */
    byte[] revoke(X509Certificate revoked) throws GeneralSecurityException {
        Instant start = aMinuteAgo();
        byte[] entry = der(SEQUENCE, der(INTEGER, revoked.getSerialNumber().toByteArray()), utcTime(start));
        byte[] content = der(
                SEQUENCE,
                der(INTEGER, new byte[] {1}),
                Der.algorithm(),
                name.getEncoded(),
                utcTime(start),
                utcTime(start.plus(VALIDITY)),
                der(SEQUENCE, entry));
        return Der.signed(content, key);
    }

    private static Instant aMinuteAgo() {
        return Instant.now().minusSeconds(60);
    }
}
