package io.paddock.subtree;

import java.nio.ByteBuffer;

/**
 * The reply to a {@link SubtreeRequest}.
 *
 * @param id names the reading in further requests
 * @param zxid the last write that the subtree shows
 * @param records for {@link SubtreeRecords}. A subtree whose root does not exist has none
 */
public record SubtreePage(long id, long zxid, State state, ByteBuffer records) {

    /** The length of a page without its records. */
    public static final int HEADER_BYTES = 2 * Long.BYTES + 1;

    /** What follows a page. The order is part of the format. */
    public enum State {
        /** The reading has ended. */
        LAST,
        /** Further records follow. */
        MORE,
        /** The records of this page continue in the next one, and can only be decoded together with it. */
        CUT
    }

    /** Returns the data of the reply. */
    @SuppressWarnings("EnumOrdinal") // a golden test has the numbers
    public byte[] encode() {
        return ByteBuffer.allocate(HEADER_BYTES + records.remaining())
                .putLong(id)
                .putLong(zxid)
                .put((byte) state.ordinal())
                .put(records.duplicate())
                .array();
    }

    /** The reverse of {@link #encode}. */
    public static SubtreePage decode(byte[] data) {
        ByteBuffer in = ByteBuffer.wrap(data);
        return new SubtreePage(in.getLong(), in.getLong(), State.values()[in.get()], in.slice());
    }
}
