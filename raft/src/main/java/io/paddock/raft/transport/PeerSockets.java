package io.paddock.raft.transport;

import io.paddock.raft.AuthenticationExchange;
import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.PeerTls;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Creates sockets between servers, without encryption or with TLS. Immutable.
 *
 * @param bindHost the address to listen on, empty for all
 * @param tls empty for no encryption
 * @param proof how the servers authenticate in addition to that
 */
public record PeerSockets(String bindHost, Optional<PeerTls> tls, PeerAuthentication proof) {

    private static final int BACKLOG = 50;
    /** Shorter than the limit of the accepting side, because requests for votes wait for the connection. */
    private static final int PROOF_MS = 3_000;
    /** A server that has just started with little CPU time needs seconds for TLS. Another attempt would add to its load. */
    private static final int HANDSHAKE_MS = 5_000;

    ServerSocket listen(int port) throws IOException {
        InetAddress address = bindHost.isEmpty() ? null : InetAddress.getByName(bindHost);
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(address, port), BACKLOG);
        return socket;
    }

    /**
     * Accepts the next connection of a socket from {@link #listen}. The TLS handshake takes place at the first read or
     * write. If the port {@link #acceptsBoth}, the connection is in plain text until {@link #encrypt}.
     */
    Socket accept(ServerSocket listener) throws IOException {
        Socket accepted = listener.accept();
        if (tls.isEmpty() || acceptsBoth()) {
            return accepted;
        }
        try {
            return encrypt(accepted, InputStream.nullInputStream());
        } catch (IOException | RuntimeException | OutOfMemoryError failed) {
            accepted.close();
            throw failed;
        }
    }

    /** Returns whether the connecting server chooses between TLS and plain text. */
    boolean acceptsBoth() {
        return tls.filter(PeerTls::acceptsPlainText).isPresent();
    }

    /**
     * Adds TLS with the current keys to an accepted connection.
     *
     * @param consumed what was already read from it
     */
    Socket encrypt(Socket accepted, InputStream consumed) throws IOException {
        PeerTls settings = tls.orElseThrow();
        SSLSocket secure = (SSLSocket) settings.context().getSocketFactory().createSocket(accepted, consumed, true);
        SSLParameters parameters = restricted(secure.getSSLParameters());
        switch (settings.clientAuth()) {
            case NEED -> parameters.setNeedClientAuth(true);
            case WANT -> parameters.setWantClientAuth(true);
            case NONE -> parameters.setWantClientAuth(false);
        }
        secure.setSSLParameters(parameters);
        return secure;
    }

    /**
     * Connects, including the TLS handshake and the authentication of this server. Refuses a certificate for another
     * host, unless the trust manager accepts any host.
     */
    Socket connect(InetSocketAddress address, int timeoutMs) throws IOException {
        if (!proof.isOffered()) {
            return connectUnproven(address, timeoutMs);
        }
        // Obtaining a Kerberos ticket may take long, and the other server would not wait for it.
        AuthenticationExchange exchange = AuthenticationExchange.connecting(proof, address.getHostString());
        byte[] opening = exchange.opening();
        Socket socket = connectUnproven(address, timeoutMs);
        try {
            socket.getOutputStream().write(opening);
            new AuthenticationStream(socket, socket.getInputStream(), PROOF_MS).conduct(exchange);
            return socket;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    private Socket connectUnproven(InetSocketAddress address, int timeoutMs) throws IOException {
        Socket socket = tls.filter(PeerTls::connectsWithTls).isEmpty()
                ? new Socket()
                : tls.orElseThrow().context().getSocketFactory().createSocket();
        try {
            socket.connect(address, timeoutMs);
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            if (socket instanceof SSLSocket secure) {
                SSLParameters parameters = restricted(secure.getSSLParameters());
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                secure.setSSLParameters(parameters);
                secure.setSoTimeout(HANDSHAKE_MS);
                secure.startHandshake();
            }
            return socket;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    /**
     * Returns whether the host refuses the connection because nobody listens on the port. False if somebody does, or if
     * there is no reply.
     */
    static boolean isRefused(InetSocketAddress address, int timeoutMs) {
        try (Socket socket = new Socket()) {
            socket.connect(address, timeoutMs);
            return false;
        } catch (ConnectException refused) {
            return true;
        } catch (IOException unheard) {
            return false;
        }
    }

    private SSLParameters restricted(SSLParameters parameters) {
        List<String> protocols = tls.orElseThrow().protocols();
        List<String> ciphers = tls.orElseThrow().ciphers();
        if (!protocols.isEmpty()) {
            parameters.setProtocols(protocols.toArray(String[]::new));
        }
        if (!ciphers.isEmpty()) {
            parameters.setCipherSuites(ciphers.toArray(String[]::new));
        }
        return parameters;
    }
}
