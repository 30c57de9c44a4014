package io.paddock.server.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.paddock.server.config.TlsSettings;
import io.paddock.server.security.tls.TlsMaterial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** The encryption of client connections. Thread-safe. */
public final class ClientTls {

    private final Supplier<TlsMaterial> current;
    private final Executor handshakes;
    private volatile Made made;

    /**
     * The keys, and the context created from them. After a change of the keys, clients cannot resume earlier TLS
     * sessions.
     */
    private record Made(TlsMaterial material, SslContext context) {

        static Made of(TlsMaterial material) throws IOException {
            TlsSettings settings = material.settings();
            SslContext context = SslContextBuilder.forServer(material.key())
                    .sslProvider(SslProvider.JDK)
                    .trustManager(material.trust())
                    .clientAuth(clientAuth(settings.clientAuth()))
                    .protocols(settings.protocols())
                    .ciphers(settings.ciphers().isEmpty() ? null : settings.ciphers())
                    .build();
            return new Made(material, context);
        }
    }

    /**
     * Always uses the current keys for new connections.
     *
     * @param handshakes runs handshakes that check revocation or look up a host name, which may take long
     * @throws IOException if the keys do not match the settings
     */
    public ClientTls(Supplier<TlsMaterial> current, Executor handshakes) throws IOException {
        this.handshakes = handshakes;
        this.current = current;
        this.made = Made.of(current.get());
    }

    private static ClientAuth clientAuth(TlsSettings.ClientAuth wanted) {
        return switch (wanted) {
            case NEED -> ClientAuth.REQUIRE;
            case WANT -> ClientAuth.OPTIONAL;
            case NONE -> ClientAuth.NONE;
        };
    }

    /** Returns the handler for a connection. */
    ChannelHandler newHandler(Channel channel) {
        TlsMaterial material = current.get();
        if (material.settings().revocation() != TlsSettings.Revocation.UNASKED
                || material.settings().verifiesClientHost()) {
            // A context for this connection only: a resumed TLS session would skip the check whether the certificate
            // was revoked, or is for the client's host.
            InetSocketAddress client = (InetSocketAddress) channel.remoteAddress();
            return make(material)
                    .context()
                    .newHandler(channel.alloc(), client.getAddress().getHostAddress(), client.getPort(), handshakes);
        }
        Made last = made;
        if (!last.material().equals(material)) {
            last = make(material);
            made = last;
        }
        return last.context().newHandler(channel.alloc());
    }

    private static Made make(TlsMaterial material) {
        try {
            return Made.of(material);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot set up TLS with the reloaded keys", e);
        }
    }
}
