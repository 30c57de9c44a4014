package io.paddock.session;

import io.paddock.tree.Bytes;

/**
 * A session in the replicated state.
 *
 * @param id the id, whose top byte is the id of the server that created it; 0 for {@link #ABSENT} only
 * @param password 16 random bytes, which a client needs to resume the session
 * @param timeoutMs the timeout that was negotiated last
 * @param owner the connection that owns it
 */
public record Session(long id, Bytes password, int timeoutMs, Owner owner) {

    /** Represents a session that does not exist. */
    public static final Session ABSENT = new Session(0, Bytes.NULL, 0, new Owner(0, 0));

    private static final long NO_CONNECTION = Long.MIN_VALUE;

    /** Returns whether the session exists: false for {@link #ABSENT} only. */
    public boolean exists() {
        return id != 0;
    }

    /**
     * Returns this session after some of its ephemerals were removed for its end. No connection owns it, and no client
     * can resume it.
     */
    public Session ending() {
        return new Session(id, password, timeoutMs, new Owner(owner.server(), NO_CONNECTION));
    }

    /** Returns whether this is a result of {@link #ending}. */
    public boolean isEnding() {
        return owner.connection() == NO_CONNECTION;
    }

    @Override
    public String toString() {
        return "session 0x" + Long.toHexString(id) + " of " + owner + ", " + timeoutMs + " ms";
    }
}
