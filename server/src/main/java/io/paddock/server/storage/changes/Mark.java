package io.paddock.server.storage.changes;

import io.paddock.store.Position;

/**
 * How far changes are recorded.
 *
 * @param index the last log entry whose changes are complete
 * @param digest the digest of the state after that entry, which proves that a state continues this record
 * @param cursor the last recorded change, which may belong to the next entry
 */
record Mark(long index, long digest, Cursor cursor) {

    /** Returns the mark after a whole entry. */
    static Mark of(Position position) {
        return new Mark(position.index(), position.digest(), Cursor.after(position.zxid()));
    }

    /** Returns whether both are after the same entry of the same history. */
    boolean isSameState(Mark other) {
        return index == other.index && digest == other.digest;
    }
}
