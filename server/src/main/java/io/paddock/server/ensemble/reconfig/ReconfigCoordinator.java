package io.paddock.server.ensemble.reconfig;

import io.paddock.outcome.ErrorCode;
import io.paddock.quorum.Voters;
import io.paddock.raft.MembersOutcome;
import io.paddock.raft.PeerState;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.EnsembleText;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.server.ensemble.peer.PeerChannel;
import io.paddock.server.ensemble.protocol.ChangeAnswer;
import io.paddock.server.ensemble.protocol.ChangeRequest;
import io.paddock.server.ensemble.protocol.Presence;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the members on the leader: checks that the new ensemble has a quorum, and then changes Raft's members one at
 * a time. Thread-safe; may block. Runs one change at a time.
 */
public final class ReconfigCoordinator {

    private static final Logger LOG = LoggerFactory.getLogger(ReconfigCoordinator.class);
    /** How long a server that has lost the leadership waits for the outcome of a step. */
    private static final long OUTCOME_MS = 10_000;

    private static final long QUORUM_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long BUSY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final int self;
    private final long silenceMs;
    private final RaftNode raft;
    private final PeerChannel peers;
    private final ConfigNode config;
    private final MemberAddresses addresses;
    private final AbsentObservers absent;
    private final AtomicBoolean isBusy = new AtomicBoolean();

    /**
     * @param self this server's id
     *
     * @param silenceMs a voter that was silent for longer does not count
     * @param addresses the current addresses of the members
     */
    public ReconfigCoordinator(
            int self,
            long silenceMs,
            RaftNode raft,
            PeerChannel peers,
            ConfigNode config,
            MemberAddresses addresses,
            AbsentObservers absent) {
        this.absent = absent;
        this.addresses = addresses;
        this.self = self;
        this.silenceMs = silenceMs;
        this.raft = raft;
        this.peers = peers;
        this.config = config;
    }

    /** Returns whether a change is in progress on this server. */
    public boolean isBusy() {
        return isBusy.get();
    }

    /** Processes a request of another server or of this one. Returns after the change was made or has failed. */
    public ChangeAnswer change(ChangeRequest request) {
        if (!raft.isLeaderReady()) {
            return ChangeAnswer.AGAIN;
        }
        if (!isBusy.compareAndSet(false, true)) {
            return ChangeAnswer.BUSY;
        }
        try {
            ChangeAnswer answer = begin(request);
            LOG.info(
                    "result of changing the members from version 0x{} to {}: {}",
                    Long.toHexString(request.version()),
                    request.wanted(),
                    answer);
            return answer;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return ChangeAnswer.AGAIN;
        } finally {
            isBusy.set(false);
        }
    }

    /**
     * Writes new addresses of members to the log. It does not count as {@link #isBusy busy}: a client's change waits for it,
     * because that client has no reason to expect a conflict.
     */
    synchronized MembersOutcome move(List<RaftMember> logged, List<RaftMember> wanted) throws InterruptedException {
        return await(raft.setMembers(logged, wanted), MembersOutcome.NOT_LEADER);
    }

    private synchronized ChangeAnswer begin(ChangeRequest request) throws InterruptedException {
        EnsembleText stored = config.read().ensemble();
        if (stored.version() != request.version()) {
            // This server may be behind the one that sent the request.
            return stored.version() < request.version() ? ChangeAnswer.AGAIN : ChangeAnswer.OUTDATED;
        }
        List<RaftMember> now = addresses.current(raft.members());
        List<RaftMember> before = RaftMembers.raft(stored.members());
        List<RaftMember> wanted = RaftMembers.raft(sorted(request.wanted()));
        if (absent.areAllowed()) {
            wanted = without(wanted, stillAbsent(before, wanted, now));
            before = without(before, newObservers(before, now));
        }
        if (movesAMember(before, wanted)) {
            LOG.warn("a member's address cannot be changed: remove it, and add it at its new address");
            return ChangeAnswer.WRONG;
        }
        if (!MembersPath.isBetween(before, wanted, now)) {
            return ChangeAnswer.AGAIN;
        }
        Set<Integer> gone = goneVoters(now, wanted);
        if (!awaitQuorum(now, wanted, gone)) {
            return ChangeAnswer.NO_QUORUM;
        }
        if (!request.mayChange()) {
            return ChangeAnswer.NO_RIGHT;
        }
        ChangeAnswer answer = go(MembersPath.of(now, wanted, self, gone), wanted);
        if (answer == ChangeAnswer.NO_QUORUM || answer == ChangeAnswer.WRONG) {
            ChangeAnswer back = go(MembersPath.of(addresses.current(raft.members()), before, self, gone), before);
            LOG.info("the membership change failed; result of rolling it back: {}", back);
        }
        return answer;
    }

