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
 * The settings for TLS between servers.
 *
 * @param keys returns the current keys for a new connection
 * @param protocols the allowed versions, such as TLSv1.3
 * @param ciphers the allowed cipher suites; empty for the JVM's defaults
 * @param mode which connections use TLS
 * @param clientAuth whether a server that connects with TLS must present a certificate
 */
public record PeerTls(
        Supplier<Keys> keys, List<String> protocols, List<String> ciphers, Mode mode, ClientAuth clientAuth) {

    /** The steps from plain text to TLS. Servers that are one step apart can connect to each other. */
    public enum Mode {
        /** This server connects in plain text, and accepts both. */
        ACCEPTED,
        /** It connects with TLS, and accepts both. */
        PREFERRED,
        /** It connects with TLS, and accepts nothing else. */
        REQUIRED
    }

    /** Whether the connecting server must, may or cannot present a certificate. */
    public enum ClientAuth {
        NEED,
        WANT,
        NONE
    }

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

    /** Returns whether the connections that this server opens use TLS. */
    public boolean connectsWithTls() {
        return mode != Mode.ACCEPTED;
    }

    /** Returns whether other servers may connect without TLS. */
    public boolean acceptsPlainText() {
        return mode != Mode.REQUIRED;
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
