package io.paddock.raft.adversary;

import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.server.ensemble.admission.AdmissionState;
import io.paddock.server.ensemble.admission.PeerAnswer;
import io.paddock.server.ensemble.admission.ProbeReply;
import io.paddock.server.ensemble.admission.RollbackCounters;
import io.paddock.simulation.Reverted;
import java.util.Collection;

/** Leaves out one safeguard of the admission at a time. */
public final class UnsafeAdmission {

    /** Without it, a learner votes for a log that lacks entries which it has acknowledged. */
    static final String FLOOR = "FLOOR";

    /** Without it, servers exchange votes before they have confirmed each other's start. */
    static final String CONFIRMATION = "CONFIRMATION";

    /** Without it, a server ignores that its peers have seen a later start of it. */
    static final String INCARNATIONS = "INCARNATIONS";

    /** Without it, one witness with an outdated log is enough for a floor. */
    static final String QUORUM_OF_WITNESSES = "QUORUM_OF_WITNESSES";

    /** Without it, a leader sends entries to a member that has not confirmed its start. */
    static final String AWARE_FOLLOWERS = "AWARE_FOLLOWERS";

    private UnsafeAdmission() {}

    /** Replaces {@link AdmissionState#maySendTo}. */
    public static boolean maySendTo(AdmissionState state, int peer) {
        return Reverted.has(CONFIRMATION) || Reverted.has(AWARE_FOLLOWERS) || state.maySendTo(peer);
    }

    /** Replaces {@link AdmissionState#mayVoteFor}. */
    public static boolean mayVoteFor(AdmissionState state, int candidate, LogPosition last) {
        return Reverted.has(CONFIRMATION)
                || state.mayVoteFor(
                        candidate, Reverted.has(FLOOR) ? state.record().floor() : last);
    }

    /** Replaces {@link AdmissionState#mayAskForVote}. */
    public static boolean mayAskForVote(AdmissionState state, int voter) {
        return Reverted.has(CONFIRMATION) ? state.mayCampaign() : state.mayAskForVote(voter);
    }

    /** Replaces {@link AdmissionState#mayFollow}. */
    public static boolean mayFollow(AdmissionState state, int leader) {
        return Reverted.has(CONFIRMATION) || state.mayFollow(leader);
    }

    /** Replaces {@link PeerAnswer#replyOf}. */
    public static ProbeReply replyOf(PeerAnswer answer, int peer, RollbackCounters before) {
        ProbeReply reply = answer.replyOf(peer, before);
        return Reverted.has(INCARNATIONS)
                ? new ProbeReply(
                        reply.report(),
                        0,
                        reply.hasConfirmed(),
                        reply.evidence(),
                        reply.isReplaced(),
                        reply.isAllowanceSpent(),
                        reply.roster())
                : reply;
    }

    /** Replaces {@link Quorum#meetsEveryOldAndNewQuorum}. */
    public static boolean meetsEveryOldAndNewQuorum(Quorum quorum, Collection<Integer> servers) {
        return Reverted.has(QUORUM_OF_WITNESSES) || quorum.meetsEveryOldAndNewQuorum(servers);
    }
}
