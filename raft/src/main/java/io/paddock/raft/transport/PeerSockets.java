package io.paddock.raft.transport;

import io.paddock.raft.PeerProof;
import io.paddock.raft.ProofExchange;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Creates sockets between servers, without encryption or with mutual TLS. Immutable.
 *
 * @param bindHost the address to listen on, empty for all
 * @param tls returns the current keys for each connection; empty for no encryption
 * @param protocols the allowed versions of TLS, empty for the JVM's defaults
 * @param ciphers the allowed cipher suites, empty for the JVM's defaults
 * @param proof how the servers authenticate in addition to that
 */
public record PeerSockets(
        String bindHost,
        Optional<Supplier<SSLContext>> tls,
        List<String> protocols,
        List<String> ciphers,
        PeerProof proof) {

    private static final int BACKLOG = 50;
    /** Shorter than the limit of the accepting side, because requests for votes wait for the connection. */
    private static final int PROOF_MS = 3_000;
    /** A server that has just started with little CPU time needs seconds for TLS. Another attempt would add to its load. */
    private static final int HANDSHAKE_MS = 5_000;

    public PeerSockets {
        protocols = List.copyOf(protocols);
        ciphers = List.copyOf(ciphers);
    }

    ServerSocket listen(int port) throws IOException {
        InetAddress address = bindHost.isEmpty() ? null : InetAddress.getByName(bindHost);
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(address, port), BACKLOG);
        return socket;
    }

    /**
     * Accepts the next connection of a socket from {@link #listen}. The TLS handshake takes place at the first read or
     * write.
     */
    Socket accept(ServerSocket listener) throws IOException {
        Socket accepted = listener.accept();
        if (tls.isEmpty()) {
            return accepted;
        }
        try {
            // Nothing was read from the connection yet.
            SSLSocket secure = (SSLSocket) tls.get().get().getSocketFactory().createSocket(accepted, null, true);
            secure.setSSLParameters(restricted(secure.getSSLParameters()));
            return secure;
        } catch (IOException | RuntimeException | OutOfMemoryError failed) {
            accepted.close();
            throw failed;
        }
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
        ProofExchange exchange = ProofExchange.connecting(proof, address.getHostString());
        byte[] opening = exchange.opening();
        Socket socket = connectUnproven(address, timeoutMs);
        try {
            socket.getOutputStream().write(opening);
            new ProofStream(socket, socket.getInputStream(), PROOF_MS).conduct(exchange);
            return socket;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    private Socket connectUnproven(InetSocketAddress address, int timeoutMs) throws IOException {
        Socket socket = tls.isEmpty()
                ? new Socket()
                : tls.get().get().getSocketFactory().createSocket();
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
        parameters.setNeedClientAuth(true);
        if (!protocols.isEmpty()) {
            parameters.setProtocols(protocols.toArray(String[]::new));
        }
        if (!ciphers.isEmpty()) {
            parameters.setCipherSuites(ciphers.toArray(String[]::new));
        }
        return parameters;
    }
}
