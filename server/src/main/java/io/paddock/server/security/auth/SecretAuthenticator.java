package io.paddock.server.security.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.clients.OperatorSecret;
import io.paddock.tree.Bytes;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/** Recognizes the {@link OperatorSecret} among digest credentials. Each start has its own, so a copy of a data directory has none that works. */
public final class SecretAuthenticator implements Authenticator {

    /** Names the client in logs. Neither the secret nor its hash becomes an identity, because the Raft log has those. */
    static final Identity HOLDER = new Identity("local", OperatorSecret.NAME);

    private static final int SECRET_BYTES = 32;

    private final String login;
    private final Optional<Authenticator> users;

    /** @param users verifies all other credentials, unless the scheme is switched off */
    SecretAuthenticator(String login, Optional<Authenticator> users) {
        this.login = login;
        this.users = users;
    }

    /** Returns {@code user:password} with a random password. */
    public static String newLogin() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return OperatorSecret.NAME + ":" + HexFormat.of().formatHex(secret);
    }

    @Override
    public String scheme() {
        return AclScheme.DIGEST;
    }

    @Override
    public Proof prove(Bytes credentials, String address) {
        if (!credentials.isNull() && MessageDigest.isEqual(login.getBytes(UTF_8), credentials.array())) {
            return Proof.of(new Identity(AclScheme.SUPER, ""), HOLDER);
        }
        return users.map(digest -> digest.prove(credentials, address)).orElse(Proof.FAILED);
    }
}
