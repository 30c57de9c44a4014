package io.paddock.raft.transport;

import io.paddock.raft.AuthenticationExchange;
import io.paddock.raft.HostAddresses;
import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.PeerTls;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Creates sockets between servers, without encryption or with TLS. Immutable.
 *
 * @param bindHost the address to listen on, empty for all
 * @param tls empty for no encryption
 * @param proof how the servers authenticate in addition to that
 * @param hosts resolves the names of servers
 */
public record PeerSockets(String bindHost, Optional<PeerTls> tls, PeerAuthentication proof, HostAddresses hosts) {

    private static final int BACKLOG = 50;
    /** Shorter than the limit of the accepting side, because requests for votes wait for the connection. */
    private static final int PROOF_MS = 3_000;
    /** A server that has just started with little CPU time needs seconds for TLS. Another attempt would add to its load. */
    private static final int HANDSHAKE_MS = 5_000;

    /** Creates sockets that share their addresses with no other port. */
    public PeerSockets(String bindHost, Optional<PeerTls> tls, PeerAuthentication proof) {
        this(bindHost, tls, proof, new HostAddresses());
    }

    ServerSocket listen(int port) throws IOException {
        InetAddress address = bindHost.isEmpty() ? null : hosts.own(bindHost);
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(address, port), BACKLOG);
        return socket;
    }

    /**
     * Accepts the next connection of a socket from {@link #listen}. The TLS handshake takes place at the first read or
     * write. If the port {@link #acceptsBoth}, the connection is in plain text until {@link #encrypt}.
     */
    PeerSocket accept(ServerSocket listener) throws IOException {
        PeerSocket accepted = new PeerSocket(listener.accept());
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
    PeerSocket encrypt(PeerSocket accepted, InputStream consumed) throws IOException {
        PeerTls settings = tls.orElseThrow();
        SSLSocket secure =
                (SSLSocket) settings.context().getSocketFactory().createSocket(accepted.tcp(), consumed, true);
        SSLParameters parameters = restricted(secure.getSSLParameters());
        switch (settings.clientAuth()) {
            case NEED -> parameters.setNeedClientAuth(true);
            case WANT -> parameters.setWantClientAuth(true);
            case NONE -> parameters.setWantClientAuth(false);
        }
        secure.setSSLParameters(parameters);
        return accepted.with(secure);
    }

    /** Looks up the host of {@code host:port} before a connection needs it. Does not wait. */
    void prepare(String hostAndPort) {
        if (hostAndPort.lastIndexOf(':') > 0) {
            hosts.prepare(hostOf(hostAndPort));
        }
    }

    /** Connects to the last known address of {@code host:port}. */
    PeerSocket connect(String hostAndPort, int timeoutMs) throws IOException {
        InetSocketAddress address = current(hostAndPort);
        PeerSocket socket = connect(address, timeoutMs);
        hosts.connected(hostOf(hostAndPort), address.getAddress());
        return socket;
    }

    private InetSocketAddress current(String hostAndPort) throws UnknownHostException {
        int port = Integer.parseInt(hostAndPort.substring(hostAndPort.lastIndexOf(':') + 1));
        return new InetSocketAddress(hosts.current(hostOf(hostAndPort)), port);
    }

    private static String hostOf(String hostAndPort) {
        return hostAndPort.substring(0, hostAndPort.lastIndexOf(':'));
    }

    /**
     * Connects, including the TLS handshake and the authentication of this server. Refuses a certificate for another
     * host, unless the trust manager accepts any host.
     */
    PeerSocket connect(InetSocketAddress address, int timeoutMs) throws IOException {
        if (!proof.isOffered()) {
            return connectUnproven(address, timeoutMs);
        }
        // Obtaining a Kerberos ticket may take long, and the other server would not wait for it.
        AuthenticationExchange exchange = AuthenticationExchange.connecting(proof, address.getHostString());
        byte[] opening = exchange.opening();
        PeerSocket socket = connectUnproven(address, timeoutMs);
        try {
            socket.output().write(opening);
            new AuthenticationStream(socket, socket.input(), PROOF_MS).conduct(exchange);
            return socket;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    private PeerSocket connectUnproven(InetSocketAddress address, int timeoutMs) throws IOException {
        Socket tcp = new Socket();
        try {
            tcp.connect(address, timeoutMs);
            tcp.setTcpNoDelay(true);
            tcp.setKeepAlive(true);
            PeerSocket plain = new PeerSocket(tcp);
            return tls.filter(PeerTls::connectsWithTls).isEmpty() ? plain : shakeHands(plain, address);
        } catch (IOException | RuntimeException failed) {
            tcp.close();
            throw failed;
        }
    }

    private PeerSocket shakeHands(PeerSocket plain, InetSocketAddress address) throws IOException {
        SSLSocketFactory factory = tls.orElseThrow().context().getSocketFactory();
        SSLSocket secure =
                (SSLSocket) factory.createSocket(plain.tcp(), address.getHostString(), address.getPort(), true);
        SSLParameters parameters = restricted(secure.getSSLParameters());
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        secure.setSoTimeout(HANDSHAKE_MS);
        secure.startHandshake();
        return plain.with(secure);
    }

    /**
     * Returns whether the host refuses the connection because nobody listens on the port. False if somebody does, or if
     * there is no reply.
     */
    boolean isRefused(String hostAndPort, int timeoutMs) {
        try (Socket socket = new Socket()) {
            socket.connect(current(hostAndPort), timeoutMs);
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
