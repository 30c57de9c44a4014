package io.paddock.raft;

import java.util.List;

/** Receives changes of the members from {@link RaftNode}, and asks other servers about this server's membership. */
public interface MembershipCallbacks {

    /**
     * Called when the members may have changed. Any thread, in no particular order, so use it only to find addresses.
     * Must not block.
     */
    void membersChanged(List<RaftMember> members);

    /**
     * Called with members that a leader has sent before they are in this server's log. Use them only to find addresses.
     * Must not block.
     */
    void membersRemembered(List<RaftMember> members);

    /**
     * Returns whether other servers report that this one is not a member, and none reports that it is. The leader overrules the others. A server that
     * was down when it was removed has no other way to learn it. May block for some seconds.
     */
    boolean confirmsRemoval();

    /** Returns whether another server reports that this one is a member of its ensemble. May block likewise. */
    boolean confirmsMembership();

    /** Returns what decides with which servers this one takes part. */
    default PeerGuard guard() {
        return PeerGuard.OPEN;
    }
}
