package io.paddock.machine;

import io.paddock.command.Batch;
import io.paddock.command.ClockHistory;
import io.paddock.command.ClusterMetadata;
import io.paddock.command.Command;
import io.paddock.command.ControlCodec;
import io.paddock.command.ControlRecord;
import io.paddock.command.EnsembleFormat;
import io.paddock.command.Entry;
import io.paddock.command.Request;
import io.paddock.command.Setback;
import io.paddock.machine.Decision.DecidedBatch;
import io.paddock.machine.Decision.Step;
import io.paddock.machine.Decision.Verdict;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.path.ZnodePath;
import io.paddock.quota.QuotaTable;
import io.paddock.session.SessionTable;
import io.paddock.store.Position;
import io.paddock.store.StateStore;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeOwner;
import io.paddock.tree.ZnodeStat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * The replicated state machine: the same entries lead to the same state and the same replies on every server.
 *
 * <p>The apply thread owns it. For each entry, it first {@link #decide decides} without holding a lock. Then it takes
 * the publish lock exclusively, {@link #publish publishes} each step in order, and {@link #finish finishes} the entry.
 * Methods for other threads are marked.
 *
 * <p>No client request makes any method throw: an invalid request is refused with an {@link ErrorCode}.
 */
public final class CoordinationMachine {

    /*
     * The decision works on its own, newer view of the state: the overlays for the tree and for the sessions, the
     * origins, and the running zxid, time and digest. After an entry is finished, this view is either dropped or equal
     * to the published state. So publishing is a list of prepared writes, and nothing in it can wait or fail.
     *
     * A zxid consists of the term and a counter. If the counter exceeds 2^32 within a term, it continues in the next
     * term's range, and that term continues from there. Zxids only have to increase.
     */

    private static final int TERM_SHIFT = 32;

    private final StateStore store;
    private final SessionTable sessions = new SessionTable();
    private final QuotaTable quotas = new QuotaTable();
    private final UnusedTable unused = new UnusedTable();
    private final OriginTable origins = new OriginTable();

    private final Overlay overlay;
    private final SessionOverlay sessionOverlay;
    private final QuotaAccounting quotaAccounting;
    private final NodeCommands nodes;
    private final SessionCommands sessionCommands;
    private final TreeDeletion trees;
    private final MultiCommand multis;
    private final CostMeter meter = new CostMeter();
    private final Transaction tx = new Transaction(meter);

    /** The last zxid that was decided. */
    private long zxid;

    private long timeMs;

    /** The history including the entry in progress. */
    private ClockHistory clock = ClockHistory.NONE;

    /** The records of the {@link Setback} and the history, if the entry in progress changes them. */
    private final List<Batch> clockBatches = new ArrayList<>();

    private Position decided;
    private boolean isDeciding;

    /** The last position that was published. */
    private volatile Position position;

    private volatile ClusterMetadata metadata = ControlCodec.metadata(origins);
    private final AtomicLong lastZxid = new AtomicLong();

    /** Guarded by the publish lock. */
    private long publishedZnodes;

    private CoordinationMachine(StateStore store) {
        this.store = store;
        overlay = new Overlay(store, meter);
        sessionOverlay = new SessionOverlay(sessions);
        quotaAccounting = new QuotaAccounting(store, overlay, quotas, meter);
        nodes = new NodeCommands(overlay, sessionOverlay, quotaAccounting);
        sessionCommands = new SessionCommands(overlay, sessionOverlay, nodes);
        trees = new TreeDeletion(overlay, nodes);
        multis = new MultiCommand(overlay, nodes, trees);
        position = store.opened();
        decided = position;
    }

    /**
     * Opens the state machine on the contents of {@code store}. An empty store gets the tree of a new ensemble, which
     * is written to disk with the first entry. Only for the apply thread, before others read; reads the disk.
     */
    public static CoordinationMachine open(StateStore store) {
        CoordinationMachine machine = new CoordinationMachine(store);
        machine.restore();
        return machine;
    }

    private void restore() {
        Position opened = store.opened();
        zxid = opened.zxid();
        timeMs = opened.timeMs();
        lastZxid.set(zxid);
        overlay.restore(opened.digest(), opened.znodes(), opened.dataBytes());
        store.restoreSessions(sessions::put);
        store.restoreEphemerals(sessions::addEphemeral);
        store.restoreUnusable(path -> unused.note(path, store.znode(path)));
        store.restoreOrigins(origins::advance);
        metadata = ControlCodec.metadata(origins);
        if (opened.index() < 0) {
            createFreshTree();
        } else {
            store.forEachDescendant(ZnodePath.QUOTA, quotas::note);
        }
        decided = positionAt(opened.term(), opened.index());
        position = decided;
        publishedZnodes = overlay.znodes();
    }

    private void createFreshTree() {
        overlay.beginStep();
        FreshTree.create(overlay);
        overlay.endStep().forEach(this::publish);
        overlay.clear();
    }

    /**
     * Determines what an entry changes and replies, without making any change visible. Only for the apply thread,
     * without a lock; may read the disk.
     *
     * @param term the Raft term of the entry
     * @param index the index of the entry in the log
     * @throws IllegalStateException if the previous entry was not finished
     */
    public Decision decide(Entry entry, long term, long index) {
        if (isDeciding) {
            throw new IllegalStateException(
                    "expected the entry at " + decided.index() + " to be finished before " + index);
        }
        isDeciding = true;
        takeTimeOf(entry);
        meter.beginEntry(format());
        quotaAccounting.beginEntry(format());
        List<DecidedBatch> batches = new ArrayList<>(entry.batches().size());
        for (Batch batch : entry.batches()) {
            batches.add(decide(batch, term));
        }
        decided = positionAt(term, index);
        return new Decision(batches, quotaAccounting.takeExcesses(), meter.entry());
    }

    private void takeTimeOf(Entry entry) {
        long lastMs = timeMs;
        timeMs = Setback.timeAfter(lastMs, entry.timeMs(), format());
        Setback setback = metadata.setback().after(lastMs, timeMs);
        clock = metadata.clock()
                .after(entry, timeMs, zxid, Math.max(metadata.clockDoubtMs(), setback.doubtfulUntilMs()));
        clockBatches.clear();
        if (!setback.equals(metadata.setback())) {
            clockBatches.addAll(ControlCodec.batchesOf(setback));
        }
        if (!clock.equals(metadata.clock())) {
            clockBatches.addAll(ControlCodec.batchesOf(clock));
        }
        for (Batch batch : clockBatches) {
            overlay.addToDigest(origins.advance(batch.server(), batch.incarnation(), batch.sequence()));
        }
    }

    private DecidedBatch decide(Batch batch, long term) {
        Verdict verdict = origins.verdictOf(batch.server(), batch.incarnation(), batch.sequence());
        if (verdict != Verdict.APPLIED) {
            return new DecidedBatch(batch, verdict, List.of());
        }
        tx.beginBatch(timeMs, batch.enforcesQuotas());
        List<Request> requests = batch.requests();
        int next = origins.progressOf(batch.server(), batch.incarnation(), batch.sequence());
        List<Step> steps = new ArrayList<>(requests.size());
        while (next < requests.size() && !meter.isEntryFull()) {
            Step step = decide(requests.get(next), term);
            steps.add(step);
            if (step.effects().isUnfinished()) {
                meter.addListed(Cost.ENTRY_MAX);
            } else {
                next++;
            }
        }
        if (next < requests.size()) {
            overlay.addToDigest(origins.progress(batch.server(), batch.incarnation(), batch.sequence(), next));
            return new DecidedBatch(batch, Verdict.POSTPONED, steps);
        }
        overlay.addToDigest(origins.advance(batch.server(), batch.incarnation(), batch.sequence()));
        return new DecidedBatch(batch, verdict, steps);
    }

    private Step decide(Request request, long term) {
        if (takesZxid(request.command())) {
            zxid = Math.max(zxid, term << TERM_SHIFT) + 1;
        }
        overlay.beginStep();
        tx.begin(zxid, request.sessionId(), request.identities());
        ErrorCode error = decide(request);
        StepEffects effects = effects();
        Outcome outcome = new Outcome(zxid, error, tx.takeResult(), tx.changes(), tx.closedSession());
        return new Step(request, outcome, effects);
    }

    /**
     * ZooKeeper 3.9.5 gives a zxid to every proposal, even if it is refused. It does not propose an expiry that is out
     * of date.
     */
    private boolean takesZxid(Command command) {
        return switch (command.kind()) {
            case SYNC, ATTACH_SESSION -> false;
            case EXPIRE_SESSION -> sessionCommands.checkExpiry((Command.ExpireSession) command) == ErrorCode.OK;
            case CREATE,
                    DELETE,
                    SET_DATA,
                    SET_ACL,
                    CHECK,
                    MULTI,
                    REFUSED,
                    CREATE_SESSION,
                    CLOSE_SESSION,
                    REMOVE_UNUSED,
                    SET_ENSEMBLE,
                    DELETE_TREE,
                    DELETE_IF_POSSIBLE,
                    DELETE_TREE_IF_PRESENT,
                    CHECK_ABSENT,
                    CHECK_STAT,
                    RAISE_SEQUENCE -> true;
        };
    }

    private ErrorCode decide(Request request) {
        Command command = request.command();
        return switch (command.kind()) {
            case CREATE_SESSION -> sessionCommands.create(tx, request, (Command.CreateSession) command);
            case ATTACH_SESSION -> sessionCommands.attach(tx, request, (Command.AttachSession) command);
            case EXPIRE_SESSION -> expire((Command.ExpireSession) command);
            case CREATE,
                    DELETE,
                    SET_DATA,
                    SET_ACL,
                    CHECK,
                    MULTI,
                    REFUSED,
                    CLOSE_SESSION,
                    SYNC,
                    REMOVE_UNUSED,
                    SET_ENSEMBLE,
                    DELETE_TREE,
                    DELETE_IF_POSSIBLE,
                    DELETE_TREE_IF_PRESENT,
                    CHECK_ABSENT,
                    CHECK_STAT,
                    RAISE_SEQUENCE -> {
                ErrorCode error = sessionCommands.check(request);
                yield error == ErrorCode.OK ? decideOfSession(request, command) : refuse(command, error);
            }
        };
    }

    private ErrorCode decideOfSession(Request request, Command command) {
        return switch (command.kind()) {
            case CREATE -> nodes.create(tx, (Command.Create) command);
            case DELETE -> nodes.delete(tx, (Command.Delete) command);
            case DELETE_TREE -> trees.delete(tx, (Command.DeleteTree) command);
            case SET_DATA -> nodes.setData(tx, (Command.SetData) command);
            case SET_ACL -> nodes.setAcl(tx, (Command.SetAcl) command);
            case DELETE_IF_POSSIBLE -> nodes.deleteIfPossible(tx, (Command.DeleteIfPossible) command);
            case DELETE_TREE_IF_PRESENT -> trees.deleteIfPresent(tx, (Command.DeleteTreeIfPresent) command);
            case RAISE_SEQUENCE -> nodes.raiseSequence(tx, (Command.RaiseSequence) command);
            case CHECK_ABSENT -> nodes.checkAbsent(tx, (Command.CheckAbsent) command);
            case CHECK_STAT -> nodes.checkStat(tx, (Command.CheckStat) command);
            case MULTI -> multis.decide(tx, (Command.Multi) command);
            case REFUSED -> ((Command.Refused) command).error();
            case CLOSE_SESSION -> close(request.sessionId());
            case SYNC -> ErrorCode.OK;
            case REMOVE_UNUSED -> nodes.removeUnused(tx, (Command.RemoveUnused) command, format(), clock);
            case SET_ENSEMBLE -> nodes.setEnsemble(tx, (Command.SetEnsemble) command);
            case CHECK -> ErrorCode.UNIMPLEMENTED;
            case CREATE_SESSION, ATTACH_SESSION, EXPIRE_SESSION ->
                throw new IllegalStateException("expected a command of a session but got " + command.kind());
        };
    }

    private ErrorCode refuse(Command command, ErrorCode error) {
        if (command.kind() == Command.Kind.MULTI) {
            tx.answer(MultiCommand.failed(((Command.Multi) command).parts().size(), 0, error));
        }
        return error;
    }

    private ErrorCode close(long sessionId) {
        if (sessionId == 0) {
            return ErrorCode.SESSION_EXPIRED;
        }
        sessionCommands.end(tx, sessionId);
        return ErrorCode.OK;
    }

    private ErrorCode expire(Command.ExpireSession command) {
        ErrorCode error = sessionCommands.checkExpiry(command);
        if (error == ErrorCode.OK) {
            sessionCommands.end(tx, command.sessionId());
        }
        return error;
    }

    private StepEffects effects() {
        List<Write> writes = overlay.endStep();
        if (writes.isEmpty() && !tx.session().exists() && tx.endedSession() == 0) {
            return StepEffects.NONE;
        }
        return new StepEffects(writes, tx.session(), tx.endedSession(), overlay.znodes());
    }

    private Position positionAt(long term, long index) {
        return new Position(term, index, zxid, timeMs, overlay.digest(), overlay.znodes(), overlay.dataBytes());
    }

    /**
     * Makes the changes of a step visible. Only for the apply thread, with the publish lock held exclusively, once per
     * step and in order. Changes memory only and cannot fail.
     */
    public void publish(Step step) {
        StepEffects effects = (StepEffects) step.effects();
        if (!effects.isNone()) {
            publish(effects);
        }
        lastZxid.setRelease(step.outcome().zxid());
    }

    private void publish(StepEffects effects) {
        if (effects.endedSession() != 0) {
            // Forgets all of them at once, which is faster than one by one.
            sessions.forgetEphemerals(effects.endedSession());
        }
        List<Write> writes = effects.writes();
        for (int i = 0; i < writes.size(); i++) {
            publish(writes.get(i));
        }
        publishedZnodes = effects.znodes();
        if (effects.session().exists()) {
            store.publishSession(effects.session());
            sessions.put(effects.session());
        }
        if (effects.endedSession() != 0) {
            store.publishSessionEnd(effects.endedSession());
            sessions.remove(effects.endedSession());
        }
    }

    private void publish(Write write) {
        String path = write.path();
        Znode znode = write.znode();
        switch (write.kind()) {
            case PUT -> {
                store.publish(path, znode, write.data());
                unused.note(path, znode);
                if (ZnodeOwner.kindOf(znode.stat().owner()) == ZnodeOwner.Kind.EPHEMERAL) {
                    sessions.addEphemeral(znode.stat().owner(), path);
                }
                quotas.note(path);
            }
            case PUT_STAT -> {
                store.publish(path, znode);
                unused.note(path, znode);
            }
            case REMOVE -> {
                store.publishRemoval(path, znode);
                unused.noteRemoval(path, znode);
                if (ZnodeOwner.kindOf(znode.stat().owner()) == ZnodeOwner.Kind.EPHEMERAL) {
                    sessions.removeEphemeral(znode.stat().owner(), path);
                }
                quotas.noteRemoval(path);
            }
        }
    }

    /**
     * Finishes an entry after all its steps are published. Only for the apply thread, with the publish lock held
     * exclusively. Changes memory only and cannot fail.
     */
    public void finish(Decision decision) {
        for (DecidedBatch decidedBatch : decision.batches()) {
            if (decidedBatch.verdict() == Verdict.POSTPONED) {
                origins.forProgress(decidedBatch.batch().server(), store::publishOrigin);
            } else if (decidedBatch.verdict() == Verdict.APPLIED) {
                Batch batch = decidedBatch.batch();
                store.publishOrigin(batch.server(), batch.incarnation(), batch.sequence());
                if (ControlCodec.isControl(batch)) {
                    metadata = ControlCodec.metadata(origins);
                }
            }
        }
        for (Batch batch : clockBatches) {
            store.publishOrigin(batch.server(), batch.incarnation(), batch.sequence());
        }
        if (!clockBatches.isEmpty()) {
            metadata = ControlCodec.metadata(origins);
        }
        store.publishPosition(decided);
        overlay.clear();
        sessionOverlay.clear();
        quotaAccounting.clear();
        position = decided;
        isDeciding = false;
    }

    /** Returns the position of the last finished entry. Thread-safe, without a lock. */
    public Position position() {
        return position;
    }

    /** Returns the number of znodes, including the root, as of the last published step. Requires the publish lock. */
    public long znodes() {
        return publishedZnodes;
    }

    /** Returns the zxid of the last published step. Thread-safe, without a lock. */
    public long lastZxid() {
        return lastZxid.getAcquire();
    }

    /** Returns the effect of the control records, as of the last finished entry. Thread-safe, without a lock. */
    public ClusterMetadata metadata() {
        return metadata;
    }

    /** Returns the same for a state that is not open, given a function that lists its origins. */
    public static ClusterMetadata metadataOf(Consumer<StateStore.OriginRestorer> storedOrigins) {
        OriginTable table = new OriginTable();
        storedOrigins.accept(table::advance);
        return ControlCodec.metadata(table);
    }

    /** Returns the {@link EnsembleFormat} in the {@link #metadata()}. */
    public int format() {
        return metadata.format();
    }

    /** Returns the restore that must precede this batch of the next entry. Only for the apply thread, between entries. */
    public Optional<ControlRecord.Restore> restoreBefore(Batch batch) {
        return ControlCodec.isControl(batch) && isNext(batch) ? ControlCodec.restoreIn(batch) : Optional.empty();
    }

    /** Returns whether the next entry would apply this batch. Only for the apply thread, between entries. */
    public boolean isNext(Batch batch) {
        return origins.verdictOf(batch.server(), batch.incarnation(), batch.sequence()) == Verdict.APPLIED;
    }

    /**
     * Passes the last applied batch of every server to {@code taker}. Only for the apply thread, between entries.
     */
    public void forEachOrigin(StateStore.OriginRestorer taker) {
        origins.forEach(taker);
    }

    /**
     * Returns the sequence number of the last batch that was applied for this incarnation of a server, or 0. Only for
     * the apply thread, between entries.
     */
    public long lastBatchOf(int server, long incarnation) {
        return origins.lastOf(server, incarnation);
    }

    /** Returns how many requests of a postponed batch are finished. Only for the apply thread, between entries. */
    public int progressOf(int server, long incarnation, long sequence) {
        return origins.progressOf(server, incarnation, sequence);
    }

    /** Returns the newest incarnation of a server that has written anything, or -1. Only for the apply thread. */
    public long incarnationOf(int server) {
        return origins.incarnationOf(server);
    }

    /** Returns the sessions and their ephemerals, which the publish lock guards. */
    public SessionTable sessions() {
        return sessions;
    }

    /** Returns the subtrees with quotas, which the publish lock guards. */
    public QuotaTable quotas() {
        return quotas;
    }

    /** Returns roughly how much memory the tables of containers, TTL znodes and quotas take. Requires the publish lock. */
    public long tableBytes() {
        return unused.heapBytes() + quotas.heapBytes();
    }

    /** Returns roughly how much a znode with this {@link ZnodeOwner} adds to {@link #tableBytes()}. */
    public static long tableBytes(String path, long owner) {
        ZnodeOwner.Kind kind = ZnodeOwner.kindOf(owner);
        boolean isWatched = kind == ZnodeOwner.Kind.CONTAINER || kind == ZnodeOwner.Kind.TTL;
        return (isWatched ? UnusedTable.heapBytes(path) : 0) + QuotaTable.heapBytes(path);
    }

    /** Returns roughly how much a create adds to {@link #tableBytes()}. */
    public static long tableBytes(Command.Create create) {
        boolean isWatched = create.form() == Command.CreateForm.CONTAINER || create.form() == Command.CreateForm.TTL;
        return (isWatched ? UnusedTable.heapBytes(create.path()) : 0) + QuotaTable.heapBytes(create.path());
    }

    /**
     * Returns at most {@code limit} containers and TTL znodes whose {@link Command.RemoveUnused removal} the leader
     * should propose: empty containers that once had children, and expired TTL znodes without children. Thread-safe,
     * without a lock. The result may be out of date, which the removal checks when it is applied.
     *
     * @param ageMs returns how long ago a znode was last written, according to the leader
     * @param neverUsedMsMax how long a container may exist without ever having had a child; 0 for no limit
     */
    public List<String> unused(ToLongFunction<ZnodeStat> ageMs, long neverUsedMsMax, int limit) {
        return unused.unused(ageMs, neverUsedMsMax, limit);
    }
}
