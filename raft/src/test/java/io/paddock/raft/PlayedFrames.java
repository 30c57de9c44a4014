package io.paddock.raft;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** The frames of the Raft port, for tests that play a server on a bare socket. */
public final class PlayedFrames {
    private static final int HEADER_BYTES = 9;
    private static final int CHECKSUM_KIND = 5;
    private static final int CHECKSUM_LENGTH = HEADER_BYTES + 2 * Integer.BYTES;

    private PlayedFrames() {}

    /** Sends a frame after its checksum frame. */
    public static void write(OutputStream out, int kind, long callId, byte[] body) throws IOException {
        byte[] frame = ByteBuffer.allocate(HEADER_BYTES + body.length)
                .put((byte) kind)
                .putLong(callId)
                .put(body)
                .array();
        CRC32C checksum = new CRC32C();
        checksum.update(frame);
        out.write(ByteBuffer.allocate(2 * Integer.BYTES + CHECKSUM_LENGTH + frame.length)
                .putInt(CHECKSUM_LENGTH)
                .put((byte) CHECKSUM_KIND)
                .putLong(0)
                .putInt(frame.length)
                .putInt((int) checksum.getValue())
                .putInt(frame.length)
                .put(frame)
                .array());
        out.flush();
    }

    /** Skips a checksum frame, and returns the length of the frame that follows it. */
    public static int readLength(DataInputStream in) throws IOException {
        in.skipNBytes(in.readInt());
        return in.readInt();
    }
}
