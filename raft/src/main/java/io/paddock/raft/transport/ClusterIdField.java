package io.paddock.raft.transport;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalLong;

/**
 * The sender's cluster ID at the beginning of a request. It has the form of a fixed64 field with the number 1000, which no
 * message of Ratis has, so releases without it skip it.
 */
final class ClusterIdField {

    static final int BYTES = 2 + Long.BYTES;

    private static final byte TAG_LOW = (byte) 0xc1;
    private static final byte TAG_HIGH = 0x3e;

    private ClusterIdField() {}

    /** Returns no bytes for a negative ID. */
    static byte[] ifAny(long clusterId) {
        return clusterId < 0 ? Frame.NO_BODY : of(clusterId);
    }

    static byte[] of(long clusterId) {
        return ByteBuffer.allocate(BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(TAG_LOW)
                .put(TAG_HIGH)
                .putLong(clusterId)
                .array();
    }

    /** Returns the bytes that the field takes at the beginning of this body. */
    static int lengthIn(byte[] body) {
        return in(body).isPresent() ? BYTES : 0;
    }

    /** Returns the cluster ID in the body of a request, unless the sender has put none there. */
    static OptionalLong in(byte[] body) {
        return body.length >= BYTES && body[0] == TAG_LOW && body[1] == TAG_HIGH
                ? OptionalLong.of(
                        ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN).getLong(2))
                : OptionalLong.empty();
    }
}
