package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogMembership;
import io.paddock.raft.RaftMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Chooses which servers to probe, and how often. A server that serves and trusts all its peers probes none. */
final class Contacts {
    static final long SHORT_PAUSE_MS = 200;
    static final long LONG_PAUSE_MS = 1_000;
    private static final long SERVING_PAUSE_MS = 2_000;

    /** An ordinary election ends within this time, and needs no probes. */
    private static final long ELECTION_MS = 500;

    /** After so long in one phase, the server is waiting for a person. */
    private static final long HURRY_MS = 10_000;

    private final PeerNetwork network;
    private final Probes probes;
    private volatile Optional<ServerReport> invitation = Optional.empty();
    private volatile List<RaftMember> newcomers = List.of();
    private LogMembership inviters = LogMembership.NONE;
    private Phase phase = Phase.FENCED;
    private ServerReport.Service service = ServerReport.Service.NOT_YET;
    private long sinceMs;
    private long invitedMs;

    Contacts(PeerNetwork network, Probes probes) {
        this.network = network;
        this.probes = probes;
    }

    /** Another server misses this one, which may know none of the current members. Any thread. */
    void invited(ServerReport leader) {
        invitation = Optional.of(leader);
    }

    /** Sets the servers that this leader is adding. Any thread. */
    void adding(List<RaftMember> servers) {
        newcomers = servers;
        servers.forEach(server -> probes.hasChanged(server.id()));
    }

    /**
     * Makes the calls that follow from a step. The admission thread.
     *
     * @param missing the members that do not answer this server as their leader
     */
    void follow(Step step, LocalFacts facts, Map<Integer, ProbeReply> replies, Set<Integer> missing) {
        ServerReport own = ServerReport.of(step.state(), facts);
        if (own.phase() != phase || own.service() != service) {
            phase = own.phase();
            service = own.service();
            sinceMs = facts.nowMs();
            inviters = own.isServing() ? LogMembership.NONE : inviters;
        }
        takeInvitation(own, facts.settings(), replies);
        Set<Integer> known = locate(step, own, facts.settings());
        Set<Integer> wanted = new TreeSet<>(known);
        long lastedMs = facts.nowMs() - sinceMs;
        boolean isCalm = own.isServing() || (phase == Phase.MEMBER && own.hasServed() && lastedMs < ELECTION_MS);
        if (isCalm && !knowsOfLaterStart(step, replies)) {
            wanted.removeIf(peer -> isSettled(step.state(), peer, replies) && !missing.contains(peer));
        }
        long waitingMs = lastedMs < HURRY_MS ? SHORT_PAUSE_MS : LONG_PAUSE_MS;
        probes.poll(
                known,
                wanted,
                step.announceTo(),
                own.isServing() ? SERVING_PAUSE_MS : waitingMs,
                step.state().record().counters());
        if (facts.nowMs() - invitedMs >= LONG_PAUSE_MS) {
            invitedMs = facts.nowMs();
            replies.forEach((peer, reply) -> {
                ServerReport ofPeer = reply.report();
                boolean isDue = !ofPeer.membership().includes(facts.self())
                        && (missing.contains(peer) || needsVote(own, peer, ofPeer));
                if (isDue && !step.foreign().contains(peer)) {
                    network.invite(peer, PeerAnswer.of(step.state(), facts, peer));
                }
            });
        }
    }

    /** Such a server needs all answers, because it restarts once the others serve without it. See {@link Disputes}. */
    private static boolean knowsOfLaterStart(Step step, Map<Integer, ProbeReply> replies) {
        RollbackCounters counters = step.state().record().counters();
        return replies.entrySet().stream()
                .anyMatch(reply -> !step.foreign().contains(reply.getKey())
                        && counters.isBefore(reply.getValue().lastSeen()));
    }

    /** Without a leader, a voter that has missed a membership change can learn of the new voters only from them. */
    static boolean needsVote(ServerReport own, int peer, ServerReport ofPeer) {
        return !own.isServing()
                && own.membership().hasVoter(peer)
                && ofPeer.clusterId() == own.clusterId()
                && ofPeer.last().isBefore(own.last());
    }

    /** A server without an ID may be a new one at a reused address, so its own lines count first. */
    private void takeInvitation(ServerReport own, AdmissionSettings settings, Map<Integer, ProbeReply> replies) {
        Optional<ServerReport> taken = invitation;
        invitation = Optional.empty();
        taken.filter(leader -> ClusterId.isNamed(own.clusterId())
                        ? leader.clusterId() == own.clusterId()
                        : settings.has(AdmissionSettings.Option.RECONFIG)
                                && replies.values().stream()
                                        .allMatch(reply -> reply.report().showsEnsemble()))
                .ifPresent(leader -> inviters = leader.membership());
    }

    private Set<Integer> locate(Step step, ServerReport own, AdmissionSettings settings) {
        List<RaftMember> further = new ArrayList<>(own.membership().servers());
        further.addAll(newcomers);
        further.addAll(inviters.servers());
        network.locate(step.membership(), further);
        Set<Integer> known = new TreeSet<>();
        further.forEach(server -> known.add(server.id()));
        step.membership().servers().forEach(server -> known.add(server.id()));
        if (!own.isServing() || !settings.has(AdmissionSettings.Option.RECONFIG)) {
            settings.listed().forEach(server -> known.add(server.id()));
        }
        known.remove(settings.self());
        return known;
    }

    private static boolean isSettled(AdmissionState state, int peer, Map<Integer, ProbeReply> replies) {
        boolean hasAllowance =
                replies.containsKey(peer) && replies.get(peer).report().allowsWiped();
        return state.trusted().contains(peer)
                && (!hasAllowance || state.record().spentAllowances().contains(peer));
    }
}
