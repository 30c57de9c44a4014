package io.paddock.raft.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.ProofExchange;
import io.paddock.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import io.paddock.ratis.thirdparty.com.google.protobuf.MessageLite;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;

/** Sends and receives frames on a socket. Sending is thread-safe, receiving is not. */
final class FrameChannel implements Closeable {

    private static final int READ_BUFFER_BYTES = 64 * 1024;
    private static final int KEPT_BYTES = 64 * 1024;

    private final Socket socket;
    private final int bodyBytesMax;
    private final InputStream buffered;
    private final DataInputStream in;
    private final Object sending = new Object();

    @GuardedBy("sending")
    private final OutputStream out;

    @GuardedBy("sending")
    private byte[] outgoing = new byte[KEPT_BYTES];

    /**
     * Takes over the socket.
     *
     * @param bodyBytesMax the longest accepted body
     */
    FrameChannel(Socket socket, int bodyBytesMax) throws IOException {
        this.socket = socket;
        this.bodyBytesMax = bodyBytesMax;
        this.buffered = new BufferedInputStream(socket.getInputStream(), READ_BUFFER_BYTES);
        this.in = new DataInputStream(buffered);
        this.out = socket.getOutputStream();
    }

    /** Sends a message. Blocks until the network accepts it. */
    void send(Frame.Kind kind, long callId, MessageLite message) throws IOException {
        send(kind, callId, -1, message);
    }

    /** Sends a request with the history of this server, unless that is negative. */
    void send(Frame.Kind kind, long callId, long history, MessageLite message) throws IOException {
        int skipped = history < 0 ? 0 : HistoryField.BYTES;
        int length = skipped + message.getSerializedSize();
        synchronized (sending) {
            byte[] bytes = begin(kind, callId, length);
            int offset = Integer.BYTES + Frame.HEADER_BYTES;
            if (history >= 0) {
                HistoryField.write(history, bytes, offset);
            }
            CodedOutputStream body = CodedOutputStream.newInstance(bytes, offset + skipped, length - skipped);
            message.writeTo(body);
            body.checkNoSpaceLeft();
            end(bytes, length);
        }
    }

    /** Sends an encoded body. Blocks until the network accepts it. */
    void send(Frame.Kind kind, long callId, byte[] body) throws IOException {
        synchronized (sending) {
            byte[] bytes = begin(kind, callId, body.length);
            System.arraycopy(body, 0, bytes, Integer.BYTES + Frame.HEADER_BYTES, body.length);
            end(bytes, body.length);
        }
    }

    @GuardedBy("sending")
    private byte[] begin(Frame.Kind kind, long callId, int length) {
        int total = Integer.BYTES + Frame.HEADER_BYTES + length;
        if (outgoing.length < total) {
            outgoing = new byte[total];
        }
        ByteBuffer.wrap(outgoing)
                .putInt(Frame.HEADER_BYTES + length)
                .put(kind.code())
                .putLong(callId);
        return outgoing;
    }

    @GuardedBy("sending")
    private void end(byte[] bytes, int length) throws IOException {
        out.write(bytes, 0, Integer.BYTES + Frame.HEADER_BYTES + length);
        if (outgoing.length > KEPT_BYTES) {
            outgoing = new byte[KEPT_BYTES];
        }
    }

    /** Waits for the next byte without consuming it. Returns false after the socket's timeout. */
    boolean awaitFrame() throws IOException {
        buffered.mark(1);
        int first;
        try {
            first = buffered.read();
        } catch (SocketTimeoutException nothing) {
            return false;
        }
        if (first < 0) {
            throw new EOFException("the other side closed the connection");
        }
        buffered.reset();
        return true;
    }

    /** Returns whether the connection starts with these bytes, which are then consumed. Call it before {@link #receive}. */
    boolean startsWith(int bytes) throws IOException {
        buffered.mark(Integer.BYTES);
        boolean isFound = in.readInt() == bytes;
        if (!isFound) {
            buffered.reset();
        }
        return isFound;
    }

    /**
     * Lets the other side prove its identity. Changes the timeout of the socket.
     *
     * @throws IOException if it does not
     */
    void authenticate(ProofExchange exchange) throws IOException {
        new ProofStream(socket, buffered, ProofExchange.LIMIT_MS).conduct(exchange);
    }

    /** Returns the next frame. */
    Frame receive() throws IOException {
        int length = in.readInt() - Frame.HEADER_BYTES;
        if (length < 0 || length > bodyBytesMax) {
            throw new IOException("invalid frame length " + length + ": the limit is " + bodyBytesMax + " bytes");
        }
        Frame.Kind kind = Frame.Kind.of(in.readByte());
        long callId = in.readLong();
        // Reads in pieces, so that a wrong length does not allocate memory before the bytes arrive.
        byte[] body = in.readNBytes(length);
        if (body.length < length) {
            throw new EOFException("the connection ended in the middle of a frame");
        }
        return new Frame(kind, callId, body);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    @Override
    public String toString() {
        return String.valueOf(socket.getRemoteSocketAddress());
    }
}
