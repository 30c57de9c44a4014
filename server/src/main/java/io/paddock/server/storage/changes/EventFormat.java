package io.paddock.server.storage.changes;

/** Encodes what readers receive. Thread-safe. */
public interface EventFormat {

    /** Why the server ends a stream. */
    enum End {
        /** The next changes are not recorded any more, so the reader must read the tree again. */
        LOST,
        /** This server has no leader, is behind the reader, or stops. Another one can continue. */
        UNAVAILABLE
    }

    /** Returns the event for a change. */
    byte[] change(TreeChange change);

    /** Returns an event that reports that the reader has received everything up to a place. */
    byte[] position(Cursor cursor);

    /** Returns the last event of a stream. */
    byte[] end(End reason);
}
