package io.paddock.server.tool.setup;

import io.paddock.server.config.ConfigException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** A CA that signs the certificates of servers, or those of clients. */
record CertificateAuthority(CertifiedKey own, Keytool keytool) {
    private static final int OWN_DAYS = 20 * 365;
    private static final int ID_LENGTH = 8;

    /** Its name has a random part, so that a trust store or a browser can tell the CAs of two ensembles apart. */
    static CertificateAuthority create(String kind, Keytool keytool)
            throws IOException, GeneralSecurityException, InterruptedException {
        String subject =
                "CN=Paddock " + kind + " CA " + UUID.randomUUID().toString().substring(0, ID_LENGTH);
        List<String> extensions = List.of("BC:critical=ca:true,pathlen:0", "KU:critical=keyCertSign,cRLSign");
        return new CertificateAuthority(keytool.generate(subject, OWN_DAYS, extensions, Optional.empty()), keytool);
    }

    /** Returns a certificate with which its holder can connect, but never pose as a server. */
    CertifiedKey issueForClient(String subject, int days)
            throws IOException, GeneralSecurityException, InterruptedException, ConfigException {
        return issue(subject, days, List.of("EKU=clientAuth"));
    }

    /** Returns a certificate for both directions, because servers connect to each other. */
    CertifiedKey issueForServer(String subject, List<Host> hosts, int days)
            throws IOException, GeneralSecurityException, InterruptedException, ConfigException {
        String names = hosts.stream().map(Host::alternativeName).distinct().collect(Collectors.joining(","));
        return issue(subject, days, List.of("EKU=serverAuth,clientAuth", "SAN=" + names));
    }

    /** Returns a new key, whose certificate has the subject and the hosts of an earlier one. */
    CertifiedKey renew(X509Certificate earlier, int days)
            throws IOException, GeneralSecurityException, InterruptedException, ConfigException {
        List<Host> hosts = Host.namedBy(earlier);
        String subject = earlier.getSubjectX500Principal().getName();
        return hosts.isEmpty() ? issueForClient(subject, days) : issueForServer(subject, hosts, days);
    }

    private CertifiedKey issue(String subject, int days, List<String> purposes)
            throws IOException, GeneralSecurityException, InterruptedException, ConfigException {
        long daysLeft = Duration.between(
                        Instant.now(), own.certificate().getNotAfter().toInstant())
                .toDays();
        if (days > daysLeft) {
            throw new ConfigException("The certificate would outlast its CA, which ends on " + own.lastDay()
                    + (daysLeft > 0 ? ": add --days " + daysLeft + " or less." : "."));
        }
        List<String> extensions = new ArrayList<>(List.of("BC:critical=ca:false", "KU:critical=digitalSignature"));
        extensions.addAll(purposes);
        return keytool.generate(subject, days, extensions, Optional.of(own));
    }
}
