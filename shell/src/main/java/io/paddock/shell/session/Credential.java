package io.paddock.shell.session;

import io.paddock.clients.OperatorSecret;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** A scheme and its secret, by which a session authenticates. Never prints the secret. */
public final class Credential {
    private final String scheme;
    private final Supplier<byte[]> secret;
    private final Predicate<String> recipients;

    /** Creates a credential, for example for the scheme {@code digest} with {@code user:password}. */
    public Credential(String scheme, byte[] secret) {
        this(scheme, secret.clone()::clone, servers -> true);
    }

    private Credential(String scheme, Supplier<byte[]> secret, Predicate<String> recipients) {
        this.recipients = recipients;
        this.scheme = scheme;
        this.secret = secret;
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

    /**
     * Returns a credential that follows the file of an {@link OperatorSecret}, whose password changes. It keeps the last
     * one while the file has none. Other credentials stay as they are.
     */
    public Credential following(Path file) {
        return following(file, OperatorSecret::credentialIn);
    }

    /** Does the same with a function that takes the credential from each new text of the file, or rejects that text. */
    Credential following(Path file, Function<String, Optional<String>> credentialIn) {
        if (!isOperatorSecret() || !Files.isRegularFile(file)) {
            return this;
        }
        AtomicReference<byte[]> last = new AtomicReference<>(secret());
        Supplier<byte[]> current = () -> {
            textOf(file)
                    .flatMap(credentialIn)
                    .ifPresent(login -> last.set(parse(login).secret()));
            return Objects.requireNonNull(last.get()).clone();
        };
        return new Credential(scheme, current, recipients);
    }

    private static Optional<String> textOf(Path file) {
        try {
            return Optional.of(LocalOperator.read(file));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    boolean isOperatorSecret() {
        return scheme.equals("digest")
                && new String(secret(), StandardCharsets.UTF_8).startsWith(OperatorSecret.NAME + ":");
    }

    boolean isFor(String servers) {
        return recipients.test(servers);
    }

    String scheme() {
        return scheme;
    }

    byte[] secret() {
        return secret.get();
    }

    /** Returns the id that the server derives from it. Only known for the scheme digest. */
    public Optional<Id> id() {
        String text = new String(secret(), StandardCharsets.UTF_8);
        if (!scheme.equals("digest") || isOperatorSecret()) {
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