    /** Returns the wanted observers that Raft does not get in this change. One that was absent before must not hold up another change. */
    private List<RaftMember> stillAbsent(List<RaftMember> before, List<RaftMember> wanted, List<RaftMember> now) {
        List<RaftMember> observers = newObservers(wanted, now);
        List<RaftMember> asked = wanted.equals(before) ? observers : without(observers, before);
        Set<Integer> answering = Greetings.of(asked, peers).keySet();
        return observers.stream()
                .filter(observer -> !answering.contains(observer.id()))
                .toList();
    }

    private static List<RaftMember> newObservers(List<RaftMember> servers, List<RaftMember> now) {
        Set<Integer> members = RaftMembers.byId(now).keySet();
        return servers.stream()
                .filter(server -> server.observer() && !members.contains(server.id()))
                .toList();
    }

    private static List<RaftMember> without(List<RaftMember> servers, List<RaftMember> others) {
        return servers.stream().filter(server -> !others.contains(server)).toList();
    }

    /**
     * Returns the voters that have stopped or are about to, if the change may take a vote away. Raft notices a stop only
     * after a while. Servers that wait to stop do not leave while {@link #isBusy}.
     */
    private Set<Integer> goneVoters(List<RaftMember> now, List<RaftMember> wanted) {
        if (RaftMember.voters(wanted).containsAll(RaftMember.voters(now)) && !MembersPath.hasGroups(now, wanted)) {
            return new HashSet<>();
        }
        List<RaftMember> voters = now.stream()
                .filter(member -> member.id() != self && !member.observer())
                .toList();
        Set<Integer> gone = new HashSet<>(RaftMember.voters(voters));
        Greetings.of(voters, peers).forEach((id, greeting) -> {
            if (greeting.status().intent() != Presence.Intent.LEAVING) {
                gone.remove(id);
            }
        });
        return gone;
    }

    private static List<EnsembleMember> sorted(List<EnsembleMember> members) {
        return new EnsembleText(members, 0).members();
    }

    private static boolean movesAMember(List<RaftMember> before, List<RaftMember> wanted) {
        Map<Integer, RaftMember> known = RaftMembers.byId(before);
        return wanted.stream()
                .anyMatch(member ->
                        known.containsKey(member.id()) && !member.isAtSameAddressesAs(known.get(member.id())));
    }

