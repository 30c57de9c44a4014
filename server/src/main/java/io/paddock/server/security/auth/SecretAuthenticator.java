package io.paddock.server.security.auth;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.clients.OperatorSecret;
import io.paddock.tree.Bytes;
import java.util.Optional;

/** Recognizes the {@link OperatorSecret} and its proofs among digest credentials. */
final class SecretAuthenticator implements Authenticator {

    /** Names the client in logs. Neither the secret nor its hash becomes an identity, because the Raft log has those. */
    static final Identity HOLDER = new Identity("local", OperatorSecret.NAME);

    private final OperatorLogins logins;
    private final Optional<Authenticator> users;

    /** @param users verifies all other credentials, unless the scheme is switched off */
    SecretAuthenticator(OperatorLogins logins, Optional<Authenticator> users) {
        this.logins = logins;
        this.users = users;
    }

    OperatorLogins logins() {
        return logins;
    }

    @Override
    public String scheme() {
        return AclScheme.DIGEST;
    }

    @Override
    public Proof prove(Bytes credentials, String address) {
        if (logins.lasting(credentials).isPresent()) {
            return Proof.of(new Identity(AclScheme.SUPER, ""), HOLDER);
        }
        if (logins.isProof(credentials, address)) {
            return Proof.of(AccessPolicy.DATA_READER);
        }
        return users.map(digest -> digest.prove(credentials, address)).orElse(Proof.FAILED);
    }
}
