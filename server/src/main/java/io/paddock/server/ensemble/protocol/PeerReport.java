package io.paddock.server.ensemble.protocol;

import java.util.Set;

/**
 * The summary of a server's data and its part in Raft, as part of its {@link PeerStatus}.
 *
 * @param phase how far it takes part
 * @param isLost whether it has lost data and not caught up yet
 * @param isDamaged whether its store is damaged, although its log and its vote still count
 * @param hasLog whether it has entries
 * @param term its newest term, 0 while it is starting
 * @param voters the voters as it knows them; empty while it is starting
 * @param clusterId its cluster ID, or 0
 */
public record PeerReport(
        Phase phase,
        boolean isLost,
        boolean isDamaged,
        boolean hasLog,
        long term,
        Set<Integer> voters,
        long clusterId) {

    /** How far a server takes part in Raft. */
    public enum Phase {
        /** It has not started Raft, or is out of service. */
        STARTING,
        /** It runs Raft and does not lead. */
        RUNNING,
        /** It considers itself the leader of its term. */
        LEADING
    }

    public PeerReport {
        voters = Set.copyOf(voters);
    }

    /** Returns whether the server runs Raft with everything that it has promised. */
    public boolean isIntact() {
        return phase != Phase.STARTING && !isLost;
    }
}
