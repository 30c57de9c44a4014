package io.paddock.raft.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.raft.AuthenticationExchange;
import io.paddock.raft.PeerGuard;
import io.paddock.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import io.paddock.ratis.thirdparty.com.google.protobuf.MessageLite;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and receives frames on a socket. Sending is thread-safe, receiving is not.
 *
 * <p>A <i>checksum frame</i> precedes each frame, with its length and its CRC.
 */
final class FrameChannel implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(FrameChannel.class);

    private static final int CHECKSUM_BODY_BYTES = 2 * Integer.BYTES;

    private static final int BUFFER_BYTES = 64 * 1024;

    /** Up to this size, a copy costs less than encoding a message a second time for its checksum. */
    private static final int COPIED_BYTES_MAX = 8 * 1024;
    /** The first byte of TLS. A frame that starts with it would have more than 350 MiB. */
    private static final int TLS_HANDSHAKE = 22;

    /** Checks are counted, because time also passes while this process is paused. */
    private static final int BLOCKED_CHECKS = 3;

    private static final long BLOCKED_NANOS = 500_000_000;
    private static final int NOT_SENDING = -1;

    /** How often {@link #isBlocked} has found the current frame on its way. */
    private final AtomicInteger checks = new AtomicInteger(NOT_SENDING);

    private volatile long firstCheckNanos;
    private final PeerSocket socket;
    private final int bodyBytesMax;
    private final InputStream buffered;
    private final DataInputStream in;
    private final Object sending = new Object();

    /** Passes what exceeds its buffer to the socket without a copy. */
    @GuardedBy("sending")
    private final CodedOutputStream out;

    @GuardedBy("sending")
    private final FrameChecksum sent = new FrameChecksum();

    private final FrameChecksum received = new FrameChecksum();

    /** The longest body that may be allocated before it has arrived. A stranger must send as much to raise it. */
    private int provenBytes = BUFFER_BYTES;

    /**
     * Takes over the socket.
     *
     * @param bodyBytesMax the longest accepted body
     */
    FrameChannel(PeerSocket socket, int bodyBytesMax) throws IOException {
        this.socket = socket;
        this.bodyBytesMax = bodyBytesMax;
        this.buffered = new BufferedInputStream(socket.input(), BUFFER_BYTES);
        this.in = new DataInputStream(buffered);
        this.out = CodedOutputStream.newInstance(socket.output(), BUFFER_BYTES);
    }

    /** Sends a message. Blocks until the network accepts it. */
    void send(Frame.Kind kind, long callId, MessageLite message) throws IOException {
        send(kind, callId, Frame.NO_BODY, message);
    }

    /** Sends a request that begins with encoded fields of Paddock's own. */
    void send(Frame.Kind kind, long callId, byte[] fields, MessageLite message) throws IOException {
        int length = message.getSerializedSize();
        if (length <= COPIED_BYTES_MAX) {
            byte[] body = Arrays.copyOf(fields, fields.length + length);
            message.writeTo(CodedOutputStream.newInstance(body, fields.length, length));
            send(kind, callId, body);
            return;
        }
        synchronized (sending) {
            begin(kind, callId, fields.length + length, sent.of(kind.code(), callId, fields, message));
            out.writeRawBytes(fields);
            message.writeTo(out);
            out.flush();
            checks.lazySet(NOT_SENDING);
        }
    }

    /** Sends an encoded body. Blocks until the network accepts it. */
    void send(Frame.Kind kind, long callId, byte[] body) throws IOException {
        synchronized (sending) {
            begin(kind, callId, body.length, sent.of(kind.code(), callId, body));
            out.writeRawBytes(body);
            out.flush();
            checks.lazySet(NOT_SENDING);
        }
    }

    @GuardedBy("sending")
    private void begin(Frame.Kind kind, long callId, int length, int checksum) throws IOException {
        checks.lazySet(0);
        writeHeader(Frame.Kind.FAILED, Frame.NO_ANSWER, CHECKSUM_BODY_BYTES);
        out.writeFixed32NoTag(Integer.reverseBytes(Frame.HEADER_BYTES + length));
        out.writeFixed32NoTag(Integer.reverseBytes(checksum));
        writeHeader(kind, callId, length);
    }

    @GuardedBy("sending")
    private void writeHeader(Frame.Kind kind, long callId, int length) throws IOException {
        // These methods write little-endian.
        out.writeFixed32NoTag(Integer.reverseBytes(Frame.HEADER_BYTES + length));
        out.writeRawByte(kind.code());
        out.writeFixed64NoTag(Long.reverseBytes(callId));
    }

    /** Returns whether the network has not accepted the current frame for half a second. For one thread, which asks regularly. */
    boolean isBlocked() {
        int count = checks.updateAndGet(before -> before == NOT_SENDING ? before : before + 1);
        if (count == 1) {
            firstCheckNanos = System.nanoTime();
        }
        return count >= BLOCKED_CHECKS && System.nanoTime() - firstCheckNanos >= BLOCKED_NANOS;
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

    /** Returns whether the next byte begins a TLS handshake, without consuming it. */
    boolean startsWithTls() throws IOException {
        buffered.mark(1);
        int first = buffered.read();
        buffered.reset();
        return first == TLS_HANDSHAKE;
    }

    /** Consumes the bytes that have arrived, for another reader of the socket. */
    InputStream takeReceived() throws IOException {
        return new ByteArrayInputStream(buffered.readNBytes(buffered.available()));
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
    void authenticate(AuthenticationExchange exchange) throws IOException {
        new AuthenticationStream(socket, buffered, AuthenticationExchange.LIMIT_MS).conduct(exchange);
    }

    /** Is notified while a frame arrives. */
    interface Progress {
        /** A part of the frame's body has arrived, and more is missing. */
        void partArrived();
    }

    /** Returns the next frame. */
    Frame receive() throws IOException {
        return receive(() -> {});
    }

    /** Returns the next frame, and reports each part before its last one. */
    Frame receive(Progress progress) throws IOException {
        int length = bodyLength(in.readInt());
        Frame.Kind kind = Frame.Kind.of(in.readByte());
        long callId = in.readLong();
        if (kind != Frame.Kind.FAILED || callId != Frame.NO_ANSWER) {
            throw new IOException("a frame has no checksum, so it is corrupt, or " + PeerGuard.OUTDATED);
        }
        requireSound(length == CHECKSUM_BODY_BYTES);
        return receiveChecked(progress);
    }

    private Frame receiveChecked(Progress progress) throws IOException {
        int length = in.readInt();
        int checksum = in.readInt();
        // A wrong length could make this server wait for a long time.
        requireSound(in.readInt() == length);
        byte kind = in.readByte();
        long callId = in.readLong();
        byte[] body = readBody(bodyLength(length), progress);
        requireSound(received.of(kind, callId, body) == checksum);
        return new Frame(Frame.Kind.of(kind), callId, body);
    }

    private void requireSound(boolean isSound) throws IOException {
        if (!isSound) {
            LOG.warn(
                    "{} has sent a corrupt message: closing the connection"
                            + ". If this repeats, check the network and the memory of both machines",
                    this);
            throw new IOException("a frame is corrupt");
        }
    }

    private int bodyLength(int frameLength) throws IOException {
        int length = frameLength - Frame.HEADER_BYTES;
        if (length < 0 || length > bodyBytesMax) {
            throw new IOException("invalid frame length " + length + ": the limit is " + bodyBytesMax + " bytes");
        }
        return length;
    }

    private byte[] readBody(int length, Progress progress) throws IOException {
        byte[] body = new byte[Math.min(length, provenBytes)];
        int read = 0;
        while (read < length) {
            if (read > 0) {
                progress.partArrived();
            }
            if (read == body.length) {
                body = Arrays.copyOf(body, (int) Math.min(length, 2L * read));
            }
            int more = in.read(body, read, body.length - read);
            if (more < 0) {
                throw new EOFException("the connection ended in the middle of a frame");
            }
            read += more;
        }
        provenBytes = Math.max(provenBytes, length);
        return body;
    }

    /** Never blocks. Threads that send or receive fail. */
    @Override
    public void close() throws IOException {
        socket.close();
    }

    @Override
    public String toString() {
        return String.valueOf(socket.tcp().getRemoteSocketAddress());
    }
}
