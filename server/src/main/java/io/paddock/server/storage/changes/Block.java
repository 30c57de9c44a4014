package io.paddock.server.storage.changes;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Successive changes, which are written and read together.
 *
 * @param from the end of the previous block, so that a missing one is noticed
 * @param end how far changes are recorded with this block
 * @param changes encoded by {@link ChangeCodec}; may be empty
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Block(Cursor from, Mark end, byte[] changes) {

    /** The length of a block without changes. */
    static final int HEADER_BYTES = 48;

    private static final int CHECKED_FROM = 2 * Integer.BYTES;
    private static final byte[] NONE = {};

    /** Returns an empty block, with which a file begins. */
    static Block start(Mark mark) {
        return new Block(mark.cursor(), mark, NONE);
    }

    /** Returns the length on disk. */
    int bytes() {
        return HEADER_BYTES + changes.length;
    }

    /** Returns the bytes for the disk. */
    ByteBuffer encoded() {
        ByteBuffer out = ByteBuffer.allocate(bytes());
        out.putInt(changes.length).putInt(0);
        put(out, from);
        out.putLong(end.index()).putLong(end.digest());
        put(out, end.cursor());
        out.put(changes);
        out.putInt(Integer.BYTES, checksum(out.array()));
        return out.flip();
    }

    private static void put(ByteBuffer out, Cursor cursor) {
        out.putLong(cursor.zxid()).putInt(cursor.step());
    }

    private static int checksum(byte[] block) {
        CRC32C checksum = new CRC32C();
        checksum.update(block, CHECKED_FROM, block.length - CHECKED_FROM);
        return (int) checksum.getValue();
    }

    /** Returns the length of the block that begins with this header, or 0 if there is no valid one. */
    static long length(ByteBuffer header) {
        int changes = header.getInt(0);
        return changes < 0 ? 0 : (long) HEADER_BYTES + changes;
    }

    /** Returns whether these bytes are a whole and undamaged block. */
    static boolean isValid(byte[] block) {
        return ByteBuffer.wrap(block).getInt(Integer.BYTES) == checksum(block);
    }

    /** Decodes a valid block. */
    static Block decode(byte[] block) {
        ByteBuffer in = ByteBuffer.wrap(block).position(CHECKED_FROM);
        Cursor from = cursor(in);
        long index = in.getLong();
        long digest = in.getLong();
        Mark end = new Mark(index, digest, cursor(in));
        byte[] changes = new byte[in.remaining()];
        in.get(changes);
        return new Block(from, end, changes);
    }

    private static Cursor cursor(ByteBuffer in) {
        return new Cursor(in.getLong(), in.getInt());
    }
}
