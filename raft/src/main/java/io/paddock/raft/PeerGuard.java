package io.paddock.raft;

import java.util.List;

/**
 * Decides with which servers this one takes part in Raft. A rejected request looks like a lost one to its sender. Called
 * for every request, by any thread; must not block, except for {@link #adding}.
 */
public interface PeerGuard {
    /** Rejects nothing. */
    PeerGuard OPEN = new PeerGuard() {};

    /** Why a server whose release is too old is refused, and what to do. */
    String OUTDATED = "it runs a release before 0.7.0. Stop that server, and start it with this release";

    /** Returns whether a server is known to run a release that is too old. No request goes to it or is taken from it. */
    default boolean isOutdated(int peer) {
        return false;
    }

    /** Returns whether this server sends requests to a peer. One that has entries of a start must know of that start. */
    default boolean maySendTo(int peer) {
        return true;
    }

    /** Called before this leader sends entries to servers that are to become members. May wait for the disk. */
    default void adding(List<RaftMember> newcomers) {}

    /** Called when they have become members, or the change has failed. Must not block. */
    default void addingEnded() {}

    /** Returns whether this server accepts entries and snapshots from this leader. */
    default boolean mayFollow(int leader) {
        return true;
    }

    /** Returns whether this server answers a candidate whose log ends at {@code last}. */
    default boolean mayVoteFor(int candidate, LogPosition last) {
        return true;
    }

    /** Returns whether this server starts elections. Call {@link RaftNode#guardChanged} when the answer changes. */
    default boolean mayCampaign() {
        return true;
    }

    /** Returns whether this server asks another one for its vote. */
    default boolean mayAskForVote(int voter) {
        return mayCampaign();
    }

    /** Returns the cluster ID of this server, which goes with each request and is opaque here. Negative to send none. */
    default long clusterId() {
        return -1;
    }

    /** Returns whether this server answers one that has sent this {@link #clusterId}. */
    default boolean accepts(long clusterId) {
        return true;
    }

    /** Returns the number of this start, which goes with each request. Later starts have higher ones. 0 to send none. */
    default long incarnation() {
        return 0;
    }

    /** Returns the last start of a peer that this server has confirmed, or 0. Nothing from an earlier one counts. */
    default long startOf(int peer) {
        return 0;
    }

    /** Called for each request that shows that the leader's log lacks an entry which this non-voter has applied. */
    default void contradicted(LogPosition applied) {}

    /** Called when the membership or {@link RaftView#isCurrent} has changed. */
    default void raftChanged() {}

    /** Returns whether a peer cannot follow this server until the guard has written its record. */
    default boolean keepsPeerWaiting() {
        return false;
    }

    /** Returns how long the guard has been writing its record to disk, or 0. */
    default long writingMs() {
        return 0;
    }
}
