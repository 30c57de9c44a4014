package io.paddock.raft.transport;

import io.paddock.raft.AuthenticationExchange;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;

/** Conducts a {@link AuthenticationExchange} on a socket within a time limit. Used by one thread. */
final class AuthenticationStream {

    private final PeerSocket socket;
    private final InputStream in;
    private final int limitMs;
    private final long startNanos = System.nanoTime();

    /** @param in reads from the socket */
    AuthenticationStream(PeerSocket socket, InputStream in, int limitMs) {
        this.socket = socket;
        this.in = in;
        this.limitMs = limitMs;
    }

    /**
     * Returns when the connecting server has proven its identity. Changes the timeout of the socket.
     *
     * @throws IOException if it has not
     */
    void conduct(AuthenticationExchange exchange) throws IOException {
        while (!exchange.isOver()) {
            byte[] header = receive(AuthenticationExchange.HEADER_BYTES);
            byte[] token = receive(AuthenticationExchange.tokenBytes(header));
            socket.output().write(exchange.next(header, token));
        }
        if (!exchange.refusal().isEmpty()) {
            throw new IOException(exchange.refusal());
        }
    }

    /** A timeout of the socket alone would let the other side send one byte at a time for ever. */
    private byte[] receive(int length) throws IOException {
        byte[] bytes = new byte[length];
        int received = 0;
        while (received < length) {
            long leftMs = limitMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            if (leftMs <= 0) {
                throw new SocketTimeoutException("the authentication took longer than " + limitMs + " ms");
            }
            socket.tcp().setSoTimeout((int) leftMs);
            int count = in.read(bytes, received, length - received);
            if (count < 0) {
                throw new EOFException("it closed the connection during the authentication");
            }
            received += count;
        }
        return bytes;
    }
}
