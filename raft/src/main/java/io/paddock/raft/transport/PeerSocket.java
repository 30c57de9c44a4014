package io.paddock.raft.transport;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import javax.net.ssl.SSLSocket;

/** A connection between two servers, with or without TLS. Thread-safe. Closing it never blocks. */
final class PeerSocket implements Closeable {

    /*
     * Closing an SSLSocket or one of its streams sends an alert. That waits for a thread that is writing, and for room
     * in the send buffer, so it lasts as long as the other server does not read. SO_LINGER bounds only the first wait.
     * So only the TCP socket is closed, which makes all readers and writers fail. The other server needs no alert:
     * frames carry their length, so it notices a truncated one.
     */

    private final Socket tcp;

    /** The TLS layer, or {@link #tcp} itself. */
    private final Socket top;

    /** Takes over a connected socket without TLS. */
    PeerSocket(Socket tcp) {
        this(tcp, tcp);
    }

    private PeerSocket(Socket tcp, Socket top) {
        this.tcp = tcp;
        this.top = top;
    }

    /** Returns the same connection with a TLS layer that was created over {@link #tcp()}. */
    PeerSocket with(SSLSocket tls) {
        return new PeerSocket(tcp, tls);
    }

    /** Returns the socket below TLS, whose options and addresses are those of the connection. */
    Socket tcp() {
        return tcp;
    }

    /** Returns the received bytes. The caller must not close the stream. */
    InputStream input() throws IOException {
        return top.getInputStream();
    }

    /** Returns the stream for bytes to send. The caller must not close it. */
    OutputStream output() throws IOException {
        return top.getOutputStream();
    }

    @Override
    public void close() throws IOException {
        tcp.close();
    }
}
