package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogContent;
import io.paddock.raft.LogPosition;
import io.paddock.raft.PeerGuard;
import io.paddock.raft.PeerState;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.raft.RaftView;
import io.paddock.raft.StartMode;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import io.paddock.server.ensemble.admission.Step.Action;
import io.paddock.server.process.RestartHandler;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Runs {@link AdmissionRule} for one start of a server: gathers facts and answers, stores each record, and then acts. It
 * adds one check that needs the disk: no branch begins from a corrupt store.
 *
 * <p>The thread that starts the server calls {@link #start}, {@link #awaitRaft}, {@link #setAside} and {@link
 * #startRaft} in this order. The other methods are thread-safe. Changes of the record are guarded by this and wait for the
 * disk; readers take no lock.
 */
public final class Admission implements PeerGuard, AutoCloseable {
    /** A leader looks for a member that has not answered for so long. */
    private static final long MISSING_MS = 1_500;

    /** After so many steps in service without any change, the next ones are rare. Raft and peers still cause one at once. */
    private static final int SETTLING_STEPS = 30;

    private static final long IDLE_PAUSE_MS = 5_000;

    private final RecordFile file;
    private final Host host;
    private final AdmissionLog log = new AdmissionLog();
    private final OutdatedPeers outdatedPeers = new OutdatedPeers();
    private final Thread thread = new Thread(this::run, "admission");
    private final Semaphore wakeups = new Semaphore(0);
    private final Object publishing = new Object();
    private final AtomicBoolean areMarksDue = new AtomicBoolean();
    private final Map<Integer, Long> heardMarks = new ConcurrentSkipListMap<>();
    private final AtomicInteger unrecordedStarts = new AtomicInteger();
    private final CompletableFuture<Void> surveyed = new CompletableFuture<>();
    private final long startMs = System.currentTimeMillis();
    private final long startNanos = System.nanoTime();
    private volatile AdmissionState state;
    private volatile LocalFacts.Disk disk;
    private volatile Optional<Running> running = Optional.empty();
    private volatile Optional<Calls> calls = Optional.empty();
    private volatile Map<Integer, Long> foreign = Map.of();
    private volatile Set<Integer> sources = Set.of();
    private volatile Optional<String> contradiction = Optional.empty();
    private volatile Optional<String> damage = Optional.empty();
    private volatile Optional<Standstill> standstill = Optional.empty();
    private volatile String progress = "";
    private volatile boolean hasMoved;
    private volatile boolean hasEnded;
    private volatile OptionalLong writingSinceMs = OptionalLong.empty();
    private ServerRecord stored;
    private boolean isFenced;
    private Optional<ServerReport> lastReport = Optional.empty();
    private int idleSteps;
    private Optional<RecoveryOrder> waitingOrder = Optional.empty();
    private String endReason = "the start was cancelled";

    /** The server around the admission. */
    public interface Host {
        /** Returns the current settings. Any thread; must not block. */
        AdmissionSettings settings();

        /** Returns members of the log with the addresses that the ensemble has recorded. Any thread; must not block. */
        List<RaftMember> current(List<RaftMember> members);

        /** Returns whether the store is known to be corrupt. */
        default boolean hasCorruptStore() {
            return false;
        }

        /** Reads the whole store, so that {@link #hasCorruptStore} is current. */
        default void verifyStore() throws IOException {}

        /** Starts the server again. Must not block. */
        void restart(String reason);

        /** Stops the process. */
        void halt(String reason, Throwable cause);
    }

    /** The replicated state around a running Raft node. */
    public interface Replica {
        /** Returns the cluster ID in the state. Any thread; must not block. */
        long clusterId();

        /** Called after each change, with whether this server is a member that leads or has caught up. */
        void serves(boolean isServing);

        /** Stops Raft for good. Called once. */
        void fence(String reason);
    }

    /** Moves files out of the way. Peers that start wait for it, so it should not read them. */
    public interface FileMove {
        /** May be repeated, also after a crash. */
        void run() throws IOException;
    }

    private record Running(RaftNode raft, Replica replica) {}

    private record Calls(PeerNetwork network, Probes probes, Contacts contacts) {}

    /**
     * Reads the record without changing it.
     *
     * @throws IOException also if the directory belongs to another server
     */
    public Admission(RecordFile file, LocalFacts.Disk disk, Host host) throws IOException {
        this.file = file;
        this.disk = disk;
        this.host = host;
        stored = file.read();
        state = AdmissionState.atStart(stored, startMs);
    }

    /** Begins to ask the other servers. */
    public void start(PeerNetwork network) {
        Probes probes = new Probes(network, this::nowMs, wakeups::release);
        calls = Optional.of(new Calls(network, probes, new Contacts(network, probes)));
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns whether {@link #awaitRaft} may have to wait for other servers. */
    public boolean mayWait() {
        return !report().hasLog();
    }

    /**
     * Waits until Raft may start, and returns whether it may. The {@link ServerRecord#task} is due then.
     *
     * @throws IOException if the server must not start, or has requested a restart
     */
    public synchronized boolean awaitRaft(long timeoutMs) throws IOException, InterruptedException {
        long endMs = nowMs() + timeoutMs;
        while (!hasEnded && !state.runsRaft() && nowMs() < endMs) {
            wait(Math.max(1, endMs - nowMs()));
        }
        requireActive();
        return state.runsRaft();
    }

    private void requireActive() throws IOException {
        if (hasEnded) {
            throw new IOException(endReason);
        }
    }

    /**
     * Moves the files that this task names out of the way, and records that. The record is not written meanwhile, because
     * parts of it are in the log's directory.
     */
    public synchronized void setAside(ServerRecord.Task task, FileMove move) throws IOException {
        requireActive();
        move.run();
        disk = task == ServerRecord.Task.SET_ASIDE_ALL
                ? LocalFacts.Disk.EMPTY
                : new LocalFacts.Disk(LogContent.NONE, 0, disk.store(), disk.clusterId());
        change(ServerRecord::afterSettingAside);
    }

    /**
     * Starts a Raft node that has this object as its guard. If the configuration or the log is that of a standalone server,
     * also waits for the decision, which takes some seconds at most.
     *
     * @throws IOException if Raft or the server cannot start, or it has requested a restart
     */
    public void startRaft(RaftNode raft, Replica replica) throws IOException, InterruptedException {
        ServerRecord record;
        synchronized (this) {
            requireActive();
            record = state.record();
        }
        raft.forfeitTermsUpTo(record.termMin());
        if (record.task() == ServerRecord.Task.FORCE_MEMBERSHIP) {
            raft.forceMembers(record.membership().servers());
        }
        boolean isMember = record.membership().isEmpty() || record.membership().includes(file.server());
        raft.start(isMember ? StartMode.FOUNDING : StartMode.JOINING);
        running = Optional.of(new Running(raft, replica));
        wakeups.release();
        synchronized (this) {
            while (!hasEnded && mayRefuse()) {
                wait();
            }
            requireActive();
        }
    }

    private boolean mayRefuse() {
        ServerReport own = report();
        return host.settings().isStandalone()
                ? !own.phase().takesPart()
                : own.phase() == Phase.ASKING
                        && own.hasLog()
                        && !state.record().isLearning()
                        && AdmissionSettings.isStandalone(own.membership().servers());
    }

    private void run() {
        try {
            log.started(state, facts(Optional.empty()));
            while (!hasEnded) {
                long pauseMs = round();
                if (wakeups.tryAcquire(pauseMs, TimeUnit.MILLISECONDS)) {
                    wakeups.drainPermits();
                }
            }
        } catch (IOException failed) {
            fail("could not write the identity file of this server", failed);
        } catch (InterruptedException | RuntimeException | Error failed) {
            fail("could not decide how this server takes part", failed);
        }
    }

    /** A failure before Raft runs is one of the start. */
    private void fail(String reason, Throwable cause) {
        if (!hasEnded && (running.isPresent() || !(cause instanceof IOException))) {
            host.halt(reason, cause);
        }
        end(reason + ": " + cause.getMessage());
    }

    /** Makes one step, and returns the pause before the next. */
    private long round() throws IOException {
        contradiction.filter(reason -> state.phase().takesPart()).ifPresent(this::fence);
        if (running.isPresent()) {
            running.get().raft().settleCut();
        }
        Optional<RecoveryOrder> order = takeOrder();
        Probes.Results results = calls.orElseThrow().probes().results();
        AdmissionState before;
        LocalFacts facts;
        Step step;
        synchronized (this) {
            if (hasEnded) {
                return 0;
            }
            before = withMarks();
            facts = facts(order);
            step = AdmissionRule.next(before, facts, results.replies(), results.unreachable());
            if (step.action() == Action.REFUSE) {
                end(step.notice());
                return 0;
            }
            if (!before.runsRaft()
                    && order.isEmpty()
                    && branchesFromCorruptStore(before.record(), step.state().record())) {
                end(
                        "the ensemble cannot continue from this server, because its store is corrupt; run 'paddock recover' on another one, or restore a backup");
                return 0;
            }
            hasMoved = facts.hasMoved();
            commit(step.state());
            log.stepped(before, step, facts, results.replies());
            if (step.action() == Action.RESTART) {
                restart(state.record().loss().orElse(RestartHandler.NEW_MEMBERSHIP));
            }
        }
        waitingOrder = order.filter(given -> step.notice().equals(AdmissionRule.ORDER_WAITS));
        findSources(step.state(), facts, results);
        foreign = step.foreign().stream()
                .collect(Collectors.toUnmodifiableMap(
                        peer -> peer,
                        peer -> results.replies().get(peer).report().clusterId()));
        ServerReport own = ServerReport.of(step.state(), facts);
        findStandstill(own, facts, results);
        running.ifPresent(parts -> act(parts, before, step));
        Set<Integer> missing = missingMembers();
        if (step.action() == Action.WAIT || step.action() == Action.RUN) {
            calls.orElseThrow().contacts().follow(step, facts, results.replies(), missing);
        }
        long pauseMs = pauseAfter(own, results, missing);
        return step.state().equals(before) ? pauseMs : 0;
    }

    private long pauseAfter(ServerReport own, Probes.Results results, Set<Integer> missing) {
        boolean watchesPeers =
                !results.replies().isEmpty() || !results.unreachable().isEmpty() || !missing.isEmpty();
        boolean isActive = watchesPeers || !lastReport.equals(Optional.of(own));
        lastReport = Optional.of(own);
        idleSteps = isActive ? 0 : Math.min(SETTLING_STEPS, idleSteps + 1);
        if (!own.isServing()) {
            return Contacts.SHORT_PAUSE_MS / 2;
        }
        return idleSteps == SETTLING_STEPS ? IDLE_PAUSE_MS : Contacts.LONG_PAUSE_MS;
    }

    private void findStandstill(ServerReport own, LocalFacts facts, Probes.Results results) {
        Optional<Standstill> found = own.isServing()
                ? Optional.empty()
                : Outlook.of(facts.settings(), own, results.replies(), results.unreachable());
        standstill = log.lasting(found, facts.nowMs());
    }

    /** The members of a branch give up their copies, so its source cannot fetch a store from them. */
    private Optional<RecoveryOrder> takeOrder() throws IOException {
        Optional<RecoveryOrder> taken = new OrderFile(file.dataDirectory()).take();
        if (taken.filter(given -> given.source() == file.server()).isPresent()) {
            host.verifyStore();
        }
        Optional<RecoveryOrder> order = taken.or(() -> waitingOrder);
        if (order.filter(given -> given.source() == file.server() && host.hasCorruptStore())
                .isPresent()) {
            log.orderNeedsStore();
            return Optional.empty();
        }
        return order;
    }

    private boolean branchesFromCorruptStore(ServerRecord before, ServerRecord after) throws IOException {
        if (after.branch().isEmpty() || after.branch().equals(before.branch())) {
            return false;
        }
        host.verifyStore();
        return host.hasCorruptStore();
    }

    private void findSources(AdmissionState now, LocalFacts facts, Probes.Results results) {
        if (now.phase().takesPart()) {
            sources = now.trusted();
            surveyed.complete(null);
            return;
        }
        Survey survey =
                new Survey(facts.settings(), ServerReport.of(now, facts), results.replies(), results.unreachable());
        if (survey.isComplete()) {
            sources = new Disputes(now.record(), survey).mayReplaceUnreadLog()
                    ? Set.copyOf(survey.peers().keySet())
                    : Set.of();
            surveyed.complete(null);
        }
    }

    private void act(Running parts, AdmissionState before, Step step) {
        publishService(parts);
        if (step.state().phase() != before.phase() || step.state().mayCampaign() != before.mayCampaign()) {
            parts.raft().guardChanged();
        }
        if (step.action() == Action.FENCE && !isFenced) {
            isFenced = true;
            parts.replica().fence(step.notice());
        }
    }

    /** Does not wait for a step, which a stalled disk can hold up. */
    private void publishService(Running parts) {
        synchronized (publishing) {
            parts.replica().serves(state.phase() == Phase.MEMBER && parts.raft().isCurrent());
        }
    }

    /** One write stores all marks that have come since the last step, however slow the disk is. */
    private AdmissionState withMarks() {
        RollbackCounters counters = state.record().counters();
        for (int peer : List.copyOf(heardMarks.keySet())) {
            long mark = heardMarks.remove(peer);
            counters = state.trusted().contains(peer) ? counters.withMarkOf(peer, mark) : counters;
        }
        return state.with(state.record().with(areMarksDue.getAndSet(false) ? counters.withRaisedMarks() : counters));
    }

    private Set<Integer> missingMembers() {
        return running.stream()
                .flatMap(parts -> parts.raft().status().peers().stream())
                .filter(peer -> peer.silentMs() > MISSING_MS)
                .map(PeerState::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private LocalFacts facts(Optional<RecoveryOrder> order) {
        Optional<Running> parts = running;
        Optional<RaftView> raft = parts.map(found -> found.raft().view(host::current));
        boolean isElsewhere = raft.isPresent()
                && calls.filter(open -> open.network().hasMoved(raft.get().membership()))
                        .isPresent();
        return new LocalFacts(
                host.settings(),
                disk,
                parts.map(found -> found.replica().clusterId()).orElse(disk.clusterId()),
                raft,
                order,
                nowMs(),
                ThreadLocalRandom.current().nextLong(),
                isElsewhere);
    }

    private long nowMs() {
        return startMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    /** A new server leaves no file until it has something to remember. */
    private synchronized void commit(AdmissionState next) throws IOException {
        ServerRecord record = next.record();
        boolean isBlank =
                record.condition() == Condition.NEW && record.counters().seen().isEmpty();
        if (!record.equals(stored) && !isBlank) {
            writingSinceMs = OptionalLong.of(nowMs());
            try {
                file.write(record);
            } finally {
                writingSinceMs = OptionalLong.empty();
            }
            stored = record;
        }
        state = next;
        notifyAll();
    }

    private synchronized void change(UnaryOperator<ServerRecord> change) throws IOException {
        if (!hasEnded) {
            commit(state.with(change.apply(state.record())));
        }
    }

    private void restart(String reason) {
        host.restart(reason);
        end(reason);
    }

    private synchronized void end(String reason) {
        endReason = hasEnded ? endReason : reason;
        hasEnded = true;
        notifyAll();
        wakeups.release();
    }

    /** Returns the current settings. */
    public AdmissionSettings settings() {
        return host.settings();
    }

    /** Returns whether the store is known to be corrupt. */
    public boolean hasCorruptStore() {
        return host.hasCorruptStore();
    }

    /** Returns the current state. */
    public AdmissionState state() {
        return state;
    }

    /** Returns whether this server may lack entries that it has acknowledged, or has yet to join. */
    public boolean isLost() {
        AdmissionState now = state;
        return now.phase() == Phase.WAITING || now.record().loss().isPresent();
    }

    /** Returns the incarnation of this start. It does not change once Raft may start. */
    @Override
    public long incarnation() {
        return state.record().counters().incarnation();
    }

    /** Returns the last incarnation of a peer that this server has confirmed, or 0. For this server, returns its own. */
    @Override
    public long startOf(int server) {
        return server == file.server()
                ? incarnation()
                : state.record().counters().starts().getOrDefault(server, 0L);
    }

    /** Called when {@link PeerNetwork#hasNewAddress} may have become true. Does not block. */
    public void addressesChanged() {
        wakeups.release();
    }

    /** Returns the account that this server gives of itself now. */
    public ServerReport report() {
        return ServerReport.of(state, facts(Optional.empty()));
    }

    /** Returns the cluster ID of each listed server or member that has the data of another ensemble. */
    public Map<Integer, Long> foreignServers() {
        return foreign;
    }

    /** Returns the peers that are refused because of their releases. */
    public OutdatedPeers outdatedPeers() {
        return outdatedPeers;
    }

    /** Returns the peers whose snapshots may replace a corrupt store, once all have answered or proved unreachable. */
    public CompletableFuture<Set<Integer>> snapshotSources() {
        return surveyed.thenApply(done -> sources);
    }

    /**
     * Learns that a peer runs with this incarnation. An old copy never announces its start to a server that has evidence
     * against it. That server must ask while it serves, because only then can it find the copy harmless. Does not block.
     */
    public void noteStartOf(int peer, long incarnation) {
        AdmissionState now = state;
        if (now.trusted().contains(peer) && now.record().counters().seenOf(peer) < incarnation) {
            calls.ifPresent(open -> open.probes().hasChanged(peer));
            wakeups.release();
        }
    }

    /** Answers a probe. */
    public PeerAnswer answer(int asker) {
        if (calls.filter(open -> open.probes().hasAppeared(asker)).isPresent()) {
            wakeups.release();
        }
        AdmissionState now = state;
        boolean wasRestarting = isRaftClosed();
        LocalFacts facts = facts(Optional.empty());
        if (now.phase() != Phase.FENCED && (wasRestarting || isRaftClosed())) {
            // The last view of a closed log may lack entries, and would give a peer too low a floor.
            now = now.withdrawn();
        }
        return PeerAnswer.of(now, facts, asker).with(trouble());
    }

    /** Sets how far a snapshot has come, for {@link #trouble}. Empty at its end. */
    public void showProgress(String line) {
        progress = line;
    }

    /** Sets the corruption that {@link #trouble} names. */
    public void showDamage(Optional<String> found) {
        damage = found;
    }

    /** Returns a sentence about what is wrong with this server's files or address, or an empty string. Does not block. */
    public String trouble() {
        String trouble = Trouble.of(state, damage, progress, hasMoved);
        return trouble.isEmpty() ? "" : "Server " + file.server() + " " + trouble + ".";
    }

    /** Returns why the ensemble cannot elect a leader, if the data of a server is among the causes. Does not block. */
    public Optional<Standstill> standstill() {
        return standstill.filter(Standstill::concernsData);
    }

    private boolean isRaftClosed() {
        return running.filter(parts -> !parts.raft().isRunning()).isPresent();
    }

    /** Stores the start of a peer that has probed this server. Returns whether it is on disk. */
    public boolean recordStart(int peer, long incarnation) throws IOException {
        if (!hasRecorded(peer, incarnation)) {
            unrecordedStarts.incrementAndGet();
            try {
                change(record -> record.with(record.counters().withStartOf(peer, incarnation)));
            } finally {
                unrecordedStarts.decrementAndGet();
            }
            calls.ifPresent(open -> open.probes().hasChanged(peer));
            wakeups.release();
        }
        return hasRecorded(peer, incarnation);
    }

    private boolean hasRecorded(int peer, long incarnation) {
        return state.record().counters().starts().getOrDefault(peer, 0L) >= incarnation;
    }

    /** Stores a mark from the status of a peer, with the next step. Does not block. */
    public void recordMark(int peer, long mark) {
        heardMarks.merge(peer, mark, Math::max);
    }

    /**
     * Takes the highest number that a peer has seen of this server from its status. A serving server probes no peer that it
     * trusts, so it has no other way to learn that a voter has confirmed a later start. Does not block.
     */
    public void noteSeenBy(int peer, long lastSeen) {
        AdmissionState now = state;
        if (now.record().counters().isBefore(lastSeen)
                && now.trusted().contains(peer)
                && now.record().membership().hasVoter(peer)) {
            calls.ifPresent(open -> open.probes().hasChanged(peer));
            wakeups.release();
        }
    }

    /** Raises the marks with the next step. Does not block. */
    public void raiseMarks() {
        areMarksDue.set(true);
        wakeups.release();
    }

    /** Ensures that the next start has an incarnation above {@code newer}. This start must end. */
    public void prepareStartAbove(long newer) throws IOException {
        change(record -> record.with(record.counters().restarted(newer)));
    }

    /** Takes the membership of a server that misses this one. */
    public void invited(PeerAnswer invitation) {
        calls.ifPresent(open -> open.contacts().invited(invitation.report()));
        wakeups.release();
    }

    /** Records that the log is unreadable. Requests a restart if Raft uses it, or was about to. */
    public synchronized void logIsCorrupt(String found) throws IOException {
        if (state.phase().takesPart()) {
            // From here on its answers lack the log, so they must not count as those of a witness.
            state = state.withdrawn();
        }
        if (report().hasLog() || state.runsRaft()) {
            change(record -> record.condition() == Condition.FENCED ? record : record.withCorruptLog(found));
        }
        if (state.runsRaft()) {
            restart(state.record().reason());
        }
    }

    /** Takes this server out of service, now and at every later start. */
    public void fence(String reason) {
        try {
            change(record -> record.with(Condition.FENCED, reason));
        } catch (IOException failed) {
            fail(reason, failed);
        }
        wakeups.release();
    }

    @Override
    public long writingMs() {
        long nowMs = nowMs();
        return nowMs - writingSinceMs.orElse(nowMs);
    }

    @Override
    public boolean keepsPeerWaiting() {
        return unrecordedStarts.get() > 0;
    }

    @Override
    public boolean isOutdated(int peer) {
        return outdatedPeers.contains(peer);
    }

    @Override
    public boolean maySendTo(int peer) {
        return state.maySendTo(peer);
    }

    /** A server that was a member earlier in this start may have been emptied or replaced since. */
    @Override
    public void adding(List<RaftMember> newcomers) {
        synchronized (this) {
            state = state.forgetting(newcomers.stream().map(RaftMember::id).collect(Collectors.toSet()));
        }
        calls.ifPresent(open -> open.contacts().adding(newcomers));
        wakeups.release();
    }

    @Override
    public void addingEnded() {
        calls.ifPresent(open -> open.contacts().adding(List.of()));
    }

    @Override
    public boolean mayFollow(int leader) {
        return state.mayFollow(leader);
    }

    @Override
    public boolean mayVoteFor(int candidate, LogPosition last) {
        return state.mayVoteFor(candidate, last);
    }

    @Override
    public boolean mayCampaign() {
        return state.mayCampaign();
    }

    @Override
    public boolean mayAskForVote(int voter) {
        return state.mayAskForVote(voter);
    }

    @Override
    public long clusterId() {
        long recorded = state.record().clusterId();
        Optional<Running> parts = running;
        return ClusterId.isNamed(recorded)
                ? recorded
                : parts.map(found -> found.replica().clusterId()).orElse(disk.clusterId());
    }

    @Override
    public boolean accepts(long clusterId) {
        return !ClusterId.differ(clusterId(), clusterId);
    }

    @Override
    public void contradicted(LogPosition applied) {
        contradiction = Optional.of("the leader's log lacks entry " + applied.index() + " of term " + applied.term()
                + ", which this server has applied");
        wakeups.release();
    }

    @Override
    public void raftChanged() {
        running.ifPresent(this::publishService);
        wakeups.release();
    }

    /** Ends the steps. When it returns, this object writes no file any more. */
    @Override
    public void close() {
        end("the start was cancelled");
    }
}
