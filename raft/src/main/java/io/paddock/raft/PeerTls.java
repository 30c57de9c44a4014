package io.paddock.raft;

import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;

/**
 * The settings for mutual TLS between servers.
 *
 * @param keys returns the current keys for a new connection
 * @param protocols the allowed versions, such as TLSv1.3
 * @param ciphers the allowed cipher suites; empty for the JVM's defaults
 */
public record PeerTls(Supplier<Keys> keys, List<String> protocols, List<String> ciphers) {

    /**
     * The key and the trusted certificates.
     *
     * @param key this server's key
     * @param trust decides which certificates are trusted
     */
    public record Keys(X509KeyManager key, X509TrustManager trust) {}

    public PeerTls {
        Objects.requireNonNull(keys);
        protocols = List.copyOf(protocols);
        ciphers = List.copyOf(ciphers);
    }

    /** Returns the keys and trusted certificates for a connection, as the JVM's sockets need them. */
    public SSLContext context() {
        Keys now = keys.get();
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {now.key()}, new TrustManager[] {now.trust()}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return "PeerTls" + protocols + ciphers;
    }
}
