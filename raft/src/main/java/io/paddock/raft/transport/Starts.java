package io.paddock.raft.transport;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/**
 * The two starts between which a request counts. A copy of a data directory has the id of its original, which may only
 * be paused.
 *
 * <p>They follow the {@link ClusterIdField}, in the form of a packed fixed64 field with the number 1002. No message of
 * Ratis has it, so release 0.7.0 skips it.
 *
 * @param sender the incarnation of the sender, or 0 to send no field
 * @param addressee the last incarnation of the addressee that the sender has confirmed, or 0
 */
record Starts(long sender, long addressee) {
    static final Starts NONE = new Starts(0, 0);

    private static final byte[] TAG_AND_LENGTH = {(byte) 0xd2, 0x3e, 2 * Long.BYTES};

    static final int BYTES = TAG_AND_LENGTH.length + 2 * Long.BYTES;

    /** Returns these bytes, followed by the field. */
    byte[] after(byte[] before) {
        if (sender == 0) {
            return before;
        }
        return ByteBuffer.allocate(before.length + BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(before)
                .put(TAG_AND_LENGTH)
                .putLong(sender)
                .putLong(addressee)
                .array();
    }

    /** Returns the starts in the body of a request, unless the sender has put none there. */
    static Optional<Starts> in(byte[] body) {
        int tag = ClusterIdField.lengthIn(body);
        int numbers = tag + TAG_AND_LENGTH.length;
        if (body.length < tag + BYTES || !Arrays.equals(body, tag, numbers, TAG_AND_LENGTH, 0, TAG_AND_LENGTH.length)) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN).position(numbers);
        return Optional.of(new Starts(in.getLong(), in.getLong()));
    }
}