    /** Waits, because a server that has just started may not have answered yet. */
    private boolean awaitQuorum(List<RaftMember> now, List<RaftMember> wanted, Set<Integer> gone) {
        long begin = System.nanoTime();
        Map<Integer, RaftMember> members = RaftMembers.byId(now);
        List<RaftMember> added = wanted.stream()
                .filter(member -> !members.containsKey(member.id()))
                .toList();
        while (true) {
            Map<Integer, PeerChannel.Greeting> greetings = Greetings.of(added, peers);
            if (hasServerOfACopy(greetings)) {
                return false;
            }
            Set<Integer> there = answering(added, gone);
            there.addAll(greetings.keySet());
            // Raft does not add a server that does not answer.
            List<RaftMember> silent = added.stream()
                    .filter(member -> !there.contains(member.id()))
                    .toList();
            if (silent.isEmpty() && Quorum.ofMembers(wanted).isMetBy(there)) {
                return true;
            }
            if (System.nanoTime() - begin >= QUORUM_TIMEOUT_NANOS) {
                silent.forEach(member -> LOG.warn("cannot add {}: it does not answer; start it first", member));
                return false;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /** Such a server could never follow this one, and the probes between them could fence either. */
    private boolean hasServerOfACopy(Map<Integer, PeerChannel.Greeting> greetings) {
        List<Integer> found = greetings.keySet().stream()
                .filter(id -> peers.knowsACopy(id, greetings.get(id)))
                .toList();
        found.forEach(id -> LOG.warn(
                "cannot add server {}: it belongs to another copy of this ensemble; check its address, or remove its data",
                id));
        return !found.isEmpty();
    }

    /** Returns the members that answer. */
    private Set<Integer> answering(List<RaftMember> added, Set<Integer> gone) {
        Set<Integer> there = new HashSet<>(Set.of(self));
        raft.status().peers().stream()
                .filter(peer -> peer.silentMs() <= silenceMs)
                .map(PeerState::id)
                .forEach(there::add);
        there.removeAll(gone);
        added.forEach(member -> there.remove(member.id()));
        return there;
    }

    private ChangeAnswer go(MembersPath path, List<RaftMember> wanted) throws InterruptedException {
        for (List<RaftMember> stop : path.stops()) {
            if (stop.stream().noneMatch(member -> member.id() == self && !member.observer())) {
                transferLeadership(wanted);
                return ChangeAnswer.AGAIN;
            }
            MembersOutcome outcome = step(stop);
            switch (outcome) {
                case CHANGED -> LOG.info("the members are now {}", stop);
                case NOT_LEADER, NOT_AS_EXPECTED, BUSY -> {
                    return ChangeAnswer.AGAIN;
                }
                case NEW_SERVER_SILENT -> {
                    LOG.warn(
                            "a new server gets no entries: check its log, and that this server reaches both of its ports");
                    return ChangeAnswer.NO_QUORUM;
                }
                case REFUSED -> {
                    return ChangeAnswer.WRONG;
                }
            }
        }
        return ChangeAnswer.DONE;
    }

    /** A new leader, or one that has just made a change, briefly reports that it is busy. */
    private MembersOutcome step(List<RaftMember> stop) throws InterruptedException {
        long begin = System.nanoTime();
        MembersOutcome outcome = MembersOutcome.BUSY;
        while (outcome == MembersOutcome.BUSY && System.nanoTime() - begin < BUSY_TIMEOUT_NANOS) {
            List<RaftMember> remembered = raft.members();
            outcome = await(raft.setMembers(remembered, asRemembered(stop, remembered)), MembersOutcome.NOT_LEADER);
            if (outcome == MembersOutcome.BUSY) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
        return outcome;
    }

    /** Only {@link #move} changes the addresses of a member. */
    private static List<RaftMember> asRemembered(List<RaftMember> members, List<RaftMember> remembered) {
        Map<Integer, RaftMember> known = RaftMembers.byId(remembered);
        return members.stream()
                .map(member -> {
                    RaftMember old = known.getOrDefault(member.id(), member);
                    return ServerAddress.of(old).applyTo(member).withClientAddress(old.clientAddress());
                })
                .toList();
    }

    /** A new server may need any time to catch up. Raft itself gives up on one that does not answer. */
    private <T> T await(CompletionStage<T> stage, T otherwise) throws InterruptedException {
        CompletableFuture<T> future = stage.toCompletableFuture();
        long term = raft.term();
        while (true) {
            try {
                return future.get(OUTCOME_MS, TimeUnit.MILLISECONDS);
            } catch (ExecutionException | TimeoutException failed) {
                if (failed instanceof ExecutionException || !raft.isLeaderReady() || raft.term() != term) {
                    LOG.info("the outcome of a step of the membership change is unknown", failed);
                    return otherwise;
                }
            }
        }
    }

    /** Transfers the leadership to a server that will still have a vote. */
    private void transferLeadership(List<RaftMember> wanted) throws InterruptedException {
        Set<Integer> heirs = raft.members().stream()
                .filter(member -> member.id() != self && !member.observer())
                .map(RaftMember::id)
                .collect(Collectors.toSet());
        Voters weights = RaftMember.votes(wanted);
        heirs.removeIf(heir -> weights.weightOf(heir) == 0);
        OptionalInt heir = raft.status().peers().stream()
                .filter(peer -> heirs.contains(peer.id()) && peer.silentMs() <= silenceMs)
                .sorted((a, b) -> Long.compare(b.matchIndex(), a.matchIndex()))
                .mapToInt(PeerState::id)
                .findFirst();
        if (heir.isEmpty()) {
            LOG.warn("cannot transfer the leadership: none of servers {} answers; start them", heirs);
            return;
        }
        boolean isDone = await(raft.transferLeadership(heir.getAsInt()), false);
        LOG.info("tried to transfer the leadership to server {}; succeeded: {}", heir.getAsInt(), isDone);
    }

    /** Returns the client's error for a final reply. */
    static ErrorCode error(ChangeAnswer answer, boolean namesVersion) {
        return switch (answer) {
            case DONE -> ErrorCode.OK;
            case BUSY -> ErrorCode.RECONFIG_IN_PROGRESS;
            case OUTDATED -> namesVersion ? ErrorCode.BAD_VERSION : ErrorCode.RECONFIG_IN_PROGRESS;
            case NO_QUORUM -> ErrorCode.NEW_CONFIG_NO_QUORUM;
            case NO_RIGHT -> ErrorCode.NO_AUTH;
            case WRONG -> ErrorCode.BAD_ARGUMENTS;
            case AGAIN -> throw new IllegalStateException("expected a final answer but got " + answer);
        };
    }
}
