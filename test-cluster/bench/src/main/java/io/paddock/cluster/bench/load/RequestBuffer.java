package io.paddock.cluster.bench.load;

import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.Xid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;

/**
 * The encoded requests of one session that wait to be sent. A path is a prefix and, unless it is negative, a number in
 * decimal digits, so that no request needs a new string. Owned by the loop's thread.
 */
final class RequestBuffer {
    /** The number for a path that has none. */
    static final long NO_NUMBER = -1;

    private static final int FIRST_BYTES = 256;
    private static final int FIXED_BYTES_MAX = 128;
    private static final int ANY_VERSION = -1;
    private static final int ALL_PERMISSIONS = 31;
    private static final int PASSWORD_BYTES = 16;
    private static final byte[] WORLD = "world".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ANYONE = "anyone".getBytes(StandardCharsets.US_ASCII);

    /** Always ready for writing: the waiting bytes lie before its position. */
    private ByteBuffer buffer = ByteBuffer.allocateDirect(FIRST_BYTES);

    private int frameStart;

    /** Writes the first frame of a connection. {@code session} is 0 for a new session. */
    void handshake(int timeoutMs, long session, byte[] password) {
        reserve(FIXED_BYTES_MAX);
        frameStart = buffer.position();
        buffer.putInt(0).putInt(0).putLong(0).putInt(timeoutMs).putLong(session);
        buffer.putInt(PASSWORD_BYTES).put(password, 0, PASSWORD_BYTES).put((byte) 0);
        end();
    }

    /** Writes a ping. */
    void ping() {
        begin(Xid.PING, OpCode.PING, 0);
        end();
    }

    /** Writes a request that ends the session. */
    void closeSession(int xid) {
        begin(xid, OpCode.CLOSE_SESSION, 0);
        end();
    }

    /** Writes a request that creates a znode open to everyone, with the protocol's create flags. */
    void create(int xid, byte[] prefix, long number, byte[] data, int flags) {
        begin(xid, OpCode.CREATE, prefix.length + data.length);
        path(prefix, number);
        bytes(data);
        buffer.putInt(1).putInt(ALL_PERMISSIONS);
        bytes(WORLD);
        bytes(ANYONE);
        buffer.putInt(flags);
        end();
    }

    /** Writes a request that deletes a znode, whatever its version. */
    void delete(int xid, byte[] prefix, long number) {
        begin(xid, OpCode.DELETE, prefix.length);
        path(prefix, number);
        buffer.putInt(ANY_VERSION);
        end();
    }

    /** Writes a request that sets a znode's data, whatever its version. */
    void setData(int xid, byte[] prefix, long number, byte[] data) {
        begin(xid, OpCode.SET_DATA, prefix.length + data.length);
        path(prefix, number);
        bytes(data);
        buffer.putInt(ANY_VERSION);
        end();
    }

    /** Writes a request that reads a znode's data and can set a watch. */
    void getData(int xid, byte[] prefix, long number, boolean isWatching) {
        begin(xid, OpCode.GET_DATA, prefix.length);
        path(prefix, number);
        buffer.put((byte) (isWatching ? 1 : 0));
        end();
    }

    /** Writes a request that makes the server catch up with the leader. */
    void sync(int xid, byte[] path) {
        begin(xid, OpCode.SYNC, path.length);
        path(path, NO_NUMBER);
        end();
    }

    private void begin(int xid, int opCode, int variableBytes) {
        reserve(FIXED_BYTES_MAX + variableBytes);
        frameStart = buffer.position();
        buffer.putInt(0).putInt(xid).putInt(opCode);
    }

    private void end() {
        buffer.putInt(frameStart, buffer.position() - frameStart - Integer.BYTES);
    }

    private void bytes(byte[] value) {
        buffer.putInt(value.length).put(value);
    }

    private void path(byte[] prefix, long number) {
        if (number < 0) {
            bytes(prefix);
            return;
        }
        int digits = digits(number);
        buffer.putInt(prefix.length + digits).put(prefix);
        int at = buffer.position() + digits;
        buffer.position(at);
        long rest = number;
        for (int i = 0; i < digits; i++) {
            at--;
            buffer.put(at, (byte) ('0' + rest % 10));
            rest /= 10;
        }
    }

    private static int digits(long number) {
        int digits = 1;
        for (long rest = number / 10; rest != 0; rest /= 10) {
            digits++;
        }
        return digits;
    }

    private void reserve(int bytes) {
        if (buffer.remaining() < bytes) {
            ByteBuffer larger = ByteBuffer.allocateDirect((buffer.position() + bytes) * 2);
            buffer.flip();
            larger.put(buffer);
            buffer = larger;
        }
    }

    /** Returns whether no bytes wait to be sent. */
    boolean isEmpty() {
        return buffer.position() == 0;
    }

    /** Discards the waiting bytes. */
    void clear() {
        buffer.clear();
    }

    /** Sends the waiting bytes, as far as the channel accepts them. */
    void sendTo(WritableByteChannel channel) throws IOException {
        buffer.flip();
        try {
            channel.write(buffer);
        } finally {
            if (buffer.hasRemaining()) {
                buffer.compact();
            } else {
                buffer.clear();
            }
        }
    }
}
