package io.paddock.server.security.auth;

import io.paddock.acl.AclScheme;
import io.paddock.server.config.AuthSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.config.TlsSettings;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.security.rules.AccessControl;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The authentication of clients that follows from the configuration. */
public final class AccessPolicyFactory {

    private AccessPolicyFactory() {}

    /**
     * How clients authenticate. Reads the JAAS configuration of this Java, and logs in to Kerberos if it is configured.
     *
     * @param statistics counts clients that name an ensemble
     * @throws IOException if that or the access rules cannot be read, or if clients must use SASL and it is not configured
     */
    public static AccessPolicy policy(ServerConfig config, ServerStatistics statistics) throws IOException {
        AuthSettings auth = config.auth();
        Optional<SaslPolicy> sasl = SaslPolicy.read(auth);
        if (sasl.isEmpty() && auth.enforcedSchemes().equals(List.of(AclScheme.SASL))) {
            throw new IOException("clients must authenticate by SASL, but there is no JAAS section "
                    + auth.saslContext() + " with their names: set -Djava.security.auth.login.config");
        }
        return new AccessPolicy(
                authenticators(auth, statistics),
                sasl,
                auth.allowsFailedSasl(),
                new CertificateIdentity(auth.x509SuperUser()),
                Set.copyOf(auth.enforcedSchemes()),
                new AccessControl(
                        config, AccessPolicy::isPrivileged, () -> statistics.count(Counter.ACCESS_RULE_DENIALS)));
    }

    private static Map<String, Authenticator> authenticators(AuthSettings auth, ServerStatistics statistics) {
        Map<String, Authenticator> authenticators = new TreeMap<>();
        authenticators.put(AclScheme.IP, new IpAuthenticator());
        if (auth.digestEnabled()) {
            authenticators.put(AclScheme.DIGEST, new DigestAuthenticator(auth.superDigest(), auth.digestAlgorithm()));
        }
        if (auth.providedSchemes().contains(EnsembleAuthenticator.SCHEME)) {
            authenticators.put(
                    EnsembleAuthenticator.SCHEME, new EnsembleAuthenticator(auth.ensembleNames(), statistics));
        }
        return authenticators;
    }

    /**
     * The schemes that an ACL may name. ZooKeeper 3.9.5 needs an {@code authProvider.*} line for
     * sasl, and that or a {@code secureClientPort} for x509. Here, users in a JAAS file or TLS on any port are enough.
     */
    public static Set<String> aclSchemes(ServerConfig config, AccessPolicy policy) {
        Set<String> schemes = new TreeSet<>(config.auth().providedSchemes());
        schemes.remove(EnsembleAuthenticator.SCHEME);
        schemes.add(AclScheme.WORLD);
        schemes.add(AclScheme.AUTH);
        schemes.add(AclScheme.IP);
        if (config.auth().digestEnabled()) {
            schemes.add(AclScheme.DIGEST);
        }
        if (policy.sasl().isPresent()) {
            schemes.add(AclScheme.SASL);
        }
        if (!config.clientPort().tls().isNone()) {
            schemes.add(AclScheme.X509);
        }
        return schemes;
    }

    /**
     * Returns those of the {@link #aclSchemes} with which a client can authenticate. A provider without users or
     * certificates only makes ACLs valid.
     */
    public static Set<String> usableSchemes(ServerConfig config, Set<String> aclSchemes) throws IOException {
        Set<String> schemes = new TreeSet<>(aclSchemes);
        if (clientSection(config.auth()).isEmpty()) {
            schemes.remove(AclScheme.SASL);
        }
        if (config.clientPort().tls().clientAuth() == TlsSettings.ClientAuth.NONE) {
            schemes.remove(AclScheme.X509);
        }
        if (!config.auth().digestEnabled()) {
            schemes.remove(AclScheme.DIGEST);
        }
        return schemes;
    }

    /** Returns whether the JAAS file lets clients authenticate by DIGEST-MD5. */
    public static boolean acceptsSaslPasswords(AuthSettings auth) throws IOException {
        Optional<JaasFile> jaas = clientSection(auth);
        return jaas.isPresent() && jaas.get().method() == JaasFile.Method.DIGEST;
    }

    private static Optional<JaasFile> clientSection(AuthSettings auth) throws IOException {
        return SaslPolicy.configuration(auth.saslContext(), auth.jaasFile()).filter(JaasFile::hasSection);
    }
}
