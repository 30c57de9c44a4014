package io.paddock.cluster.wire;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/**
 * A client that reads only when a test asks for it, through a small buffer. Until then, replies wait at the server.
 *
 * <p>Owned by one thread.
 */
public final class SlowReadingClient implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 30_000;
    private static final int READ_TIMEOUT_MS = 120_000;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int HEADER_BYTES = 16;

    private final Socket socket;
    private final DataInputStream in;
    private final byte[] skipped = new byte[BUFFER_BYTES];
    private HandshakeReply session = new HandshakeReply(0, 0, 0, Bytes.EMPTY, Optional.empty());

    private SlowReadingClient(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(socket.getInputStream());
    }

    /** Opens a connection, sends a handshake and reads the answer. */
    public static SlowReadingClient open(InetSocketAddress server, Handshake handshake) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(BUFFER_BYTES);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(READ_TIMEOUT_MS);
        socket.connect(server, CONNECT_TIMEOUT_MS);
        SlowReadingClient client = new SlowReadingClient(socket);
        socket.getOutputStream().write(handshake.frame().toArray());
        byte[] reply = new byte[client.in.readInt()];
        client.in.readFully(reply);
        client.session = HandshakeReply.of(Bytes.copyOf(reply));
        return client;
    }

    /** Returns the answer to the handshake. */
    public HandshakeReply session() {
        return session;
    }

    /** Sends several requests in one write. */
    public void send(List<Request> requests) throws IOException {
        WireWriter frames = new WireWriter();
        requests.forEach(request -> frames.raw(request.frame()));
        socket.getOutputStream().write(frames.toBytes().toArray());
    }

    /**
     * The header of a reply whose body was read and discarded.
     *
     * @param xid the xid of the request
     * @param error the error code, or 0
     * @param bodyBytes the length of the body
     */
    public record Header(int xid, int error, int bodyBytes) {}

    /** Reads the next reply. Fails when the connection has ended. */
    public Header read() throws IOException {
        int length = in.readInt();
        int xid = in.readInt();
        in.readLong();
        int error = in.readInt();
        skip(length - HEADER_BYTES);
        return new Header(xid, error, length - HEADER_BYTES);
    }

    /** Reads and discards this number of bytes. */
    public void skip(int bytes) throws IOException {
        for (int left = bytes; left > 0; left -= Math.min(left, skipped.length)) {
            in.readFully(skipped, 0, Math.min(left, skipped.length));
        }
    }

    /** Closes the connection without ending the session. */
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
