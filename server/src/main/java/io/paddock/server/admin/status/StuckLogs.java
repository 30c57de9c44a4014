package io.paddock.server.admin.status;

import io.paddock.raft.PeerState;
import io.paddock.raft.RaftStatus;
import io.paddock.server.ensemble.protocol.RaftReport;
import java.util.HashMap;
import java.util.Map;

/** Finds out from a leader's successive statuses for how long the log of each follower has not advanced. Guarded by this. */
final class StuckLogs {
    /** The followers that lacked entries in the last status. */
    private Map<Integer, Sighting> lacking = Map.of();

    private record Sighting(long term, long matchIndex, long sinceMs) {}

    /** Returns the followers in this status, by id. */
    synchronized Map<Integer, RaftReport.Follower> followersIn(RaftStatus status, long nowMs) {
        Map<Integer, Sighting> still = new HashMap<>();
        Map<Integer, RaftReport.Follower> followers = new HashMap<>();
        for (PeerState peer : status.peers()) {
            Sighting before = lacking.get(peer.id());
            boolean isSame =
                    before != null && before.term() == status.term() && before.matchIndex() == peer.matchIndex();
            long sinceMs = before != null && isSame ? before.sinceMs() : nowMs;
            if (peer.matchIndex() < status.lastIndex()) {
                still.put(peer.id(), new Sighting(status.term(), peer.matchIndex(), sinceMs));
            }
            followers.put(
                    peer.id(), new RaftReport.Follower(Math.max(0, peer.silentMs()), Math.max(0, nowMs - sinceMs)));
        }
        lacking = still;
        return followers;
    }
}
