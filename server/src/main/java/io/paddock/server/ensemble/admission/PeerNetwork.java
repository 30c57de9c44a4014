package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogMembership;
import io.paddock.raft.RaftMember;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The calls that {@link Admission} makes to other servers. None blocks, and each result completes or fails in the end. */
public interface PeerNetwork {
    /**
     * Sets where servers are, in addition to the {@code server.N} lines.
     *
     * @param members the newest membership
     * @param further other servers that are to be probed
     */
    void locate(LogMembership members, List<RaftMember> further);

    /** Returns whether a peer may be at an address that no probe has tried. */
    default boolean hasNewAddress(int peer) {
        return false;
    }

    /** Returns whether this server has left its address in this membership, while others have stayed at theirs. */
    default boolean hasMoved(LogMembership ownLog) {
        return false;
    }

    /** Returns the result of {@link Admission#answer} at a peer. */
    CompletionStage<PeerAnswer> probe(int peer);

    /** Calls {@link Admission#recordStart} at a peer. */
    CompletionStage<?> announce(int peer);

    /** Calls {@link Admission#invited} at a peer, if it can be reached. */
    void invite(int peer, PeerAnswer invitation);
}
