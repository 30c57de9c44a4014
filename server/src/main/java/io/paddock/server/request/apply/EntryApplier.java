package io.paddock.server.request.apply;

import io.paddock.command.Command;
import io.paddock.command.Entry;
import io.paddock.machine.Decision;
import io.paddock.machine.Decision.DecidedBatch;
import io.paddock.machine.Decision.Step;
import io.paddock.machine.Decision.Verdict;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.server.metrics.Counter;
import io.paddock.server.metrics.LogStatistics;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.request.ConnectedClient;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.UnloadedRecords;
import io.paddock.server.request.audit.AuditLog;
import io.paddock.server.request.read.RecordLoader;
import io.paddock.server.request.state.ClientWakeups;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.write.WriteBatcher;
import io.paddock.session.Session;
import io.paddock.session.SessionTable;
import io.paddock.store.ReadView;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies log entries. The state machine decides first. Then the changes, the events and the replies to this server's
 * clients are published as one moment; the events of a request come before its reply.
 *
 * <p>Only for the apply thread.
 */
public final class EntryApplier {

    private static final Logger LOG = LoggerFactory.getLogger(EntryApplier.class);

    private final PublishedState state;
    private final WriteBatcher batcher;
    private final ClientWakeups wakeups;
    private final SessionListener sessions;
    private final ServerStatistics statistics;
    private final AuditLog audit;
    private final LongConsumer onOutdated;
    private final WatchEvents events;
    private final NamespaceWrites namespaces;
    private final LimitLog limits = new LimitLog();
    private final QuotaLog quotas = new QuotaLog(LOG::warn);

    /** Receives all changes of sessions, regardless of their server. Called by the apply thread. */
    public interface SessionListener {
        /** A session was created or has a new owner. */
        void attached(Session session);

        /** Replaces {@link #attached} for a session that was created. */
        default void created(Session session) {
            attached(session);
        }

        /** A session has ended. */
        void ended(long sessionId);
    }

    /**
     * Creates an applier for {@code state}.
     *
     * @param batcher knows this server's own batches and their requesters
     * @param wakeups wakes the clients that have something to send
     * @param onOutdated receives the incarnation of another start of this server that is newer than this one. The state
     *     machine then ignores all writes of this start
     */
    public EntryApplier(
            PublishedState state,
            WriteBatcher batcher,
            ClientWakeups wakeups,
            SessionListener sessions,
            ServerStatistics statistics,
            AuditLog audit,
            LongConsumer onOutdated) {
        this.state = state;
        this.batcher = batcher;
        this.wakeups = wakeups;
        this.sessions = sessions;
        this.statistics = statistics;
        this.audit = audit;
        this.namespaces = new NamespaceWrites(statistics.namespaces());
        this.onOutdated = onOutdated;
        this.events = new WatchEvents(state.watches(), state.waiters(), wakeups, statistics, state::reservedChanged);
    }

    /** Applies the next entry, which is at {@code index}. Returns what was decided and published. Between two entries, the
     * caller waits until the store has room. */
    public Decision apply(Entry entry, long term, long index) {

        assert !state.lock().isHeld() : "deciding may read the disk";
        long beginMs = statistics.log().applying(index, batcher.outstanding());
        Decision decision = state.machine().decide(entry, term, index);
        long decidedMs = statistics.log().nowMs();
        batcher.answering();
        state.lock().lockExclusive();
        try {
            for (DecidedBatch batch : decision.batches()) {
                publish(batch);
            }
            state.grants().check(decision);
            state.machine().finish(decision);
            state.countTables();
            state.digests().add(state.machine().position());
        } finally {
            state.lock().unlockExclusive();
        }
        state.rules().applied(state.store(), state.machine());
        wakeups.wake();
        if (batcher.leads()) {
            quotas.log(decision.excesses(), System.nanoTime());
        }
        limits.log();
        statistics.log().applied(index, writesOf(decision), beginMs, decidedMs);
        statistics.entryApplied(System.currentTimeMillis() - entry.timeMs());
        batcher.move();
        return decision;
    }

    private LogStatistics.Writes writesOf(Decision decision) {
        int own = 0;
        int others = 0;
        for (DecidedBatch decided : decision.batches()) {
            if (batcher.isOwn(decided.batch())) {
                own += decided.steps().size();
            } else {
                others += decided.steps().size();
            }
        }
        return new LogStatistics.Writes(own, others);
    }

    /** Returns whether the leader has waiting writes for the next entry. Thread-safe. */
    public boolean expectsToSubmit() {
        return batcher.hasWaiting();
    }

