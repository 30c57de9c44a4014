package io.paddock.server.ensemble.peer;

import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftRole;
import io.paddock.raft.RaftStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The report of a server about its data and its part in Raft, as part of its {@link PeerStatus}.
 *
 * @param phase how far it takes part
 * @param isLost whether it has lost data and not caught up yet
 * @param isDamaged whether its store is damaged, although its log and its vote still count
 * @param hasLog whether it has entries
 * @param term its newest term, 0 while it is starting
 * @param voters the voters as it knows them; empty if it does not report them
 * @param history the identity of its history, or 0
 */
public record PeerReport(
        Phase phase, boolean isLost, boolean isDamaged, boolean hasLog, long term, Set<Integer> voters, long history) {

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

    /** Returns the report of a server that has not started Raft. */
    public static PeerReport starting(IdentityMarker identity, boolean hasLog) {
        return new PeerReport(
                Phase.STARTING,
                identity.loss().isPresent(),
                false,
                hasLog,
                0,
                Set.of(),
                identity.history().get());
    }

    /** Returns the report of a server that runs Raft. */
    public static PeerReport running(
            IdentityMarker identity, RaftStatus status, List<RaftMember> members, Optional<String> damage) {
        return new PeerReport(
                status.role() == RaftRole.LEADER ? Phase.LEADING : Phase.RUNNING,
                identity.loss().isPresent(),
                damage.isPresent(),
                status.lastIndex() >= 0,
                status.term(),
                RaftMember.voters(members),
                identity.history().get());
    }

    /** Returns the report of a server of an earlier release that is starting, from its answer to the hello. */
    static PeerReport starting(Standing standing) {
        return new PeerReport(Phase.STARTING, false, false, standing == Standing.NOT_YET, 0, Set.of(), 0);
    }

    /** Returns whether the server runs Raft with everything that it has promised. */
    public boolean isIntact() {
        return phase != Phase.STARTING && !isLost;
    }
}
