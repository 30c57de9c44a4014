package io.paddock.server.security.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.X509KeyManager;

/** Finds the host names for which a server's certificates were issued. */
final class CertificateNames {

    private static final List<String> KEY_TYPES = List.of("RSA", "RSASSA-PSS", "EC", "EdDSA", "DSA");
    static final int DNS_NAME = 2;
    static final int IP_ADDRESS = 7;
    private static final Pattern COMMON_NAME = Pattern.compile("(?:^|,)CN=((?:\\*\\.)?[\\w.-]+)(?=,|$)");

    private CertificateNames() {}

    /** Returns the common names and alternative DNS names, which may begin with {@code *.}. */
    static Stream<String> of(X509KeyManager keys) {
        return chains(keys)
                .map(chain -> chain[0])
                .flatMap(own -> Stream.concat(commonNames(own), alternativeNames(own, DNS_NAME)));
    }

    /** Returns each certificate of the server, followed by those of its issuers. */
    static Stream<X509Certificate[]> chains(X509KeyManager keys) {
        return KEY_TYPES.stream()
                .map(type -> keys.getServerAliases(type, null))
                .filter(Objects::nonNull)
                .flatMap(Arrays::stream)
                .map(keys::getCertificateChain);
    }

    private static Stream<String> commonNames(X509Certificate certificate) {
        return COMMON_NAME
                .matcher(certificate.getSubjectX500Principal().getName())
                .results()
                .map(name -> name.group(1));
    }

    static Stream<String> alternativeNames(X509Certificate certificate, int type) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.get(0).equals(type))
                    .map(name -> name.get(1).toString());
        } catch (CertificateParsingException malformed) {
            // No client would accept these names either.
            return Stream.empty();
        }
    }
}
