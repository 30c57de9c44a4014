package io.paddock.raft.transport;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The body of a {@link Receipts receipt}: three numbers of 8 bytes.
 *
 * @param callId that of the last heartbeat on the connection
 * @param elapsedNanos the time from its arrival until the follower checked the term again
 * @param applied the last entry that the follower had applied then
 */
public record Receipt(long callId, long elapsedNanos, long applied) {
    private static final int BYTES = 3 * Long.BYTES;

    static Optional<Receipt> decode(byte[] body) {
        ByteBuffer in = ByteBuffer.wrap(body);
        return body.length < BYTES
                ? Optional.empty()
                : Optional.of(new Receipt(in.getLong(), in.getLong(), in.getLong()));
    }

    byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .putLong(callId)
                .putLong(elapsedNanos)
                .putLong(applied)
                .array();
    }
}
