package io.paddock.server.security.tls;

import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.security.auth.x500.X500Principal;

/**
 * The hosts for which a certificate is valid (RFC 2818, section 3.1).
 *
 * @param addresses IP addresses, as Java prints them
 * @param names DNS names, in which one {@code *} stands for any part of a label
 */
record CertifiedHosts(List<String> addresses, List<String> names) {

    /** As in ZooKeeper 3.9.5, the common name counts only if no alternative name is a host. */
    static CertifiedHosts of(X509Certificate certificate) throws CertificateException {
        List<String> addresses = CertificateNames.alternativeNames(certificate, CertificateNames.IP_ADDRESS)
                .toList();
        List<String> names = CertificateNames.alternativeNames(certificate, CertificateNames.DNS_NAME)
                .toList();
        return addresses.isEmpty() && names.isEmpty()
                ? ofSubject(certificate.getSubjectX500Principal())
                : new CertifiedHosts(addresses, names);
    }

    /** Takes the most specific common name, which is the last one in the parsed list. */
    static CertifiedHosts ofSubject(X500Principal subject) throws CertificateException {
        try {
            List<String> common = new LdapName(subject.getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> part.getValue().toString())
                            .reduce((general, specific) -> specific)
                            .stream()
                            .toList();
            return new CertifiedHosts(common, common);
        } catch (InvalidNameException e) {
            throw new CertificateException("cannot read the subject " + subject, e);
        }
    }

    boolean hasAddress(InetAddress address) {
        String withoutScope = address.getHostAddress().replaceFirst("%.*", "");
        return addresses.contains(withoutScope);
    }

    boolean hasName(String host) {
        return names.stream().anyMatch(name -> matches(name, host));
    }

    private static boolean matches(String name, String host) {
        List<String> parts = Stream.of(name.split("\\*", 2)).map(Pattern::quote).toList();
        return Pattern.compile(String.join("[^.]*", parts), Pattern.CASE_INSENSITIVE)
                .matcher(host)
                .matches();
    }

    @Override
    public String toString() {
        return Stream.concat(addresses.stream(), names.stream())
                .distinct()
                .toList()
                .toString();
    }
}
