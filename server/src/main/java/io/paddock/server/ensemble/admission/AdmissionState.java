package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogPosition;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The state of the admission of one start. Only the record survives a crash.
 *
 * @param record as it is on disk
 * @param phase how far the server takes part
 * @param trusted the peers that have confirmed this start, and whose own data is not in doubt
 * @param aware the peers that have confirmed this start and have no evidence against it; only they get Raft's requests
 * @param sponsors the peers that get the vote of a learner although their logs end before its floor
 * @param electable after a cut of its log or a move, the only servers that it may help to elect
 * @param runsRaft whether an earlier step has let Raft start
 * @param hasServed whether the server has served since its start
 * @param bootstrapAtMs when a new server stops waiting for the remaining ones, or 0 while too few have answered
 */
public record AdmissionState(
        ServerRecord record,
        Phase phase,
        Set<Integer> trusted,
        Set<Integer> aware,
        Set<Integer> sponsors,
        Optional<Set<Integer>> electable,
        boolean runsRaft,
        boolean hasServed,
        long bootstrapAtMs) {
    /** Stands for this server in {@link #electable}. */
    static final int SELF = Integer.MIN_VALUE;

    /** Copies the sets. */
    public AdmissionState {
        trusted = Set.copyOf(trusted);
        aware = Set.copyOf(aware);
        sponsors = Set.copyOf(sponsors);
    }

    /** Returns the state in which a server starts with this record on its disk. */
    public static AdmissionState atStart(ServerRecord stored, long nowMs) {
        Phase phase = stored.condition() == ServerRecord.Condition.FENCED ? Phase.FENCED : Phase.ASKING;
        return new AdmissionState(
                stored.with(stored.counters().restarted(nowMs)),
                phase,
                Set.of(),
                Set.of(),
                Set.of(),
                Optional.empty(),
                false,
                false,
                0);
    }

    /** Returns the state with another record. */
    public AdmissionState with(ServerRecord changed) {
        return new AdmissionState(
                changed, phase, trusted, aware, sponsors, electable, runsRaft, hasServed, bootstrapAtMs);
    }

    /** Returns the state in which these peers must confirm this start again. */
    AdmissionState forgetting(Set<Integer> peers) {
        return new AdmissionState(
                record,
                phase,
                without(trusted, peers),
                without(aware, peers),
                sponsors,
                electable,
                runsRaft,
                hasServed,
                bootstrapAtMs);
    }

    private static Set<Integer> without(Set<Integer> peers, Set<Integer> others) {
        return peers.stream().filter(peer -> !others.contains(peer)).collect(Collectors.toSet());
    }

    /** Returns the state of a server whose Raft is closing, and that no peer may rely on. */
    AdmissionState withdrawn() {
        return new AdmissionState(
                record, Phase.ASKING, Set.of(), aware, Set.of(), Optional.empty(), true, hasServed, 0);
    }

    /** Returns whether the server sends Raft's requests to this peer. */
    public boolean maySendTo(int peer) {
        return aware.contains(peer);
    }

    /** Returns whether the server accepts entries and snapshots from this leader. */
    public boolean mayFollow(int leader) {
        return phase.takesPart() && trusted.contains(leader);
    }

    /** Returns whether Raft may consider a candidate. A learner votes as if its log had reached its floor. */
    public boolean mayVoteFor(int candidate, LogPosition last) {
        return mayFollow(candidate)
                && isElectable(candidate)
                && (!last.isBefore(record.floor()) || sponsors.contains(candidate));
    }

    /** Returns whether the server may start an election. */
    public boolean mayCampaign() {
        return phase == Phase.MEMBER && isElectable(SELF);
    }

    /** Returns whether the server waits for answers before it takes part in an election. */
    boolean waitsForPeers() {
        return phase == Phase.ASKING || electable.filter(Set::isEmpty).isPresent();
    }

    private boolean isElectable(int server) {
        return electable.isEmpty() || electable.get().contains(server);
    }

    /** Returns whether the server may count the vote of this peer. */
    public boolean mayAskForVote(int voter) {
        return mayCampaign() && trusted.contains(voter);
    }

    /** Returns whether the server may serve read-only clients while it has no leader. */
    public boolean mayServeReads() {
        return phase == Phase.MEMBER || (phase == Phase.ASKING && record.loss().isEmpty());
    }
}
