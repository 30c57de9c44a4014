package io.paddock.raft.transport;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The answer of a leader to a {@link Question}. Each is two numbers of 8 bytes.
 *
 * @param number that of the question
 * @param index no server had applied a later entry when the question was sent
 */
public record ReadIndex(long number, long index) {
    private static final int BYTES = 2 * Long.BYTES;

    /**
     * Asks for a read index.
     *
     * @param number differs from those of the sender's other questions, also of earlier processes
     * @param term the sender's term after its reads had arrived
     */
    public record Question(long number, long term) {
        static Question decode(byte[] body) throws IOException {
            ByteBuffer in = reader(body);
            return new Question(in.getLong(), in.getLong());
        }

        byte[] encode() {
            return ByteBuffer.allocate(BYTES).putLong(number).putLong(term).array();
        }
    }

    static ReadIndex decode(byte[] body) throws IOException {
        ByteBuffer in = reader(body);
        return new ReadIndex(in.getLong(), in.getLong());
    }

    byte[] encode() {
        return ByteBuffer.allocate(BYTES).putLong(number).putLong(index).array();
    }

    private static ByteBuffer reader(byte[] body) throws IOException {
        if (body.length < BYTES) {
            throw new IOException("expected " + BYTES + " bytes about a read index but got " + body.length);
        }
        return ByteBuffer.wrap(body);
    }
}
