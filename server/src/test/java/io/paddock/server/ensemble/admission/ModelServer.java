package io.paddock.server.ensemble.admission;

import io.paddock.raft.LogContent;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.RaftView;
import io.paddock.server.ensemble.address.AddressTable;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** One server of the model: its disk, its memory, and the truth about it. Fields change only inside {@link #edited}. */
final class ModelServer {
    /** Each start skips the same terms in a rollback, so that the search finds its states again. */
    static final long START_MS = 1_000 * Recovery.EXTRA_TERMS;

    private static final AdmissionState STOPPED = AdmissionState.atStart(ServerRecord.EMPTY, 0);

    final int id;
    AdmissionSettings settings;
    int starts;
    /** Counts the faults of its disk, so that its new entries and cluster IDs differ from lost ones. */
    int losses;

    /** Counts its moves, each to a new host. */
    int moves;

    ServerRecord stored = ServerRecord.EMPTY;
    boolean hasRaftFiles;
    boolean isLogCorrupt;
    long term;
    boolean hasVoted;
    ModelLog log = ModelLog.EMPTY;
    ModelLog store = ModelLog.EMPTY;
    LogMembership forced = LogMembership.NONE;

    Status status = Status.DOWN;
    AdmissionState state = STOPPED;
    LocalFacts.Disk diskAtStart = LocalFacts.Disk.EMPTY;
    Optional<AddressTable> addresses = Optional.empty();
    boolean runsRaft;
    boolean leads;

    /** While its disk stalls, the number of entries on it. A stop loses the others, and their effects on the store. */
    int flushedMax = Integer.MAX_VALUE;
    /** The leader with which it has caught up, or 0. */
    int currentWith;
    /** For a leader, the number of entries that each follower has acknowledged. */
    Map<Integer, Integer> matched = Map.of();
    /** Answers that its next round uses instead of fresh ones. */
    Map<Integer, ProbeReply> stale = Map.of();

    Truth truth = Truth.NEW;
    /** Whether an operator has set an option for the present emergency, as opposed to leaving it in the file. */
    boolean hasConsent;

    /** All fields, with one object for equal values. So comparisons need not look inside them. */
    private List<Object> identity = List.of();

    /** Until it is canonical, the server of which it is a changed copy. */
    private ModelServer origin = this;
    /** The interner that has all its fields. A foreign server comes from a scenario with another one. */
    private Optional<Interner> internedBy = Optional.empty();

    private int hash;
    private Optional<ServerReport> report = Optional.empty();
    private final Map<Integer, PeerAnswer> answers = new TreeMap<>();

    enum Status {
        UP,
        /** It can start at any time. */
        DOWN,
        /** Only an operator starts it. */
        OFF,
        /** It belongs to another ensemble, and only answers. */
        FOREIGN
    }

    /** Only the oracle reads this. */
    enum Truth {
        NEW,
        WHOLE,
        /** A fault has changed its disk, and it has not served since. */
        LOST,
        /** The same, by an old copy that lacks a promise, and it has not noticed. */
        OLD_COPY
    }

    ModelServer(AdmissionSettings settings) {
        this.id = settings.self();
        this.settings = settings;
    }

    ModelServer edited(Consumer<ModelServer> change) {
        ModelServer next = new ModelServer(settings);
        next.origin = this;
        next.takeDiskOf(this);
        next.starts = starts;
        next.losses = losses;
        next.moves = moves;
        next.addresses = addresses;
        next.status = status;
        next.state = state;
        next.diskAtStart = diskAtStart;
        next.runsRaft = runsRaft;
        next.leads = leads;
        next.flushedMax = flushedMax;
        next.currentWith = currentWith;
        next.matched = matched;
        next.stale = stale;
        next.truth = truth;
        next.hasConsent = hasConsent;
        change.accept(next);
        return next;
    }

    void takeDiskOf(ModelServer other) {
        stored = other.stored;
        hasRaftFiles = other.hasRaftFiles;
        isLogCorrupt = other.isLogCorrupt;
        term = other.term;
        hasVoted = other.hasVoted;
        log = other.log;
        store = other.store;
        forced = other.forced;
    }

    void dropLog() {
        hasRaftFiles = false;
        isLogCorrupt = false;
        term = 0;
        hasVoted = false;
        log = ModelLog.EMPTY;
        forced = LogMembership.NONE;
    }

    boolean isStalled() {
        return flushedMax != Integer.MAX_VALUE;
    }

    ModelLog flushed() {
        return log.first(flushedMax);
    }

    /** Returns how many entries it may commit. A term, a membership and a cluster ID wait for its disk. */
    int commitMax() {
        boolean hasOnlyWrites = !isStalled()
                || (flushed().last().term() == log.last().term()
                        && flushed().membership().equals(log.membership())
                        && flushed().clusterId() == log.clusterId());
        return hasOnlyWrites ? log.size() : flushedMax;
    }

    void dropMemory() {
        log = flushed();
        store = store.first(flushedMax);
        flushedMax = Integer.MAX_VALUE;
        status = Status.DOWN;
        state = STOPPED;
        diskAtStart = LocalFacts.Disk.EMPTY;
        addresses = Optional.empty();
        runsRaft = false;
        stale = Map.of();
    }

    /** Like {@code Admission}, leaves no file for a new server that has nothing to remember. */
    void commit(AdmissionState next) {
        state = next;
        if (next.record().condition() != Condition.NEW
                || !next.record().counters().seen().isEmpty()) {
            stored = next.record();
        }
    }

    void count(UnaryOperator<RollbackCounters> change) {
        commit(state.with(state.record().with(change.apply(state.record().counters()))));
    }

    void readDisk() {
        LogContent content = isLogCorrupt || !logMembership().isEmpty() ? LogContent.ENTRIES : LogContent.VOTE;
        diskAtStart =
                new LocalFacts.Disk(hasRaftFiles ? content : LogContent.NONE, term, store.last(), store.clusterId());
    }

    ServerAddress address() {
        return address(id, moves);
    }

    static ServerAddress address(int id, int moves) {
        return new ServerAddress("zk" + id + "'".repeat(moves), 2888, 3888);
    }

    long generation() {
        return moves + 1L;
    }

    long nowMs() {
        return starts * START_MS;
    }

    long random() {
        return (id * 64L + losses) << 32;
    }

    boolean isUp() {
        return status == Status.UP;
    }

    boolean isReachable() {
        return (isUp() || status == Status.FOREIGN) && !settings.isStandalone();
    }

    boolean serves() {
        return isUp() && report().isServing();
    }

    long clusterId() {
        return ClusterId.isNamed(stored.clusterId()) ? stored.clusterId() : store.clusterId();
    }

    LogMembership logMembership() {
        return forced.isEmpty() ? log.membership() : forced;
    }

    /** Returns the membership that Raft uses: that of the log, or else the lines of a founder. */
    LogMembership membership() {
        boolean isFounder = logMembership().isEmpty()
                && (stored.membership().isEmpty() || stored.membership().includes(id));
        return isFounder ? LogMembership.of(settings.listed(), LogPosition.START) : logMembership();
    }

    LocalFacts facts(Optional<RecoveryOrder> order, long nowMs) {
        LogMembership members =
                new LogMembership(logMembership().servers(), logMembership().quorum(), log.last());
        Optional<RaftView> raft = runsRaft
                ? Optional.of(new RaftView(term, log.last(), flushed().last(), members, leads, currentWith != 0, 0))
                : Optional.empty();
        boolean hasMoved = runsRaft
                && addresses
                        .filter(table -> table.hasMoved(members, generation()))
                        .isPresent();
        return new LocalFacts(settings, diskAtStart, store.clusterId(), raft, order, nowMs, random(), hasMoved);
    }

    ProbeReply replyTo(ModelServer asker, Interner interner) {
        return answers.computeIfAbsent(asker.id, absent -> {
                    PeerAnswer answer = PeerAnswer.of(state, facts(Optional.empty(), nowMs()), asker.id);
                    return new PeerAnswer(
                            interner.of(answer.report()),
                            answer.incarnation(),
                            answer.lastSeen(),
                            answer.announced(),
                            answer.isAllowanceSpent(),
                            answer.roster());
                })
                .replyOf(id, asker.state.record().counters());
    }

    ServerReport report() {
        if (report.isEmpty()) {
            report = Optional.of(ServerReport.of(state, facts(Optional.empty(), nowMs())));
        }
        return report.get();
    }

    /** Ends the changes, and returns the one object that stands for all equal servers. */
    ModelServer canonical(Interner interner) {
        settings = interned(settings, origin.settings, interner);
        stored = interned(stored, origin.stored, interner);
        log = interned(log, origin.log, interner);
        store = interned(store, origin.store, interner);
        forced = interned(forced, origin.forced, interner);
        state = interned(state, origin.state, interner);
        // The rule does not read it again.
        diskAtStart = interned(
                state.phase().takesPart() && stored.log() == LogContent.ENTRIES ? LocalFacts.Disk.EMPTY : diskAtStart,
                origin.diskAtStart,
                interner);
        origin = this;
        internedBy = Optional.of(interner);
        identity = List.of(
                starts,
                losses,
                moves,
                addresses,
                status,
                term,
                hasVoted,
                leads,
                flushedMax,
                currentWith,
                truth,
                hasConsent,
                runsRaft,
                hasRaftFiles,
                isLogCorrupt,
                matched,
                stale,
                log,
                store,
                state,
                stored,
                forced,
                diskAtStart,
                settings);
        hash = 0;
        for (Object part : identity) {
            hash = Integer.rotateLeft(
                            hash + (part instanceof Record ? System.identityHashCode(part) : part.hashCode()), 13)
                    * 0x9E3779B1;
        }
        return interner.ofNew(this);
    }

    @SuppressWarnings("ReferenceEquality") // An equal value may be another object.
    private <T> T interned(T value, T ofOrigin, Interner interner) {
        boolean isInterned = value == ofOrigin && origin.internedBy.isPresent() && origin.internedBy.get() == interner;
        return isInterned ? value : interner.of(value);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ModelServer that && hash == that.hash && identity.equals(that.identity);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return id + ": " + (isUp() ? state.phase() : status) + (leads ? " leads" : "") + (serves() ? " serves" : "")
                + " " + stored.condition() + "/" + truth + " id=" + ClusterId.text(clusterId()) + " term=" + term
                + " log=" + log + " flushed=" + flushed().size() + " applied=" + store.size() + " voters="
                + logMembership().quorum().voters()
                + " trusts=" + new TreeSet<>(state.trusted())
                + (stored.isLearning()
                        ? " floor=" + stored.floor().term() + ":"
                                + stored.floor().index()
                        : "")
                + (stored.rollback().isPresent() ? " rollback" : "")
                + addresses.map(table -> " at " + address() + " " + table).orElse("");
    }
}
