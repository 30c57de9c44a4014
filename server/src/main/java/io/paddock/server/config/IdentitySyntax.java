package io.paddock.server.config;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.AclFixup;
import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.acl.Permission;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/** The identities with which an operator names clients in a configuration. */
public final class IdentitySyntax {
    /** The schemes that name a client. */
    public static final List<String> SCHEMES = List.of(AclScheme.DIGEST, AclScheme.SASL, AclScheme.X509, AclScheme.IP);

    static final String BLANKS = ",;\\s\\h";

    private static final Pattern WORD = Pattern.compile("[^" + BLANKS + "]+");

    private IdentitySyntax() {}

    /** Returns the identity as a client would have it, or nothing if no client can. */
    public static Optional<Identity> parse(String scheme, String id, String digestAlgorithm) {
        Acl acl = AclFixup.fixUp(List.of(new AclEntry(Permission.ALL, scheme, id)), List.of());
        if (acl.isEmpty() || id.isEmpty()) {
            return Optional.empty();
        }
        boolean isLegal = switch (scheme) {
            case AclScheme.DIGEST -> AuthSettings.isDigest(id.substring(id.indexOf(':') + 1), digestAlgorithm);
            case AclScheme.SASL -> WORD.matcher(id).matches();
            default -> true;
        };
        return isLegal
                ? Optional.of(
                        new Identity(scheme, scheme.equals(AclScheme.X509) ? new X500Principal(id).getName() : id))
                : Optional.empty();
    }

    /** Returns an example for a message. */
    public static String formOf(String scheme) {
        return switch (scheme) {
            case AclScheme.DIGEST -> "digest:USER:HASH, with the base64 digest of USER:PASSWORD as in an ACL";
            case AclScheme.SASL -> "sasl:NAME";
            case AclScheme.X509 -> "x509:CN=NAME,O=ORGANISATION";
            default -> "ip:10.0.0.7 or ip:10.0.0.0/24";
        };
    }
}
