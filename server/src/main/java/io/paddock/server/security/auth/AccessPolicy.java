package io.paddock.server.security.auth;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.clients.OperatorSecret;
import io.paddock.server.security.rules.AccessControl;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * How clients can authenticate, and which authentication they need. Immutable.
 *
 * @param authenticators the authenticators by scheme
 * @param sasl the settings for SASL, if it is on
 * @param keepsFailedSasl whether a client may continue unauthenticated after a failure of SASL
 * @param certificates returns the identities of a client's certificate
 * @param enforcedSchemes clients must authenticate by one of these schemes before their first request; empty if they
 *     need not
 * @param rules the subtrees that each identity may use
 */
public record AccessPolicy(
        Map<String, Authenticator> authenticators,
        Optional<SaslPolicy> sasl,
        boolean keepsFailedSasl,
        CertificateIdentity certificates,
        Set<String> enforcedSchemes,
        AccessControl rules) {

    /**
     * The identity that every client gets if ACLs are off ({@code skipACL}). The state machine does not know that
     * setting, so that all replicas decide alike. Clients never see this identity.
     */
    public static final Identity UNCHECKED = new Identity(AclScheme.SUPER, "skipACL");

    /** The identity of a client that has proven that it can read the data directory. It gives no permission on a znode. */
    public static final Identity DATA_READER = new Identity("local", OperatorSecret.READER);

    /** Copies its arguments. */
    public AccessPolicy {
        authenticators = Map.copyOf(authenticators);
        enforcedSchemes = new TreeSet<>(enforcedSchemes);
    }

    /** Returns whether an identity is that of a super user. With skipACL, every client has one that only passes ACLs. */
    public static boolean isSuper(Identity identity) {
        return identity.scheme().equals(AclScheme.SUPER) && !identity.equals(UNCHECKED);
    }

    /** Returns whether no access rule restricts the client of an identity. */
    public static boolean isPrivileged(Identity identity) {
        return isSuper(identity) || identity.equals(DATA_READER);
    }

    /** Returns a copy that also accepts these logins. */
    public AccessPolicy withSecret(OperatorLogins logins) {
        Map<String, Authenticator> all = new HashMap<>(authenticators);
        all.put(
                AclScheme.DIGEST,
                new SecretAuthenticator(logins, Optional.ofNullable(authenticators.get(AclScheme.DIGEST))));
        return new AccessPolicy(all, sasl, keepsFailedSasl, certificates, enforcedSchemes, rules);
    }

    /** Returns the argument of {@link #withSecret}. */
    public Optional<OperatorLogins> operatorLogins() {
        return authenticators.get(AclScheme.DIGEST) instanceof SecretAuthenticator secret
                ? Optional.of(secret.logins())
                : Optional.empty();
    }

    /** Returns whether a client with these identities may send requests. */
    public boolean suffices(List<Identity> identities) {
        return enforcedSchemes.isEmpty()
                || identities.contains(SecretAuthenticator.HOLDER)
                || identities.stream().anyMatch(identity -> enforcedSchemes.contains(identity.scheme()));
    }

    /** Returns whether authentication by SASL is enforced, for which ZooKeeper 3.9.5 has its own error. */
    public boolean enforcesSasl() {
        return enforcedSchemes.contains(AclScheme.SASL);
    }
}
