package io.paddock.server.security.auth;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The scheme x509. The TLS handshake has verified the client's certificate, whose subject becomes the client's
 * identity, in the format of RFC 2253. The super user's certificate also proves the scheme super (ZooKeeper 3.9.5).
 * Immutable.
 *
 * @param superUser the subject with all permissions, or empty
 */
public record CertificateIdentity(String superUser) {

    /** Returns the identities of the owner of this certificate. */
    public List<Identity> identities(X509Certificate certificate) {
        String name = certificate.getSubjectX500Principal().getName();
        Identity owner = new Identity(AclScheme.X509, name);
        return name.equals(superUser) ? List.of(new Identity(AclScheme.SUPER, name), owner) : List.of(owner);
    }
}
