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

    /** Called when a server that had lost its data has caught up, and that is on disk. May wait for the disk. */
    default void caughtUp() {}
}
