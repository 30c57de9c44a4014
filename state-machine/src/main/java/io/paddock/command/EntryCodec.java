package io.paddock.command;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes log entries: a time, and batches as encoded by {@link CommandCodec}, which it copies without
 * decoding them.
 */
public final class EntryCodec {

    private static final int VERSION = 1;
    private static final int STEADY_VERSION = 2;
    private static final int HEAD_BYTES_MAX = 34;
    private static final int BATCH_BYTES_MIN = 7;

    private EntryCodec() {}

    /** Encodes an entry without a steady time. */
    public static byte[] encodeEntry(long timeMs, List<byte[]> encodedBatches) {
        return encodeEntry(timeMs, SteadyTime.NONE, encodedBatches);
    }

    /** Encodes an entry from encoded batches. A known steady time requires {@link FormatFeature#CLOCK_JUMPS}. */
    public static byte[] encodeEntry(long timeMs, SteadyTime steady, List<byte[]> encodedBatches) {
        ByteWriter head = new ByteWriter(HEAD_BYTES_MAX);
        head.writeByte(steady.isKnown() ? STEADY_VERSION : VERSION);
        head.writeFixedLong(timeMs);
        if (steady.isKnown()) {
            head.writeUnsigned(steady.run());
            head.writeSigned(timeMs - steady.ms());
        }
        head.writeUnsigned(encodedBatches.size());
        byte[] headBytes = head.toBytes();
        // Computes the exact size, because an entry can have megabytes, and a growing array would copy them.
        int size = headBytes.length;
        for (byte[] batch : encodedBatches) {
            size = Math.addExact(size, batch.length + ByteWriter.lengthOfVarint(batch.length));
        }
        ByteWriter out = new ByteWriter(size);
        out.writeRaw(headBytes);
        for (byte[] batch : encodedBatches) {
            out.writeUnsigned(batch.length);
            out.writeRaw(batch);
        }
        return out.toBytes();
    }

    /**
     * Decodes an entry from the remaining bytes of {@code buffer}, without changing its position or keeping a reference
     * to it.
     *
     * @throws CorruptEntryException if the bytes are invalid
     */
    public static Entry decodeEntry(ByteBuffer buffer) {
        ByteReader in = readerOf(buffer);
        int version = in.readByte();
        if (version != VERSION && version != STEADY_VERSION) {
            throw in.corrupt("the entry has version " + version + ", but this release supports versions up to "
                    + STEADY_VERSION);
        }
        long timeMs = in.readFixedLong();
        SteadyTime steady =
                version == VERSION ? SteadyTime.NONE : new SteadyTime(in.readUnsigned(), timeMs - in.readSigned());
        int count = in.readCount(BATCH_BYTES_MIN);
        List<Batch> batches = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            batches.add(CommandCodec.decodeBatch(in.readPart(in.readUnsigned())));
        }
        in.expectEnd();
        return new Entry(timeMs, steady, batches);
    }

    /** Returns the time of an encoded entry without decoding the rest, or {@code otherwise} if the bytes have none. */
    public static long timeMsOf(ByteBuffer entry, long otherwise) {
        int at = entry.position();
        return entry.remaining() > Long.BYTES && (entry.get(at) == VERSION || entry.get(at) == STEADY_VERSION)
                ? entry.getLong(at + 1)
                : otherwise;
    }

    static ByteReader readerOf(ByteBuffer buffer) {
        if (buffer.hasArray()) {
            int from = buffer.arrayOffset() + buffer.position();
            return new ByteReader(buffer.array(), from, from + buffer.remaining());
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return new ByteReader(bytes, 0, bytes.length);
    }
}
