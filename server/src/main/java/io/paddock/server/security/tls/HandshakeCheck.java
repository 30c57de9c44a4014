package io.paddock.server.security.tls;

import io.paddock.server.config.TlsSettings;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;

/**
 * A handshake in memory between this server and a client that accepts everything Java supports. It fails if the key,
 * the protocols and the cipher suites do not fit together, so that no client could connect.
 */
final class HandshakeCheck {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int STEPS_MAX = 1_000;

    /** Trusts this server, because some clients accept certificates that Java refuses. The handshake never leaves the process. */
    private static final class AnyCertificate extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    private final SSLEngine client;
    private final SSLEngine server;
    private final ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
    private final ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
    private final ByteBuffer data = ByteBuffer.allocate(BUFFER_BYTES);

    private HandshakeCheck(SSLEngine client, SSLEngine server) {
        this.client = client;
        this.server = server;
    }

    /**
     * Makes the handshake.
     *
     * @param key this server's key
     * @throws SSLException with Java's reason if no client can connect
     */
    static void run(X509KeyManager key, TlsSettings settings) throws SSLException, GeneralSecurityException {
        shake(key, settings, contextThatTrusts(new AnyCertificate()).createSSLEngine());
    }

    /** Returns Java's reason if a client that trusts this server's certificate would refuse it for this host. */
    static Optional<String> mismatch(X509KeyManager key, TlsSettings settings, String host)
            throws IOException, GeneralSecurityException {
        SSLEngine trusting = contextThatTrusts(new AnyCertificate()).createSSLEngine();
        shake(key, settings, trusting);
        KeyStore own = KeyStore.getInstance(KeyStore.getDefaultType());
        own.load(null, null);
        own.setCertificateEntry("own", trusting.getSession().getPeerCertificates()[0]);
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(own);
        SSLEngine checking = contextThatTrusts(factory.getTrustManagers()).createSSLEngine(host, -1);
        SSLParameters parameters = checking.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        checking.setSSLParameters(parameters);
        try {
            shake(key, settings, checking);
            return Optional.empty();
        } catch (SSLHandshakeException refused) {
            return Optional.of(refused.getMessage());
        }
    }

    /** Makes a handshake in which both sides have this key and this trust store. */
    static void betweenPeers(X509KeyManager key, TrustManager trust, TlsSettings settings)
            throws SSLException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {key}, new TrustManager[] {trust}, null);
        SSLEngine server = context.createSSLEngine();
        if (settings.needsCertificate()) {
            server.setNeedClientAuth(true);
        } else {
            server.setWantClientAuth(settings.clientAuth() == TlsSettings.ClientAuth.WANT);
        }
        connect(server, settings, context.createSSLEngine());
    }

    private static SSLContext contextThatTrusts(TrustManager... trust) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust, null);
        return context;
    }

    private static void shake(X509KeyManager key, TlsSettings settings, SSLEngine client)
            throws SSLException, GeneralSecurityException {
        SSLContext ofServer = SSLContext.getInstance("TLS");
        ofServer.init(new KeyManager[] {key}, null, null);
        connect(ofServer.createSSLEngine(), settings, client);
    }

    private static void connect(SSLEngine server, TlsSettings settings, SSLEngine client) throws SSLException {
        server.setUseClientMode(false);
        server.setEnabledProtocols(settings.protocols().toArray(new String[0]));
        if (!settings.ciphers().isEmpty()) {
            server.setEnabledCipherSuites(settings.ciphers().toArray(new String[0]));
        }
        client.setUseClientMode(true);
        client.setEnabledProtocols(client.getSupportedProtocols());
        client.setEnabledCipherSuites(client.getSupportedCipherSuites());
        new HandshakeCheck(client, server).finish();
    }

    private void finish() throws SSLException {
        client.beginHandshake();
        server.beginHandshake();
        for (int i = 0; i < STEPS_MAX; i++) {
            if (isDone(client) && isDone(server)) {
                return;
            }
            step(client, toClient, toServer);
            step(server, toServer, toClient);
        }
        throw new SSLException("the trial handshake did not complete");
    }

    private static boolean isDone(SSLEngine engine) {
        return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    private void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> engine.getDelegatedTask().run();
            case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
            case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                in.flip();
                engine.unwrap(in, data);
                in.compact();
            }
            case FINISHED, NOT_HANDSHAKING -> {
                // The other side still works.
            }
        }
    }
}
