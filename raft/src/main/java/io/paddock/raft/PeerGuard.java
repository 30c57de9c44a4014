package io.paddock.raft;

/**
 * Decides with which servers this one takes part in Raft. A refused request looks like a lost one to its sender. Called
 * for every request, by any thread; must not block.
 */
public interface PeerGuard {

    /** Refuses nothing. */
    PeerGuard OPEN = new PeerGuard() {};

    /** Returns whether this server accepts entries and snapshots from the leader of {@code term}. */
    default boolean mayFollow(int leader, long term) {
        return true;
    }

    /** Returns whether this server answers a candidate. */
    default boolean mayVoteFor(int candidate) {
        return true;
    }

    /** Returns whether this server asks another one for its vote. */
    default boolean mayAskForVote(int voter) {
        return true;
    }

    /**
     * Returns whether this server has lost its data while the ensemble had more than two voters. Its log cannot show
     * that: while it catches up, the log has the members of the past.
     */
    default boolean wasLostAmongMoreThanTwo() {
        return false;
    }

    /** Returns the history of this server, which goes with each request and is opaque here. Negative to send none. */
    default long history() {
        return -1;
    }

    /**
     * Returns whether this server answers one that has sent this {@link #history}.
     *
     * @param leads whether the request has entries or a snapshot for this server
     */
    default boolean sharesHistory(int sender, long history, boolean leads) {
        return true;
    }

    /** Called when a server that had lost its data has caught up, and that is on disk. May wait for the disk. */
    default void caughtUp() {}
}