    /**
     * Called after a newer state has replaced the current one, which may contain batches of this server. The caller
     * holds the publish lock exclusively.
     */
    public void jumped() {
        for (PendingRequest request : batcher.skipTo(state.machine())) {
            request.requester().skipped(request, state.zxid());
            request.memory().release();
        }
        wakeups.wake();
    }

    /** Called after a restored state has replaced the one with these sessions. */
    public void sessionsEnded(SessionTable before) {
        before.forEach(session -> sessions.ended(session.id()));
    }

    private void publish(DecidedBatch decided) {
        boolean isOwn = batcher.isOwn(decided.batch());
        if (decided.verdict() != Verdict.APPLIED && decided.verdict() != Verdict.POSTPONED) {
            if (isOwn && decided.verdict() == Verdict.GAP) {
                batcher.gap();
            } else if (isOwn && decided.verdict() == Verdict.OUTDATED) {
                onOutdated.accept(state.machine().incarnationOf(decided.batch().server()));
            }
            return;
        }
        if (!isOwn) {
            decided.steps().forEach(this::publishForeign);
            return;
        }
        long number = decided.batch().sequence();
        List<Step> steps = decided.steps();
        List<PendingRequest> requests = decided.verdict() == Verdict.APPLIED
                ? batcher.applied(number)
                : batcher.postponed(number, state.machine());
        for (int i = 0; i < requests.size(); i++) {
            publishOwn(requests.get(i), steps.get(i));
        }
        if (steps.size() > requests.size()) {
            answerReadsBefore(batcher.unfinished());
            publish(steps.get(requests.size()));
        }
    }

    private void publishForeign(Step step) {
        if (step.request().command() instanceof Command.AttachSession && batcher.leads()) {
            statistics.count(Counter.REVALIDATE_COUNT);
        }
        publish(step);
    }

    private void publishOwn(PendingRequest request, Step step) {
        answerReadsBefore(request);
        publish(step);
        limits.answered(request, step.outcome());
        request.requester().completed(request, step.outcome());
        request.memory().release();
    }

    private void answerReadsBefore(PendingRequest write) {
        UnloadedRecords missing =
                write.requester().answerReadsBefore(write, state.store().view(), OptionalLong.empty());
        while (!missing.isNothing()) {
            missing = answerCold(write, missing);
        }
    }

    /**
     * Releases the lock between two requests to load what a read needs. The read arrived before a write of the same
     * client that is being applied, so it cannot wait any longer.
     */
    private UnloadedRecords answerCold(PendingRequest write, UnloadedRecords missing) {
        state.lock().unlockExclusive();
        RecordLoader.Found found;
        try {
            found = RecordLoader.find(missing, state.store());
        } finally {
            state.lock().lockExclusive();
        }
        Optional<ReadView> view = state.store().view(found.loaded());
        if (view.isEmpty()) {
            return missing;
        }
        return write.requester().answerReadsBefore(write, view.get(), found.count());
    }

    private void publish(Step step) {
        Outcome outcome = step.outcome();
        state.machine().publish(step);
        state.advance(outcome.zxid());
        events.send(outcome);
        if (outcome.error() == ErrorCode.OK) {
            namespaces.countChanges(step.request().command(), outcome);
        } else if (outcome.error() == ErrorCode.QUOTA_EXCEEDED && batcher.leads()) {
            namespaces.countQuotaError(step.request().command(), outcome.result());
        }
        if (outcome.closed() != 0) {
            audit.sessionEnded(outcome);
            sessions.ended(outcome.closed());
            endHere(outcome.closed(), step);
        } else if (outcome.error() == ErrorCode.OK && outcome.result().kind() == Result.Kind.SESSION) {
            Session session = ((Result.Attached) outcome.result()).session();
            if (step.request().command().kind() == Command.Kind.CREATE_SESSION) {
                sessions.created(session);
            } else {
                sessions.attached(session);
            }
            moveAway(session);
        }
    }

    /** Closes the session's connection to this server, unless it sent the request, which still needs its reply. */
    private void endHere(long sessionId, Step step) {
        ConnectedClient here = state.attached().get(sessionId);
        if (here != null && !here.owner().equals(step.request().owner())) {
            here.close("the session has ended");
        }
    }

    /**
     * Closes the session's previous connection to this server if the session has another one. As in ZooKeeper 3.9.5, a move
     * to another server does not disturb the first client at once: it would take the session back before a second handle
     * can close it.
     */
    private void moveAway(Session session) {
        ConnectedClient here = state.attached().get(session.id());
        if (here == null || here.owner().equals(session.owner())) {
            return;
        }
        if (here.owner().server() == session.owner().server()) {
            here.close("the session has moved to another connection");
        } else {
            here.leave(session.timeoutMs());
        }
    }
}
