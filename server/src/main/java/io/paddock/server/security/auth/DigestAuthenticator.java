package io.paddock.server.security.auth;

import io.paddock.acl.AclScheme;
import io.paddock.acl.DigestIds;
import io.paddock.acl.Identity;
import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * The scheme digest: {@code user:password} proves {@code user:base64(hash)}. There is no list of users, so it never
 * fails (ZooKeeper 3.9.5). The super user's id also proves the scheme super.
 */
public final class DigestAuthenticator implements Authenticator {

    private final String superId;
    private final String algorithm;

    /**
     * @param superId the super user's {@code user:base64(hash)}, or empty
     *
     * @param algorithm the JDK's name of the hash algorithm
     */
    public DigestAuthenticator(String superId, String algorithm) {
        this.superId = superId;
        this.algorithm = algorithm;
    }

    @Override
    public String scheme() {
        return AclScheme.DIGEST;
    }

    @Override
    public Proof prove(Bytes credentials, String address) {
        if (credentials.isNull()) {
            return Proof.FAILED;
        }
        String text = new String(credentials.array(), StandardCharsets.UTF_8);
        Identity user = new Identity(AclScheme.DIGEST, DigestIds.idOf(text, algorithm));
        return user.id().equals(superId) ? Proof.of(new Identity(AclScheme.SUPER, ""), user) : Proof.of(user);
    }
}
