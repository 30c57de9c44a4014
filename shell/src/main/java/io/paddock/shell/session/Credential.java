package io.paddock.shell.session;

import io.paddock.clients.OperatorSecret;
import io.paddock.shell.outcome.ShellFailure;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** A scheme and its secret, by which a session authenticates. Never prints the secret. */
public final class Credential {
    private final String scheme;
    private final byte[] secret;
    private final Predicate<String> recipients;

    /** Creates a credential, for example for the scheme {@code digest} with {@code user:password}. */
    public Credential(String scheme, byte[] secret) {
        this(scheme, secret, servers -> true);
    }

    private Credential(String scheme, byte[] secret, Predicate<String> recipients) {
        this.recipients = recipients;
        this.scheme = scheme;
        this.secret = secret.clone();
    }

    /** Parses {@code scheme:secret}, such as {@code digest:user:password}. The error does not contain the text. */
    public static Credential parse(String text) {
        int colon = text.indexOf(':');
        if (colon <= 0) {
            throw ShellFailure.usage("A credential must have the form scheme:secret, for example digest:user:password");
        }
        return new Credential(
                text.substring(0, colon), text.substring(colon + 1).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a copy that is sent only to the connect strings that pass a test. */
    Credential onlyFor(Predicate<String> servers) {
        return new Credential(scheme, secret, servers);
    }

    boolean isFor(String servers) {
        return recipients.test(servers);
    }

    String scheme() {
        return scheme;
    }

    byte[] secret() {
        return secret.clone();
    }

    /** Returns the id that the server derives from it. Only known for the scheme digest. */
    public Optional<Id> id() {
        String text = new String(secret, StandardCharsets.UTF_8);
        if (!scheme.equals("digest") || text.startsWith(OperatorSecret.NAME + ":")) {
            return Optional.empty();
        }
        try {

            return Optional.of(new Id(scheme, DigestAuthenticationProvider.generateDigest(text)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("expected the digest algorithm of ZooKeeper in the JDK", e);
        }
    }

    /** Returns only the scheme. */
    @Override
    public String toString() {
        return scheme + ":***";
    }
}
