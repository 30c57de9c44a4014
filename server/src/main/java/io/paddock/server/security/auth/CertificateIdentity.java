package io.paddock.server.security.auth;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * The scheme x509. The TLS handshake has verified the client's certificate, whose subject becomes the client's
 * identity, in the format of RFC 2253. The super user's certificate also proves the scheme super (ZooKeeper 3.9.5).
 * Immutable.
 *
 * @param superUser the subject with all permissions
 */
public record CertificateIdentity(Optional<String> superUser) {

    /**
     * Returns the identities of the owner of this certificate. RFC 5280 allows an empty subject next to alternative
     * names. Such a certificate gives no identity, because all its holders would share that one.
     */
    public List<Identity> identities(X509Certificate certificate) {
        String name = certificate.getSubjectX500Principal().getName();
        if (name.isEmpty()) {
            return List.of();
        }
        Identity owner = new Identity(AclScheme.X509, name);
        return superUser.equals(Optional.of(name))
                ? List.of(new Identity(AclScheme.SUPER, name), owner)
                : List.of(owner);
    }
}
