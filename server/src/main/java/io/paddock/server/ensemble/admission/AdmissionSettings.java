package io.paddock.server.ensemble.admission;

import io.paddock.raft.RaftMember;
import java.util.List;
import java.util.Set;

/**
 * The part of the configuration that admission reads.
 *
 * @param self the id of this server
 * @param listed its current {@code server.N} lines; for a standalone server, itself without ports
 * @param options the switches that are on
 */
public record AdmissionSettings(int self, List<RaftMember> listed, Set<Option> options) {
    /** Copies the collections. */
    public AdmissionSettings {
        listed = List.copyOf(listed);
        options = Set.copyOf(options);
    }

    /** Returns whether the switch is on. */
    public boolean has(Option option) {
        return options.contains(option);
    }

    /** Returns whether no other server can reach this one. */
    public boolean isStandalone() {
        return isStandalone(listed);
    }

    /** Returns whether this is the membership of a standalone server. */
    public static boolean isStandalone(List<RaftMember> servers) {
        return servers.size() == 1 && servers.get(0).raftPort() == RaftMember.NO_PORT;
    }

    /** See {@link ProbeReply#roster}. */
    String roster() {
        return has(Option.RECONFIG) && !RaftMember.votes(listed).hasGroups() ? "" : RaftMember.roster(listed);
    }

    /** A switch. */
    public enum Option {
        /** {@code reconfigEnabled}: the lines may be out of date. */
        RECONFIG,
        /** {@code paddock.allowWipedServer}. */
        ALLOW_WIPED,
        /** {@code paddock.startAlone}. */
        START_ALONE,
        /** {@code paddock.newEnsembleNeedsAll}. */
        BOOTSTRAP_NEEDS_ALL,
        /** A quorum has just agreed with this server on the state of a ZooKeeper ensemble, so it need not ask. */
        MIGRATED
    }
}
