package io.paddock.raft.transport;

import io.paddock.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import io.paddock.ratis.thirdparty.com.google.protobuf.MessageLite;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Computes the CRC-32C of a frame's kind, number and body, without a copy of a large message. Not thread-safe. */
final class FrameChecksum {

    private final CRC32C checksum = new CRC32C();
    private final ByteBuffer header = ByteBuffer.allocate(Frame.HEADER_BYTES);
    private final CodedOutputStream encoder =
            CodedOutputStream.newInstance(new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));

    int of(byte kind, long callId, byte[] body) {
        begin(kind, callId, body);
        return (int) checksum.getValue();
    }

    /** The body is the prefix followed by the message. */
    int of(byte kind, long callId, byte[] prefix, MessageLite message) throws IOException {
        begin(kind, callId, prefix);
        message.writeTo(encoder);
        encoder.flush();
        return (int) checksum.getValue();
    }

    private void begin(byte kind, long callId, byte[] bytes) {
        checksum.reset();
        checksum.update(header.put(0, kind).putLong(1, callId).array());
        checksum.update(bytes);
    }
}
